package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.host.HostException;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Runs a small real program on a simulated machine, to its end. It needs all that any program needs of the host.
final class Trial {
    private static final List<String> COMMAND =
            List.of("/bin/sh", "-c", "(echo runs > file); read word < file; echo $word");

    private Trial() {}

    /// What is in the way, and what helps; empty if the program has run.
    static Optional<String> failure() {
        try {
            Path directory = Files.createTempDirectory("ordeal-trial");
            try {
                return run(directory);
            } finally {
                delete(directory);
            }
        } catch (HostException e) {
            return Optional.of(Advice.here().explain(e));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<String> run(Path directory) throws IOException, InterruptedException {
        for (String name : List.of("own", "tmp", "shm", Paths.SYS)) {
            Files.createDirectory(directory.resolve(name));
        }
        Path view = Path.of("/tmp/own");
        var folders =
                new LinuxProgram.Folders(
                        directory.resolve("own"), view, directory, List.of(), new TreeMap<>());
        var start = new LinuxProgram.Start(COMMAND, Map.of(), view, folders, Equipment.NONE, null);
        List<String> lines = new ArrayList<>();
        World world = new World(1);
        LinuxProgram program =
                LinuxProgram.start(
                        world, "trial", start, new LinuxProgram.Printed(lines::add, lines::add));
        try {
            world.scheduler.run(Duration.ofMinutes(1).toNanos());
        } finally {
            if (!program.isDead()) {
                world.crash(program);
            }
        }
        return lines.contains("runs") && program.exitCode() == 0
                ? Optional.empty()
                : Optional.of(
                        "/bin/sh fails in simulation (exit code %s, %s): use --cluster process"
                                .formatted(program.exitCode(), lines));
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList().reversed()) {
                Files.delete(path);
            }
        }
    }
}
