package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Shell;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.Function;
import java.util.stream.Stream;

/// Collects the assertions of real commands. Each command gets a directory of its own, because the SDKs empty their file.
///
/// @param shells gives the shell of a command that has this directory
/// @param nodes the folder of all nodes, which commands see at the same path
public record AssertingShell(Function<Path, Shell> shells, Path nodes) implements Shell {
    public AssertingShell(Shell shell, Path nodes) {
        this(directory -> shell, nodes);
    }

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        Path directory = Files.createTempDirectory(nodes, ".command-");
        try {
            return shells.apply(directory).run(Assertions.asking(job, directory), limit);
        } finally {
            ClusterException.attempt(
                    "collect the assertions in " + directory, () -> collect(directory));
        }
    }

    /// Uses no channel, because the thread of a command that took too long is interrupted.
    private Path collect(Path directory) throws IOException {
        Path collected = nodes.resolve(Assertions.APPENDED_FILE);
        for (String name : Assertions.FILES) {
            File file = directory.resolve(name).toFile();
            if (file.exists()) {
                AssertionLines lines = new AssertionLines(collected);
                try (InputStream in = new FileInputStream(file)) {
                    while (in.available() > 0) {
                        lines.accept(in.readNBytes(MOST_BYTES));
                    }
                }
            }
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return collected;
    }
}
