package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The secrets that the record of a run quotes: its `secrets.json`. A later process may have other variables, and learns here what to
/// mask. The list has no secret that is not in the record anyway.
///
/// @param names those that the description has declared secret
/// @param unlistedVariables the names of the variables whose secrets the record may quote without listing them, because the run has not
///     come to its end
public record QuotedSecrets(
        List<String> values, List<String> names, List<String> unlistedVariables) {
    private static final String FILE = "secrets.json";

    /// The files that reports quote. The data of a node is not among them.
    private static final Pattern QUOTED_FILE =
            Pattern.compile(
                    "(?!secret(s|-settings)\\.jsonl?$).*\\.(log|jsonl?|txt|out|err)(\\.\\d+)?");

    /// As deep as `nodes/n1/node.log`.
    private static final int DEPTH = 3;

    public QuotedSecrets {
        values = List.copyOf(values);
        names = List.copyOf(names);
        unlistedVariables = List.copyOf(unlistedVariables);
    }

    /// Reads the list of a run; empty if the record is from a release that wrote none.
    ///
    /// @throws RecordException if it is there and cannot be read
    public static Optional<QuotedSecrets> read(RunDirectory run) {
        Path file = run.path().resolve(FILE);
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            return Optional.of(StoredJson.read(file, QuotedSecrets.class, "is damaged"));
        } catch (RecordException e) {
            // The message of the parser may quote a secret.
            throw new RecordException(
                    "cannot read %s, so the secrets that it lists cannot be masked: repair the file or its permissions, or delete the run"
                            .formatted(file));
        }
    }

    /// Whether the record lists all secrets that it quotes.
    public static boolean isComplete(RunDirectory run) {
        return read(run).filter(list -> list.unlistedVariables.isEmpty()).isPresent();
    }

    /// Adds the secrets in the list of a run to [Secrets#KNOWN].
    ///
    /// @throws RecordException if the list cannot be read
    public static void register(RunDirectory run) {
        read(run)
                .ifPresent(list -> {
                    list.names.forEach(name -> Secrets.KNOWN.declare(name, true));
                    list.values.forEach(Secrets.KNOWN::addFromStoredList);
                });
    }

    /// Writes a list without values into a new record, in case the run is killed. It only names the variables that have secrets.
    public static void writeProvisional(RunDirectory run, List<String> secretVariables) {
        if (!secretVariables.isEmpty()) {
            new QuotedSecrets(List.of(), Secrets.KNOWN.listDeclaredNames(), secretVariables)
                    .write(run);
        }
    }

    /// Adds to the list of a run the known secrets that its files quote.
    public static void complete(RunDirectory run) {
        register(run);
        RecordedSecrets.register(run.nodes());
        Set<String> values = new TreeSet<>(read(run).map(QuotedSecrets::values).orElse(List.of()));
        if (!Secrets.KNOWN.isEmpty()) {
            values.addAll(findInRecord(run));
        }
        new QuotedSecrets(List.copyOf(values), Secrets.KNOWN.listDeclaredNames(), List.of())
                .write(run);
        try {
            Files.deleteIfExists(run.nodes().resolve(RecordedSecrets.SETTINGS_FILE));
        } catch (IOException e) {
            throw RunDirectory.unwritable(run.path(), e);
        }
    }

    private static Set<String> findInRecord(RunDirectory run) {
        Set<String> found = new TreeSet<>();
        SimpleFileVisitor<Path> reader =
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        if (attributes.isRegularFile()
                                && QUOTED_FILE.matcher(String.valueOf(file.getFileName())).matches()
                                && Files.isReadable(file)) {
                            findInFile(file, found);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                        return FileVisitResult.CONTINUE; // No report can quote it either.
                    }
                };
        try {
            Files.walkFileTree(run.path().toRealPath(), Set.of(), DEPTH, reader);
        } catch (IOException | UncheckedIOException e) {
            throw new RecordException("cannot read the record in " + run.path(), e);
        }
        return found;
    }

    private static void findInFile(Path file, Set<String> found) throws IOException {
        // Unlike Files.lines, this reader accepts a log that is not UTF-8.
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
            in.lines().forEach(line -> found.addAll(Secrets.KNOWN.findIn(line)));
        }
    }

    private void write(RunDirectory run) {
        Path file = run.path().resolve(FILE);
        StoredJson.write(file, this);
        try {
            PrivateFolders.restrictToOwner(file);
        } catch (IOException e) {
            throw RunDirectory.unwritable(run.path(), e);
        }
    }
}
