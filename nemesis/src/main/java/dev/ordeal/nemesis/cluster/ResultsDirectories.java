package dev.ordeal.nemesis.cluster;

import java.nio.file.Files;
import java.nio.file.Path;

/// Recognizes Ordeal's own results among the files of a project. They differ in each run, so no node or image may have them.
public final class ResultsDirectories {
    private ResultsDirectories() {}

    public static boolean isOne(Path path) {
        return (Files.isDirectory(path.resolve("runs"))
                        || Files.isDirectory(path.resolve("searches")))
                && (path.endsWith("results") || Files.isSymbolicLink(path.resolve("latest")));
    }
}
