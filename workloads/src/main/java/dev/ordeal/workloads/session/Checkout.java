package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.ProjectTree;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The files of one commit in the user's cache. Making it changes neither the working tree nor the repository.
///
/// @param root of the working tree
record Checkout(Path root, String commit) {
    private static final Duration GIT_LIMIT = Duration.ofMinutes(10);

    /// It runs no program, so it works inside a simulation.
    static Path rootAbove(Path inside) {
        return Stream.iterate(inside, Objects::nonNull, Path::getParent)
                .filter(directory -> Files.exists(directory.resolve(".git")))
                .findFirst()
                .orElseThrow(() -> new OldVersionException(inside + " is not in a Git repository"));
    }

    /// The id of a revision's commit. A clone in CI often has a branch only as `origin/NAME`.
    static String commitOf(Path root, String revision) throws IOException {
        for (String name : List.of(revision, "origin/" + revision)) {
            Shell.Exit exit =
                    git(
                            root,
                            Map.of(),
                            "rev-parse",
                            "--verify",
                            "-q",
                            "--end-of-options",
                            name + "^{commit}");
            if (exit.code() == 0) {
                return exit.output().strip();
            }
        }
        boolean isShallow =
                require(git(root, Map.of(), "rev-parse", "--is-shallow-repository")).equals("true");
        throw new IOException(
                "the repository %s has no revision \"%s\"%s"
                        .formatted(
                                root,
                                revision,
                                isShallow
                                        ? ". It is a shallow clone: fetch that revision, or clone with all history (fetch-depth: 0 on GitHub)"
                                        : ": check its spelling, or run git fetch"));
    }

    /// Each working tree has its own, because it gets that tree's `.env`.
    private Path directory() {
        return UserCache.directory()
                .resolve("revisions")
                .resolve(commit + "-" + HexFormat.of().toHexDigits(root.toString().hashCode()));
    }

    /// Where it has a file of the working tree. Its top directory keeps its name, from which Compose derives that of the project.
    Path pathOf(Path today) {
        return directory()
                .resolve(String.valueOf(root.getFileName()))
                .resolve(root.relativize(today));
    }

    /// Does nothing if it exists. Several processes may call it at once.
    void create() throws IOException {
        if (Files.exists(directory())) {
            return;
        }
        Path draft =
                Files.createTempDirectory(
                        Files.createDirectories(directory().resolve("..").normalize()), "draft");
        try {
            export(
                    root,
                    commitOf(root, commit),
                    draft.resolve(directory().relativize(pathOf(root))),
                    draft.resolve(".index"));
            if (!draft.toFile().renameTo(directory().toFile()) && !Files.exists(directory())) {
                throw new IOException("cannot create " + directory());
            }
        } finally {
            Folders.delete(draft);
        }
    }

    /// Includes the submodules that the working tree has initialized.
    private static void export(Path repository, String commit, Path target, Path index)
            throws IOException {
        Map<String, String> ownIndex = Map.of("GIT_INDEX_FILE", index.toString());
        require(
                git(
                        repository,
                        ownIndex,
                        "read-tree",
                        "--no-sparse-checkout",
                        "--no-recurse-submodules",
                        commit));
        require(git(repository, ownIndex, "checkout-index", "--all", "--prefix=" + target + "/"));
        Files.delete(index);
        for (String line :
                git(
                                repository,
                                Map.of(),
                                "config",
                                "--blob",
                                commit + ":.gitmodules",
                                "--get-regexp",
                                "\\.path$")
                        .output()
                        .lines()
                        .toList()) {
            String path = line.replaceFirst("^.*?\\.path ", "");
            Path submodule = repository.resolve(path);
            Shell.Exit pinned = git(repository, Map.of(), "rev-parse", commit + ":" + path);
            if (pinned.code() == 0 && Files.exists(submodule.resolve(".git"))) {
                export(
                        submodule,
                        commitOf(submodule, pinned.output().strip()),
                        target.resolve(path),
                        index);
            }
        }
    }

    boolean hasCommitted(Path today) throws IOException {
        return git(root, Map.of(), "cat-file", "-e", commit + ":" + root.relativize(today)).code()
                == 0;
    }

    boolean isTrackedToday(Path file) throws IOException {
        return git(
                                root,
                                Map.of(),
                                "ls-files",
                                "--error-unmatch",
                                "--",
                                root.relativize(file).toString())
                        .code()
                == 0;
    }

    /// Gives it today's version of a file, or takes back an earlier copy of one that is gone.
    void takeOver(Path today) throws IOException {
        Path copy = pathOf(today);
        if (!Files.isRegularFile(today)) {
            if (Files.isRegularFile(copy) && !hasCommitted(today)) {
                Files.delete(copy);
            }
        } else if (!ProjectTree.areEqual(today, copy)) {
            Files.createDirectories(Objects.requireNonNull(copy.getParent()));
            Files.copy(
                    today,
                    copy,
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /// For a file that is too large to copy.
    void linkIfMissing(Path today) throws IOException {
        Path link = pathOf(today);
        if (today.startsWith(root) && !Files.exists(link)) {
            Files.createDirectories(Objects.requireNonNull(link.getParent()));
            Files.createSymbolicLink(link, today);
        }
    }

    private static Shell.Exit git(
            Path repository, Map<String, String> variables, String... arguments)
            throws IOException {
        return LocalShell.PLAIN.run(
                new Shell.Job(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList(),
                        variables,
                        repository),
                GIT_LIMIT);
    }

    private static String require(Shell.Exit exit) throws IOException {
        if (exit.code() != 0) {
            throw new IOException("git failed: " + exit.errors().strip());
        }
        return exit.output().strip();
    }
}
