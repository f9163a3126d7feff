package dev.ordeal.checker.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Names what lies in the directory of a [history of several files][ClientFiles] and was not read, such as the `watch.json` of etcd's tests.
final class SkippedFiles {
    private static final int MAX_NAMED = 10;

    private SkippedFiles() {}

    /// A note about the files in a directory other than these; empty if there are none.
    static Optional<String> describe(Path directory, List<Path> read) throws IOException {
        List<Path> skipped = findSkipped(directory, read);
        // Each client has files of the same names, and these matter most.
        Map<String, List<Path>> byName = new LinkedHashMap<>();
        for (Path file : skipped) {
            byName.computeIfAbsent("" + file.getFileName(), name -> new ArrayList<>())
                    .add(directory.relativize(file));
        }
        List<String> named =
                byName.values().stream()
                        .sorted(Comparator.comparingInt(alike -> -alike.size()))
                        .limit(MAX_NAMED)
                        .map(alike ->
                                alike.getFirst()
                                        + (alike.size() == 1
                                                ? ""
                                                : " and "
                                                        + (alike.size() - 1)
                                                        + " more of that name"))
                        .toList();
        String rest =
                byName.size() > MAX_NAMED
                        ? ", and " + (byName.size() - MAX_NAMED) + " other names"
                        : "";
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "these files were not read, so the verdict says nothing about them: "
                                + String.join(", ", named)
                                + rest);
    }

    /// Looks at the files of a directory, and at those of the directories directly in it. A deeper directory counts as one file.
    private static List<Path> findSkipped(Path directory, List<Path> read) throws IOException {
        List<Path> skipped = new ArrayList<>();
        for (Path entry : list(directory)) {
            boolean isOpened =
                    Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(entry);
            skipped.addAll(isOpened ? list(entry) : List.of(entry));
        }
        skipped.removeIf(file -> read.stream().anyMatch(history -> history.startsWith(file)));
        return skipped;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        }
    }
}
