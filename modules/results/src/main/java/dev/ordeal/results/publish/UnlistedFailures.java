package dev.ordeal.results.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Masks the failure messages of runs that have no list of secrets. Such a message often quotes a log, and a failed run has no page of
/// its own. So only the index of all runs shows where the message was masked.
public final class UnlistedFailures {
    private static final String CUT = "…";

    private final Optional<Path> results;

    /// The failure messages in the index; null until one is needed.
    private @Nullable List<String> indexed;

    public UnlistedFailures(Path results) {
        this(Optional.of(results));
    }

    private UnlistedFailures(Optional<Path> results) {
        this.results = results;
    }

    /// Returns those of the results directory that contains a run.
    public static UnlistedFailures around(RunDirectory run) {
        return new UnlistedFailures(run.results());
    }

    /// Reads the unmasked failure message of a run; empty if the run has not failed, or lists its secrets.
    public static Optional<String> readMessage(RunDirectory run) {
        if (QuotedSecrets.isComplete(run)) {
            return Optional.empty();
        }
        try {
            return RecordDigests.read(run)
                    .map(RecordDigests::ended)
                    .filter(ended -> ended.startsWith(RecordDigests.FAILED))
                    .map(Printable::line);
        } catch (RecordException damaged) {
            return Optional.empty();
        }
    }

    /// Finds a message as the index shows it, and adds the values that are masked there to [Secrets#KNOWN].
    public Optional<String> findMasked(String message) {
        for (String shown : readIndex()) {
            Matcher match = toPattern(shown).matcher(message);
            if (match.matches()) {
                for (int mask = 1; mask <= match.groupCount(); mask++) {
                    Secrets.KNOWN.add(match.group(mask));
                }
                return Optional.of(shown);
            }
        }
        return Optional.empty();
    }

    /// Adds the secrets in the failure message of a run to [Secrets#KNOWN], as far as the index shows them.
    ///
    /// @return false if the message may still quote a secret that this process does not know
    public boolean registerSecrets(RunDirectory run) {
        return readMessage(run).map(this::registerSecretsIn).orElse(true);
    }

    private boolean registerSecretsIn(String message) {
        boolean hasVariablesOfRun = !Secrets.KNOWN.findIn(message).isEmpty();
        boolean isShownWhole =
                findMasked(message).filter(shown -> !shown.endsWith(CUT)).isPresent();
        return isShownWhole || hasVariablesOfRun;
    }

    /// Returns the pattern of the messages that are shown as this text. It has a group for each mask.
    private static Pattern toPattern(String shown) {
        boolean isCut = shown.endsWith(CUT);
        String text = isCut ? shown.substring(0, shown.length() - CUT.length()) : shown;
        String beginning =
                Stream.of(MaskedPlace.MASK.split(text, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("(.+?)"));
        if (!isCut) {
            return Pattern.compile(beginning);
        }
        // A mask just before the cut stands for a whole word.
        return Pattern.compile(beginning + (text.endsWith(Secrets.MASK) ? "(?: .*)?" : ".*"));
    }

    private List<String> readIndex() {
        if (indexed == null) {
            indexed = results.map(UnlistedFailures::readMessagesIn).orElse(List.of());
        }
        return indexed;
    }

    private static List<String> readMessagesIn(Path results) {
        List<String> texts = new ArrayList<>();
        try {
            byte[] index = Files.readAllBytes(results.resolve("index.html"));
            MaskedFiles.forEachText(new String(index, UTF_8), texts::add);
        } catch (IOException | UncheckedIOException | IllegalArgumentException missingOrDamaged) {
            return List.of();
        }
        return texts.stream().filter(text -> text.startsWith(RecordDigests.FAILED)).toList();
    }
}
