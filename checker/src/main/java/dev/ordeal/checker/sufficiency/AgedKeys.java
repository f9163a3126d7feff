package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.reach.FreshKeyEvents;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Goal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What the age of a run's keys means for its verdict: retired keys must be read back, and keys that never retire collect unknown
/// outcomes until these explain almost any answer.
public final class AgedKeys {
    /// Changes without a unique value. If the outcome of one is unknown, it fits at any later time.
    private static final Set<String> BLUNTING =
            Set.of("transfer", "increment", "dequeue", "delete");

    /// With so many on a bank, most lost transfers go unnoticed.
    private static final int MANY_UNKNOWN = 25;

    private AgedKeys() {}

    public static NemesisEvent readBack(long timeNanos, long retired, long read) {
        return OwnEvent.RETIRED_KEYS.at(
                timeNanos, new TreeMap<>(Map.of("retired", retired, "read", read)));
    }

    /// Returns how many keys had retired by the end of the run; 0 if the run kept its keys.
    public static long countRetired(History history) {
        return readCounts(history).get("retired") instanceof Number retired
                ? retired.longValue()
                : 0;
    }

    /// Finds whether the run has ended before it had read all retired keys.
    static Optional<Gap> findUnreadKeys(History history) {
        Map<String, @Nullable Object> counts = readCounts(history);
        return history.hasEnded()
                        && counts.get("retired") instanceof Number retired
                        && counts.get("read") instanceof Number read
                        && read.longValue() < retired.longValue()
                ? Optional.of(new Gap.RetiredKeysUnread(read.longValue(), retired.longValue()))
                : Optional.empty();
    }

    /// Limits a valid finding about the run itself, if old keys have weakened its checks.
    static Finding review(Finding finding, RunRecord run) {
        History history = run.history();
        if (!(finding.verdict() instanceof Verdict.Valid) || !history.hasEnded()) {
            return finding;
        }
        if (run.checks().stream().anyMatch(StaleReadsCheck::isName)
                && !OwnEvent.RETIRED_KEYS.isIn(history)) {
            return finding.withBound(
                    Bound.Kind.FIXED_KEYS,
                    "the keys did not retire, and reads that may lag cannot show the loss of a write that was overwritten later: use many more --keys");
        }
        return findWeakness(run)
                .map(weakness ->
                        hasDrawnFaults(history)
                                ? finding.withBound(Bound.Kind.FIXED_KEYS, weakness)
                                : finding.withDoubt(weakness))
                .orElse(finding);
    }

    /// Whether the run is one of the many tries of a search or a swarm, each of which begins with fresh keys.
    private static boolean hasDrawnFaults(History history) {
        return Goal.in(history).filter(goal -> goal.faults().isEmpty()).isPresent()
                && FaultCounts.of(history).planned() > 0;
    }

    /// Finds whether over a quarter of the operations came after many unknown outcomes on their key. The few keys that live long on
    /// purpose have a smaller share.
    private static Optional<String> findWeakness(RunRecord run) {
        if (run.checks().stream()
                .noneMatch(check ->
                        LinearizableCheck.isName(check) || check.startsWith(QueueDelivery.NAME))) {
            return Optional.empty();
        }
        History history = run.history();
        Map<Integer, Integer> unknownByKey = new HashMap<>();
        int weak = 0;
        long sinceNanos = Long.MAX_VALUE;
        for (int i = 0; i < history.size(); i++) {
            if (unknownByKey.getOrDefault(history.keyId(i), 0) >= MANY_UNKNOWN) {
                weak++;
                sinceNanos = Math.min(sinceNanos, history.invokedNanos(i));
            } else if (history.outcome(i) == Outcome.UNKNOWN && BLUNTING.contains(history.f(i))) {
                unknownByKey.merge(history.keyId(i), 1, Integer::sum);
            }
        }
        if (weak <= history.size() / 4) {
            return Optional.empty();
        }
        String cause =
                FreshKeyEvents.hasFailed(history)
                        ? " The keys did not retire, because a fresh one does not work on this system."
                        : "";
        return Optional.of(
                "the check became weak after %s: keys had %s or more changes with an unknown outcome, which can explain a lost or repeated change.%s Use more --keys, or several shorter runs"
                        .formatted(Descriptions.span(history, sinceNanos), MANY_UNKNOWN, cause));
    }

    private static Map<String, @Nullable Object> readCounts(History history) {
        return OwnEvent.RETIRED_KEYS.streamIn(history).findFirst().map(Own::value).orElse(Map.of());
    }
}
