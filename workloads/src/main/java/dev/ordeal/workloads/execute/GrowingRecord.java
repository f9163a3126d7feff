package dev.ordeal.workloads.execute;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Shows that a run in a [SimulatedJvm] lives, which can take minutes for a second of virtual time. Each second of real time, it adds
/// what is new in the history and the logs to the run's directory, and reports the progress. The whole record replaces these copies.
final class GrowingRecord implements AutoCloseable {
    private final Path source;
    private final Path target;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    GrowingRecord(Path source, Path target, Runnable report) {
        this.source = source;
        this.target = target;
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> {
                            update();
                            report.run();
                        },
                        1,
                        1,
                        TimeUnit.SECONDS);
    }

    synchronized void update() {
        // As deep as nodes/n1/node.log. The data of nodes are below.
        try (Stream<Path> files =
                Files.find(
                        source,
                        3,
                        (file, attributes) -> attributes.isRegularFile() && grows(file))) {
            for (Path file : files.toList()) {
                append(file, target.resolve(source.relativize(file)));
            }
        } catch (IOException | UncheckedIOException e) {
            // A node has removed a file meanwhile. What lasts fails the whole record.
        }
    }

    private boolean grows(Path file) {
        return file.startsWith(source.resolve(InsideRun.NODES))
                ? file.toString().endsWith(".log")
                : file.endsWith(InsideRun.HISTORY);
    }

    private static void append(Path file, Path copy) throws IOException {
        Files.createDirectories(copy.getParent());
        try (FileChannel in = FileChannel.open(file);
                FileChannel out =
                        FileChannel.open(
                                copy, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            in.transferTo(out.size(), Long.MAX_VALUE, out);
        }
    }

    /// Nothing is copied or reported after this.
    @Override
    public void close() {
        timer.close();
    }
}
