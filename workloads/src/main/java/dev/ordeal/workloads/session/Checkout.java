package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import dev.ordeal.nemesis.cluster.upgrades.ProjectTree;
import dev.ordeal.nemesis.cluster.upgrades.RevisionCache;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The files of one commit in the user's cache. Making it changes neither the working tree nor the repository.
///
/// @param root of the working tree
record Checkout(Path root, String commit) {
    private static final Duration GIT_LIMIT = Duration.ofMinutes(10);

    /// It runs no hook or file system monitor of the repository.
    private static final List<String> GIT =
            List.of(
                    "git",
                    "-c",
                    "core.hooksPath=/dev/null",
                    "-c",
                    "core.fsmonitor=false",
                    "-c",
                    "core.splitIndex=false");

    /// Git sets these for a hook or an alias, which may call Ordeal in another directory or repository.
    private static final List<String> REPOSITORY_VARIABLES =
            List.of("GIT_DIR", "GIT_COMMON_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE");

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
                require(git(root, "rev-parse", "--is-shallow-repository")).equals("true");
        throw new IOException(
                "the repository %s has no revision \"%s\"%s"
                        .formatted(
                                root,
                                revision,
                                isShallow
                                        ? ". It is a shallow clone: fetch that revision, or clone with all history (fetch-depth: 0 on GitHub)"
                                        : ": check its spelling, or run git fetch"));
    }

    private Path directory() {
        return RevisionCache.directoryOf(root, commit);
    }

    /// Where it has a file of the working tree.
    Path pathOf(Path today) {
        return RevisionCache.pathIn(directory(), root, today);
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
                    RevisionCache.pathIn(draft, root, root),
                    draft.resolve(".index"));
            RevisionCache.writeOrigin(draft, root);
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
        String gitDirectory = require(git(repository, "rev-parse", "--absolute-git-dir"));
        // With the target as its working tree, Git does not read today's .gitattributes.
        Map<String, String> inTarget =
                Map.of(
                        "GIT_DIR",
                        gitDirectory,
                        "GIT_WORK_TREE",
                        target.toString(),
                        "GIT_INDEX_FILE",
                        index.toString());
        Files.createDirectories(target);
        require(
                git(
                        target,
                        inTarget,
                        "read-tree",
                        "--no-sparse-checkout",
                        "--no-recurse-submodules",
                        commit));
        require(git(target, inTarget, "checkout-index", "--all"));
        Files.delete(index);
        for (String line :
                git(
                                repository,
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
            Shell.Exit pinned = git(repository, "rev-parse", commit + ":" + path);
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
        return git(root, "cat-file", "-e", commit + ":" + root.relativize(today)).code() == 0;
    }

    boolean isTrackedToday(Path file) throws IOException {
        return git(root, "ls-files", "--error-unmatch", "--", root.relativize(file).toString())
                        .code()
                == 0;
    }

    /// Whether the working tree differs from the commit in nothing but documents, files that Git ignores, and Ordeal's results.
    boolean differsOnlyInDocuments() throws IOException {
        Shell.Exit tracked =
                git(
                        root,
                        "diff",
                        "--quiet",
                        "--no-ext-diff",
                        "--ignore-submodules=none",
                        commit,
                        "--",
                        ".",
                        ":(exclude)*.md",
                        ":(exclude)*.rst",
                        ":(exclude)*.adoc");
        if (tracked.code() != 0) {
            return false;
        }
        String untracked =
                require(
                        git(
                                root,
                                "ls-files",
                                "-z",
                                "--others",
                                "--exclude-standard",
                                "--directory",
                                "--no-empty-directory",
                                "-x*.md",
                                "-x*.rst",
                                "-x*.adoc"));
        return Stream.of(untracked.split("\0"))
                .allMatch(name -> name.isEmpty() || ResultsDirectories.isOne(root.resolve(name)));
    }

    /// Gives it today's version of a file that the commit does not have, or takes back an earlier copy of one that is gone.
    void takeOver(Path today) throws IOException {
        Path copy = pathOf(today);
        if (hasCommitted(today)) {
            // A committed link may lead to an untracked file.
            if (Files.isSymbolicLink(copy)
                    && Files.isRegularFile(today)
                    && today.toRealPath().startsWith(root)
                    && !today.toRealPath().equals(today)) {
                takeOver(today.toRealPath());
            }
        } else if (!Files.isRegularFile(today)) {
            if (Files.isRegularFile(copy)) {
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

    private static Shell.Exit git(Path repository, String... arguments) throws IOException {
        return git(repository, Map.of(), arguments);
    }

    private static Shell.Exit git(
            Path directory, Map<String, String> variables, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("env"));
        REPOSITORY_VARIABLES.stream()
                .filter(name -> !variables.containsKey(name))
                .forEach(name -> command.addAll(List.of("-u", name)));
        command.addAll(GIT);
        command.addAll(List.of(arguments));
        return LocalShell.PLAIN.run(new Shell.Job(command, variables, directory), GIT_LIMIT);
    }

    private static String require(Shell.Exit exit) throws IOException {
        if (exit.code() != 0) {
            throw new IOException("git failed: " + exit.errors().strip());
        }
        return exit.output().strip();
    }
}
