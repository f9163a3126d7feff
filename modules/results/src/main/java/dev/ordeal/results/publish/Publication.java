package dev.ordeal.results.publish;

import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunSetup;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The files of a results directory that may be given to others, once their secrets are masked. A file that these lists do not name is
/// never copied, such as a log, a history, the data of a node, or a list of secrets.
public record Publication(Path results) {
    /// What people and CI servers read, and the data from which the next night writes its pages. These files are masked when they are
    /// written, but only with the secrets that are known by then.
    private static final List<String> REPORTS =
            List.of(
                    "{index,report}.html",
                    "runs.jsonl",
                    "runs/*/{*.html,finding.md,junit.xml,summary.json,finding.json,parents.json}",
                    "searches/*/{index.html,summary.json,parents.json}",
                    "nights/*/{index.html,summary.md,junit.xml}");

    /// What a replay, the next night and `ordeal merge` need. These files are stored without any masking.
    private static final List<String> DATA =
            List.of(
                    "signatures.json",
                    "runs/*/plan.json",
                    "searches/*/*.plan.json",
                    "nights/*/{nightly.json,progress.json,unshrunk-*.json}",
                    "nights/*/searches/*",
                    "plans/*.json",
                    "corpus/*.json.gz",
                    "shards/*.json");

    /// Stores with the results those known secrets that occur in files written since `start`. The process that later publishes the results
    /// may have another environment, and would not know what to mask. It stores only secrets that those files already contain.
    public void recordQuotedSecrets(Instant start) throws IOException {
        Set<String> quoted = new LinkedHashSet<>();
        for (Path file : findFiles(DATA)) {
            if (!Files.getLastModifiedTime(file).toInstant().isBefore(start)) {
                forEachText(file, text -> quoted.addAll(Secrets.KNOWN.findIn(text)));
            }
        }
        RecordedSecrets.addToResults(results, quoted);
    }

    /// Passes on each string of the stored data. Among them are the paths of the descriptions, which have secrets too.
    public void forEachTextInData(Consumer<String> reader) throws IOException {
        for (Path file : findFiles(DATA)) {
            forEachText(file, reader);
        }
    }

    private static void forEachText(Path file, Consumer<String> reader) throws IOException {
        var _ =
                MaskedFiles.replaceInJson(
                        file,
                        text -> {
                            reader.accept(text);
                            return text;
                        });
    }

    /// What [#copyTo] has done.
    ///
    /// @param damaged the files that it has left out, because they cannot be parsed, and so not be masked
    public record Copied(int files, List<Path> damaged) {}

    /// Copies the files, and masks in all of them the secrets of all runs, and those in [Secrets#KNOWN].
    ///
    /// @throws dev.ordeal.results.record.RecordException before it copies anything, if a list of secrets cannot be read
    public Copied copyTo(Path target) throws IOException {
        registerRecordedSecrets();
        List<Path> files = new ArrayList<>(findFiles(REPORTS));
        files.addAll(findFiles(DATA));
        List<Path> damaged = new ArrayList<>();
        Files.createDirectories(target);
        for (Path file : files) {
            Optional<byte[]> masked = MaskedFiles.mask(file);
            if (masked.isEmpty()) {
                damaged.add(file);
                continue;
            }
            Path copy = target.resolve(results.relativize(file));
            Files.createDirectories(Objects.requireNonNull(copy.getParent()));
            Files.write(copy, masked.get());
            // The page of all runs sorts searches by this time.
            Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
        }
        return new Copied(files.size() - damaged.size(), damaged);
    }

    private void registerRecordedSecrets() throws IOException {
        RecordedSecrets.registerThoseOfResults(results);
        UnlistedFailures failures = new UnlistedFailures(results);
        for (Path folder : expand("runs/*")) {
            if (isReadableFolder(folder)) {
                RunDirectory run = new RunDirectory(folder);
                RecordedSecrets.registerThoseOfRun(run);
                // `runs.jsonl` may have such a message unmasked, if it could not be refreshed.
                UnlistedFailures.readMessage(run)
                        .filter(message -> failures.findMasked(message).isEmpty())
                        .ifPresent(Secrets.KNOWN::add);
            }
        }
    }

    private List<Path> findFiles(List<String> globs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String glob : globs) {
            files.addAll(expand(glob));
        }
        files.removeIf(file -> !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS));
        return files;
    }

    /// Finds the paths that match a glob. It follows no link, and leaves out the folders of other users.
    private List<Path> expand(String glob) throws IOException {
        List<Path> paths = Files.isDirectory(results) ? List.of(results) : List.of();
        for (String name : glob.split("/", -1)) {
            List<Path> children = new ArrayList<>();
            for (Path folder : paths) {
                if (folder.equals(results) || isReadableFolder(folder)) {
                    try (DirectoryStream<Path> matches = Files.newDirectoryStream(folder, name)) {
                        matches.forEach(children::add);
                    }
                }
            }
            paths = children;
        }
        return paths;
    }

    private static boolean isReadableFolder(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path);
    }

    /// Copies the reports, the history and the setup of one run, masked, into the top of a directory.
    ///
    /// @throws dev.ordeal.results.record.RecordException before it copies anything, if its list of secrets cannot be read
    public static void copyFinding(RunDirectory run, Path target) throws IOException {
        run.results().ifPresent(RecordedSecrets::registerThoseOfResults);
        RecordedSecrets.registerThoseOfRun(run);
        Files.createDirectories(target);
        for (Path file :
                List.of(run.bugReport(), run.report(), run.history(), RunSetup.fileOf(run))) {
            Optional<byte[]> masked =
                    Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                            ? MaskedFiles.mask(file)
                            : Optional.empty();
            if (masked.isPresent()) {
                Files.write(target.resolve(file.getFileName()), masked.get());
            }
        }
    }
}
