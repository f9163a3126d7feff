package dev.ordeal.nemesis.virtual;

import static java.util.stream.Collectors.joining;

import dev.ordeal.virtual.agent.VirtualNode;
import dev.ordeal.virtual.world.UndoneChanges;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A Java program whose threads run in the JVM of the simulation.
final class JavaProgram extends Program {
    /// Lets a program take its Java storage, for example, where it would use a native library.
    static final String SIMULATED = "ordeal.simulated";

    /// Where Netty is found. An ended process does not give back its memory, 4 MiB for each thread; so these pieces are smaller.
    private static final List<String> NETTY =
            List.of(
                    "io.netty",
                    "io.grpc.netty.shaded.io.netty",
                    "org.apache.ratis.thirdparty.io.netty");

    private final VirtualNode process;
    private final Path folder;
    private boolean lacksLibrary;

    private JavaProgram(VirtualNode process, Path log) {
        super(log);
        this.process = process;
        folder = log.resolveSibling("");
    }

    static JavaProgram start(
            VirtualNode process, JavaCommand command, Map<String, String> environment, Path log) {
        JavaProgram program = new JavaProgram(process, log);
        process.surroundings.output(program::prints, program::prints);
        run(process, SourceFile.compiled(command), environment);
        return program;
    }

    /// @param variables that the command has in addition to those of this process
    static void run(VirtualNode process, JavaCommand command, Map<String, String> variables) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.putAll(variables);
        Map<String, String> properties = new TreeMap<>(command.properties());
        properties.putIfAbsent(SIMULATED, "true");
        NETTY.forEach(netty -> properties.putIfAbsent(netty + ".allocator.maxOrder", "3"));
        properties.put("java.class.path", joined(command.classPath()));
        process.surroundings.environment(environment);
        process.surroundings.properties(properties);
        process.setAssertionOptions(command.assertionOptions());
        process.main(
                command.classPath(), command.main(), command.arguments().toArray(String[]::new));
    }

    /// A class path as one text.
    static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(joining(File.pathSeparator));
    }

    @Override
    void prints(String line) {
        super.prints(line);
        lacksLibrary |= line.contains("UnsatisfiedLinkError");
    }

    /// [JvmHost] refuses all signals but `SIGTERM`.
    @Override
    void signal(int signal) {
        process.terminate();
    }

    @Override
    void kill() {
        super.kill();
        ChangedFiles.write(process, folder);
    }

    @Override
    VirtualNode process() {
        return process;
    }

    @Override
    int exitCode() {
        return process.exitCode();
    }

    @Override
    UndoneChanges loseUnsynced(boolean losesAll) {
        return losesAll ? process.losePower(0) : process.losePower();
    }

    @Override
    String exit() {
        return super.exit() + (lacksLibrary ? " (virtual time has no native libraries)" : "");
    }
}
