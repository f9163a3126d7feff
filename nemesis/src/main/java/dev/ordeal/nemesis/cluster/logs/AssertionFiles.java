package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Follows the [files with assertions][Assertions#FILES] in one directory. Reading an assertion twice does no harm.
public final class AssertionFiles {
    /// The SDKs write each assertion at most three times, so a larger file is one that programs only append to.
    private static final int MAX_REREAD_BYTES = 4 << 20;

    private final List<GrowingFile> files;
    private final Assertions assertions;
    private final FailureReports reports;

    public AssertionFiles(Path directory, Assertions assertions, FailureReports reports) {
        long now = System.nanoTime();
        this.files =
                Assertions.FILES.stream()
                        .map(name -> new GrowingFile(directory.resolve(name), now))
                        .toList();
        this.assertions = assertions;
        this.reports = reports;
    }

    public synchronized void readNew() {
        files.forEach(this::readNew);
    }

    private void readNew(GrowingFile file) {
        try {
            file.read(System.nanoTime(), this::readLine, () -> reportRewrite(file));
        } catch (IOException e) {
            reports.unreadable(file, e);
        }
        if (file.isFlooded()) {
            reports.flooded(file);
        }
    }

    private void readLine(String line) {
        if (!evaluate(line)) {
            reports.unchecked("an assertion cannot be read: " + quote(line));
        }
    }

    /// Returns false if the line is not JSON.
    private boolean evaluate(String line) {
        return assertions.read(
                line,
                reports::broken,
                problem ->
                        reports.unchecked(
                                "an assertion is malformed (%s): %s"
                                        .formatted(problem, quote(line))));
    }

    private static String quote(String line) {
        return NodeLog.shown(line.replace("\0", ""));
    }

    private void reportRewrite(GrowingFile file) {
        reports.unchecked(
                "a second process has overwritten %s, so assertions may be lost (--cluster virtual keeps those of all processes)"
                        .formatted(file.path.getFileName()));
    }

    /// Also finds a last assertion without a line break, and one that has replaced another of the same length.
    public synchronized void readAll() {
        for (GrowingFile file : files) {
            readNew(file);
            // A killed program leaves a part of a line, and a running one may be in the middle of
            // it.
            boolean _ = evaluate(file.unfinishedLine());
            if (file.consumed() < MAX_REREAD_BYTES) {
                readNew(new GrowingFile(file.path, System.nanoTime()));
            }
        }
    }

    /// Makes room for the next start of the program.
    public synchronized void readAndDelete() {
        readAll();
        for (GrowingFile file : files) {
            ClusterException.attempt("delete " + file.path, () -> Files.deleteIfExists(file.path));
            file.rewind();
        }
    }
}
