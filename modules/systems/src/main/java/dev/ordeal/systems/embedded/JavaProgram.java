package dev.ordeal.systems.embedded;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Starts nodes that are Java programs, with settings that let several run on one machine. Adapters in other jars call it.
public final class JavaProgram {
    private JavaProgram() {}

    /// Starts a program from downloaded jars.
    ///
    /// @param node whose folder receives the files that the program unpacks and that a killed program leaves
    /// @param jars the folder with all its jars
    /// @param main its main class, or a source file, and its arguments
    public static Launch launch(Placement node, Path jars, String... main) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-Djava.io.tmpdir=" + node.directory(), "-cp", jars + "/*"));
        command.addAll(List.of(main));
        return Launch.of(command);
    }

    /// Starts a program of ours that contains a library. The JDK compiles its source at the start, against the downloaded library.
    /// So one source serves several versions, and Ordeal does not depend on any.
    ///
    /// @param sources resources beside the adapter; the first class of the first one is the main class
    /// @param arguments of the program, after the host and the port for [LineClient]s
    public static Launch library(
            Class<?> adapter,
            List<String> sources,
            Path jars,
            Placement node,
            String... arguments) {
        Address lines = node.listen(TestedSystem.CLIENT);
        List<String> main = new ArrayList<>();
        main.add(node.directory().resolve("Node.java").toString());
        main.addAll(List.of(lines.host(), Integer.toString(lines.port())));
        main.addAll(List.of(arguments));
        // The program that Java starts is the first class of the file.
        StringBuilder program = new StringBuilder();
        sources.forEach(source -> program.append(Fetched.resource(adapter, source)));
        program.append(Fetched.resource(JavaProgram.class, "LinePort.java"));
        return launch(node, jars, main.toArray(String[]::new))
                .file("Node.java", program.toString());
    }

    /// Writes something, which succeeds only if there is a leader.
    ///
    /// @throws IOException if the write fails; [TestedSystem#prepare] is then called again
    public static void awaitWrite(Client client) throws Exception {
        Completion completion =
                client.invoke(Operation.write("prepared", "yes"), Duration.ofSeconds(5));
        if (!(completion instanceof Completion.Ok)) {
            throw new IOException("no write succeeds yet: " + completion);
        }
    }
}
