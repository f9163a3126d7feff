package dev.ordeal.workloads.session;

import dev.ordeal.results.publish.MaskedPlace;
import dev.ordeal.results.publish.UnlistedFailures;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Tells [Secrets#KNOWN] the secrets in stored results, before a command prints from them. Each method throws a `RecordException` if a
/// list of secrets cannot be read.
public final class StoredSecrets {
    private StoredSecrets() {}

    /// Registers the secrets that a plan or the result of a shard may quote.
    public static void registerFor(Path file) {
        RecordedSecrets.findResultsOf(file).ifPresent(RecordedSecrets::registerThoseOfResults);
        RunDirectory run = new RunDirectory(file.resolveSibling(""));
        if (run.isRun()) {
            register(run);
        }
    }

    /// Registers the secrets of a run. If its record does not list them, those in its verdict are taken from where its page has masked them.
    public static void register(RunDirectory run) {
        RecordedSecrets.registerThoseOfRun(run);
        if (QuotedSecrets.isComplete(run)) {
            return;
        }
        SystemSecrets.registerEnvironment();
        MaskedPlace.registerValuesIn(readSentences(run), run);
        UnlistedFailures.around(run).registerSecrets(run);
    }

    private static List<String> readSentences(RunDirectory run) {
        try {
            return StoredJson.JSON.readTree(run.verdict().toFile()).findValuesAsText("sentence");
        } catch (IOException missingOrDamaged) {
            return List.of();
        }
    }
}
