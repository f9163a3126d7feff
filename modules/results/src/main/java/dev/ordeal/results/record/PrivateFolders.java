package dev.ordeal.results.record;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/// Creates the folders that hold unmasked data. Only their owner can read them, and Git ignores them.
public final class PrivateFolders {
    public static final String GIT_IGNORE = ".gitignore";

    /// All that Ordeal puts directly into a results directory.
    private static final List<String> NAMES_IN_RESULTS =
            List.of(
                    GIT_IGNORE,
                    ".night-pages.json",
                    ".runs.lock",
                    "corpus",
                    "index.html",
                    "last-try",
                    "latest",
                    "nights",
                    "plans",
                    "runs",
                    "runs.jsonl",
                    "scoreboards",
                    "searches",
                    "secrets",
                    "shards",
                    "signatures.json");

    private PrivateFolders() {}

    /// Creates a private results directory. One that exists may be shared on purpose, so it keeps its permissions, and it gets a
    /// `.gitignore` only if it has none of the user's files.
    public static Path createResults(Path results) throws IOException {
        if (!Files.isDirectory(results)) {
            restrictToOwner(Files.createDirectories(results));
        }
        if (!Files.exists(results.resolve(GIT_IGNORE)) && hasOnlyOurFiles(results)) {
            Files.writeString(
                    results.resolve(GIT_IGNORE),
                    NAMES_IN_RESULTS.stream()
                            .map(name -> "/" + name + "\n")
                            .collect(Collectors.joining()));
        }
        return results;
    }

    private static boolean hasOnlyOurFiles(Path results) throws IOException {
        return Folders.list(results).stream()
                .allMatch(entry -> NAMES_IN_RESULTS.contains(entry.getFileName().toString()));
    }

    /// Creates a private folder, or makes an existing one private. Missing parents get the usual permissions.
    public static Path create(Path folder) throws IOException {
        restrictToOwner(Files.createDirectories(folder));
        if (!Files.exists(folder.resolve(GIT_IGNORE))) {
            Files.writeString(folder.resolve(GIT_IGNORE), "*\n");
        }
        return folder;
    }

    /// Creates a private folder below a results directory, and that directory too if it is missing.
    ///
    /// @throws RecordException if one of them cannot be written to
    public static void createIn(Path results, Path folder) {
        try {
            createResults(results);
            create(folder);
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// Creates a private folder with a new name in a results directory.
    public static Path createTemporary(Path results, String prefix) throws IOException {
        return create(
                Files.createTempDirectory(
                        Files.isDirectory(results) ? results : createResults(results), prefix));
    }

    /// Takes all permissions of a file or folder away from other users.
    public static void restrictToOwner(Path path) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(path, PosixFileAttributeView.class);
        try {
            if (view != null) {
                view.setPermissions(
                        PosixFilePermissions.fromString(
                                Files.isDirectory(path) ? "rwx------" : "rw-------"));
            }
        } catch (FileSystemException refused) {
            // On FAT and on some network shares, only the options of the mount decide who can read.
        }
    }
}
