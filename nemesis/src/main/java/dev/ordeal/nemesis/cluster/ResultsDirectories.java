package dev.ordeal.nemesis.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Recognizes Ordeal's own results among the files of a project. They differ in each run, so no node or image may have them.
public final class ResultsDirectories {
    private ResultsDirectories() {}

    public static boolean isOne(Path path) {
        return Stream.of("runs", "searches", "last-try")
                        .map(path::resolve)
                        .anyMatch(Files::isDirectory)
                && (path.endsWith("results") || Files.isSymbolicLink(path.resolve("latest")));
    }
}
