package dev.ordeal.results.report.advice;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.sufficiency.AgedKeys;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Optional;
import java.util.stream.IntStream;

/// Names `--fixed-keys` if a key was found empty after it had retired. A store whose keys expire does that by design.
public final class RetiredKeyAdvice {
    /// The record does not name the retired keys. A key counts as retired if it missed so many of its turns to be changed.
    private static final int MISSED_TURNS = 10;

    /// Each read that is examined takes a pass over the history.
    private static final int MAX_READS = 20;

    private final History history;
    private final long keysInUse;
    private final long healNanos;

    private RetiredKeyAdvice(History history, long retiredKeys) {
        this.history = history;
        keysInUse =
                IntStream.range(0, history.size()).map(history::keyId).distinct().count()
                        - retiredKeys;
        healNanos = history.enteredNanos(RunPhase.HEAL);
    }

    public static Optional<String> of(History history, Judgement judgement) {
        long retiredKeys = AgedKeys.countRetired(history);
        if (retiredKeys == 0 || judgement.violated().isEmpty()) {
            return Optional.empty();
        }
        RetiredKeyAdvice advice = new RetiredKeyAdvice(history, retiredKeys);
        return judgement.violated().stream()
                .flatMap(finding -> Findings.evidence(finding).stream())
                .flatMap(piece -> piece.operations().stream())
                .filter(index -> EmptyReads.isEmptyRead(history, index))
                .limit(MAX_READS)
                .flatMap(read -> advice.adviseOn(read).stream())
                .findFirst();
    }

    private Optional<String> adviseOn(int read) {
        int lastChange = -1;
        int laterChanges = 0;
        for (int i = 0; i < history.size() && history.invokedNanos(i) < healNanos; i++) {
            if (!EmptyReads.isRead(history, i) && history.keyId(i) == history.keyId(read)) {
                lastChange = i;
                laterChanges = 0;
            } else if (!EmptyReads.isRead(history, i)) {
                laterChanges++;
            }
        }
        // No key is in use if the workload changes its keys by itself, and then the option has no
        // effect.
        if (keysInUse <= 0
                || lastChange < 0
                || lastChange > read
                || laterChanges < MISSED_TURNS * keysInUse) {
            return Optional.empty();
        }
        return Optional.of(
                "The key %s had retired: it was last written %s before the read that found it empty. If your keys expire, add --fixed-keys (fixedKeys() in JUnit), so that the run goes on writing the same keys"
                        .formatted(
                                history.key(read),
                                Descriptions.span(
                                        history.invokedNanos(read)
                                                - history.invokedNanos(lastChange))));
    }
}
