package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.io.SecretSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The secrets that a run has sent, printed or kept, as `nodes/secrets.jsonl` lists them: one JSON string in each line. The file takes them
/// from a simulation to the process that reports on it, and to whoever writes the reports again later.
///
/// A results directory has a list of the same form in `secrets/`, with the secrets that its plans, journals and nights quote.
public final class RecordedSecrets {
    private static final String FILE = "secrets.jsonl";
    private static final String RESULTS_FOLDER = "secrets";

    /// The list of the secrets with which the nodes were started. It exists until the run has its [QuotedSecrets].
    static final String SETTINGS_FILE = "secret-settings.jsonl";

    /// The paths in a results directory that may quote the secrets of its list.
    private static final Pattern STORED_DATA =
            Pattern.compile(
                    "(.*)/(?:plans|shards(?:/earlier)?|(?:runs|searches|nights)/[^/]+)/[^/]+");

    /// Bounds the memory of a long run against a server that sets a new cookie in each response.
    private static final int MAX_PER_RUN = 50_000;

    /// Bounds the memory of a long search. The secrets that all tries share come with the first ones, and later ones are only tokens
    /// that a simulated server has drawn.
    private static final int MAX_FOR_TRIES = 10_000;

    private static final ObjectReader LINE =
            StoredJson.JSON
                    .readerFor(String.class)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private RecordedSecrets() {}

    /// Returns a sink that writes each new secret to the record at once, because the run may be killed.
    ///
    /// @param nodes the directory of the run's nodes
    /// @param declared as for [Secrets#declare]
    /// @param onSecret gets each new secret first
    public static SecretSink createSink(
            Path nodes, Map<String, Boolean> declared, Consumer<String> onSecret) {
        return createList(nodes.resolve(FILE), declared, onSecret);
    }

    /// Returns a sink like [#createSink] that also takes [the settings of the nodes][SecretSink#forSettings].
    public static SecretSink createSinkWithSettings(
            Path nodes, Map<String, Boolean> declared, Consumer<String> onSecret) {
        return new RunSink(
                createSink(nodes, declared, onSecret),
                createList(nodes.resolve(SETTINGS_FILE), declared, onSecret));
    }

    private static Secrets createList(
            Path file, Map<String, Boolean> declared, Consumer<String> onSecret) {
        Secrets list = new Secrets(MAX_PER_RUN, onSecret.andThen(secret -> append(file, secret)));
        declared.forEach(list::declare);
        return list;
    }

    private static void append(Path file, String secret) {
        // An interrupt would close the channel, and a client that is being closed has one.
        boolean wasInterrupted = Thread.interrupted();
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.write(file, (TextNode.valueOf(secret) + "\n").getBytes(UTF_8), CREATE, APPEND);
        } catch (IOException e) {
            throw new RecordException(
                    "cannot write " + file + " (" + RunDirectory.reason(e) + ")", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Adds secrets to the list of a results directory, unless it has them.
    public static void addToResults(Path results, Collection<String> secrets) {
        if (secrets.isEmpty()) {
            return;
        }
        Path folder = results.resolve(RESULTS_FOLDER);
        Set<String> listed = new HashSet<>(read(folder.resolve(FILE)));
        PrivateFolders.createIn(results, folder);
        secrets.stream()
                .filter(listed::add)
                .forEach(secret -> append(folder.resolve(FILE), secret));
    }

    /// Adds the secrets that some data quotes to the list of a results directory. Call it before the data is stored there, because the
    /// command may be killed at any moment.
    public static void storeQuotedSecrets(Path results, Object data) {
        if (!Secrets.KNOWN.isEmpty()) {
            addToResults(
                    results, Secrets.KNOWN.findIn(StoredJson.JSON.valueToTree(data).toString()));
        }
    }

    /// Finds the results directory that has this plan, journal or result of a shard; empty if the file is elsewhere.
    public static Optional<Path> findResultsOf(Path file) {
        Matcher stored = STORED_DATA.matcher(file.toAbsolutePath().normalize().toString());
        return stored.matches() ? Optional.of(Path.of(stored.group(1) + "/")) : Optional.empty();
    }

    /// Adds the list of a results directory to [Secrets#KNOWN].
    ///
    /// @throws RecordException if the list cannot be read
    public static void registerThoseOfResults(Path results) {
        Path folder = results.resolve(RESULTS_FOLDER);
        // A user's project may have a `plans` too, and a `secrets` that is a file.
        if (Files.isDirectory(folder)) {
            read(folder.resolve(FILE)).forEach(Secrets.KNOWN::addFromStoredList);
        }
    }

    /// Adds all lists of a run to [Secrets#KNOWN].
    ///
    /// @throws RecordException if one cannot be read
    public static void registerThoseOfRun(RunDirectory run) {
        QuotedSecrets.register(run);
        register(run.nodes());
        RecordedExchanges.credentials(run).forEach(Secrets.KNOWN::add);
    }

    /// Adds the secrets of a run to [Secrets#KNOWN].
    ///
    /// @param nodes the directory of the run's nodes
    /// @throws RecordException if the list cannot be read, because reports would then show its secrets
    public static void register(Path nodes) {
        read(nodes.resolve(FILE)).forEach(Secrets.KNOWN::add);
        read(nodes.resolve(SETTINGS_FILE)).forEach(Secrets.KNOWN::add);
    }

    /// Adds the secrets of a try that leaves no record. They may still be in the log lines that its search quotes.
    public static void registerThoseOfTry(Path nodes) {
        if (Secrets.KNOWN.size() < MAX_FOR_TRIES) {
            register(nodes);
        }
    }

    private static List<String> read(Path file) {
        try {
            List<String> lines =
                    new String(Files.readAllBytes(file), UTF_8).replace("\0", "").lines().toList();
            if (!lines.stream().allMatch(line -> line.isBlank() || line.startsWith("\""))) {
                throw new IOException("it is damaged");
            }
            return lines.stream().flatMap(RecordedSecrets::parseLine).toList();
        } catch (NoSuchFileException withoutSecrets) {
            return List.of();
        } catch (IOException e) {
            throw new RecordException(
                    "cannot read %s (%s), so the secrets that it lists cannot be masked"
                            .formatted(file, RunDirectory.reason(e)),
                    e);
        }
    }

    /// Returns the secret of a line. A kill or a full disk may have cut the line, and the next one may follow without a line break,
    /// so each piece of a damaged line counts as a secret.
    private static Stream<String> parseLine(String line) {
        try {
            return Stream.ofNullable(LINE.readValue(line));
        } catch (JsonProcessingException damaged) {
            return Stream.of(line.split("\"")).filter(piece -> !piece.isBlank());
        }
    }
}
