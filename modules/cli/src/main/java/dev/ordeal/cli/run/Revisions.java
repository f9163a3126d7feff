package dev.ordeal.cli.run;

import static java.lang.ProcessBuilder.Redirect.INHERIT;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.results.record.RecordException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Commits from a good one to a bad one, in a copy of their Git repository, with which it shares the objects.
public record Revisions(Path copy, List<String> all) {
    /// Copies the repository.
    ///
    /// @throws RecordException in one line, if the folder is not in a repository or the range is invalid
    public static Revisions of(Path repository, String range, Path copy) {
        String[] ends = range.split("\\.\\.", -1);
        if (ends.length != 2 || ends[0].isEmpty()) {
            throw new RecordException("revisions are GOOD..BAD, not " + range);
        }
        String good = commit(repository, ends[0]);
        String bad = commit(repository, ends[1].isEmpty() ? "HEAD" : ends[1]);
        List<String> all = new ArrayList<>(List.of(good));
        String commits = good + ".." + bad;
        String later = git(repository, "rev-list", "--reverse", "--ancestry-path", commits);
        later.lines().forEach(all::add);
        if (all.size() < 2) {
            throw new RecordException(ends[0] + " is not an ancestor of " + bad);
        }
        copy(repository, copy);
        return new Revisions(copy, List.copyOf(all));
    }

    public static void checkOut(Path repository, String revision, Path copy) {
        String commit = commit(repository, revision);
        if (!Files.exists(copy)) {
            copy(repository, copy);
        }
        new Revisions(copy, List.of(commit)).checkOut(commit);
    }

    private static String commit(Path repository, String revision) {
        return git(repository, "rev-parse", "--verify", "-q", revision + "^{commit}");
    }

    private static void copy(Path repository, Path copy) {
        String root = root(repository).toString();
        git(repository, "clone", "-q", "--shared", "--no-checkout", root, copy.toString());
    }

    public void checkOut(String commit) {
        git(copy, "checkout", "-q", "--force", "--detach", commit);
    }

    /// The top directory of a repository.
    public static Path root(Path repository) {
        return Path.of(git(repository, "rev-parse", "--show-toplevel"));
    }

    public String title(String commit) {
        return git(copy, "log", "-1", "--format=%h %s", commit);
    }

    private static String git(Path folder, String... arguments) {
        List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        ProcessBuilder git = new ProcessBuilder(command).redirectError(INHERIT);
        try {
            return Commands.run(git, folder, Duration.ofHours(1));
        } catch (Commands.Failed e) {
            throw new RecordException("this failed: " + String.join(" ", command), e);
        } catch (IOException e) {
            // Git itself is missing, which no argument can correct.
            throw new UncheckedIOException(e);
        }
    }
}
