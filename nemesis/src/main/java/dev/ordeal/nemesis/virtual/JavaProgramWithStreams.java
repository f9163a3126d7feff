package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.virtual.agent.VirtualNode;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/// A Java program of a [ProgramWithStreams].
final class JavaProgramWithStreams extends SimulatedProcess {
    private final Pipe in = new Pipe();
    private final VirtualNode process;

    /// Where its machine keeps files.
    private final Path own;

    JavaProgramWithStreams(ProcessBuilder builder, String name) throws IOException {
        File folder = Objects.requireNonNullElse(builder.directory(), new File("."));
        Map<String, String> environment = builder.environment();
        JavaCommand command =
                SourceFile.compiled(
                        JavaCommand.read(builder.command(), folder.toPath(), environment));
        process = VirtualHost.simulation().node(name);
        File errors = builder.redirectError().file();
        own = errors == null ? Path.of(process.name) : errors.toPath().resolveSibling(process.name);
        process.keepsFilesIn(own, folder.toPath());
        String asserted = environment.get(Assertions.DIRECTORY_VARIABLE);
        if (asserted != null) {
            for (String file : Assertions.FILES) {
                process.shareFile(Path.of(asserted, file));
            }
        }
        process.surroundings.output(out::add, errors(builder));
        process.surroundings.input(in);
        JavaProgram.run(process, command, environment);
    }

    @Override
    public OutputStream getOutputStream() {
        return in.output;
    }

    @Override
    boolean isOver() {
        return process.isOver();
    }

    @Override
    int exitCode() {
        return process.exitCode();
    }

    @Override
    public void destroy() {
        if (!process.isOver()) {
            world.crash(process);
        }
        ChangedFiles.write(process, own);
        out.end();
    }
}
