package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.virtual.agent.points.PointsJar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A node on a simulated machine whose program is `java`.
final class RealJvm {
    private static final String POINTS = "ordeal-points.jar";

    private RealJvm() {}

    /// The command of a node. If it starts a JVM, threads there also lose the processor between two system calls.
    static List<String> command(Launch launch, Machine machine, long seed) {
        List<String> command = new ArrayList<>(launch.command());
        if (!Path.of(command.getFirst()).endsWith("java")) {
            return command;
        }
        command.add(1, "-D" + JavaProgram.SIMULATED + "=true");
        if (Machine.outside(() -> providesPoints(launch, machine.tmp().resolve(POINTS)))) {
            command.add(1, PointsJar.option("/tmp/" + POINTS, seed));
        }
        return command;
    }

    /// @return false if the JVM cannot load them
    private static boolean providesPoints(Launch launch, Path jar) throws IOException {
        Optional<Path> java = program(launch);
        if (java.isEmpty() || !PointsJar.fits(java.get())) {
            return false;
        }
        if (!Files.exists(jar)) {
            Files.createDirectories(jar.resolveSibling(""));
            PointsJar.write(jar);
        }
        return true;
    }

    private static Optional<Path> program(Launch launch) {
        String typed = launch.command().getFirst();
        String usual = Objects.requireNonNullElse(System.getenv("PATH"), "");
        String folders = launch.environment().getOrDefault("PATH", usual);
        // A path from the root stays what it is in each folder.
        return Stream.of(folders.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder).resolve(typed))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
