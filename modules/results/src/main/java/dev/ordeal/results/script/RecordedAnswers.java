package dev.ordeal.results.script;

import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.StoredJson;
import java.util.List;
import java.util.Optional;

/// How the requests of a script were answered in the run, in the words of its function `answer`.
///
/// @param starts the operations that create a key
record RecordedAnswers(History history, List<String> starts) {
    /// Empty if it got no response.
    Optional<String> of(Operation operation) {
        int status = history.responses(operation.index()).status();
        if (status >= 400) {
            return Optional.of("HTTP " + status);
        }
        return operation.outcome() == Outcome.OK
                ? Optional.of("done")
                : Optional.of("refused").filter(answer -> status > 0);
    }

    /// The reference that has sent the same requests on its key, one after the other.
    ///
    /// @param requests without those that create the key, whose values are drawn anew for each
    Optional<EpisodeRecord> referenceWith(List<Operation> requests) {
        List<?> wanted = requests.stream().map(RecordedAnswers::apartFromKey).toList();
        return EpisodeRecord.allIn(history).stream()
                .filter(episode -> episode.purpose().equals(Purpose.REFERENCE.label()))
                .filter(episode ->
                        requestsOf(episode).stream()
                                .map(RecordedAnswers::apartFromKey)
                                .toList()
                                .equals(wanted))
                .findFirst();
    }

    List<Operation> requestsOf(EpisodeRecord episode) {
        return episode.operations(history).stream()
                .filter(operation ->
                        operation.invokedNanos() < episode.recoveryNanos()
                                && !starts.contains(operation.f()))
                .filter(operation ->
                        SerialKeys.firstKey(String.valueOf(operation.key())).equals(episode.key()))
                .toList();
    }

    private static String apartFromKey(Operation operation) {
        return SerialKeys.renamed(
                operation.f() + " " + StoredJson.JSON.valueToTree(operation.argument()),
                String.valueOf(operation.key()),
                SerialKeys.COMMON_KEY);
    }
}
