package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.data.QueueDelivery;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.reach.FreshKeyEvents;
import dev.ordeal.checker.reach.Gap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the age of a run's keys means for its verdict: retired keys must be read back, and keys that never retire collect unknown
/// outcomes until these explain almost any answer.
public final class AgedKeys {
    private static final String READ_BACK = "retired-keys";

    /// Changes without a unique value. If the outcome of one is unknown, it fits at any later time.
    private static final Set<String> BLUNTING =
            Set.of("transfer", "increment", "dequeue", "delete");

    /// With so many on a bank, most lost transfers go unnoticed.
    private static final int MANY_UNKNOWN = 25;

    private AgedKeys() {}

    public static NemesisEvent readBack(long timeNanos, long retired, long read) {
        return new Foreign(
                timeNanos, READ_BACK, new TreeMap<>(Map.of("retired", retired, "read", read)));
    }

    /// Returns how many keys had retired by the end of the run; 0 if the run kept its keys.
    public static long countRetired(History history) {
        return event(history, READ_BACK).map(event -> event.value().get("retired")).orElse(null)
                        instanceof Number retired
                ? retired.longValue()
                : 0;
    }

    /// Finds whether the run has ended before it had read all retired keys.
    static Optional<Gap> findUnreadKeys(History history) {
        Map<String, @Nullable Object> counts =
                event(history, READ_BACK).map(Foreign::value).orElse(Map.of());
        return history.hasEnded()
                        && counts.get("retired") instanceof Number retired
                        && counts.get("read") instanceof Number read
                        && read.longValue() < retired.longValue()
                ? Optional.of(new Gap.RetiredKeysUnread(read.longValue(), retired.longValue()))
                : Optional.empty();
    }

    /// Adds a warning to a valid finding about the run itself, if old keys have weakened its checks.
    static Finding addWarningTo(Finding finding, RunRecord run) {
        if (!(finding.verdict() instanceof Verdict.Valid) || !run.history().hasEnded()) {
            return finding;
        }
        return finding.withWarnings(
                Stream.concat(finding.details().warnings().stream(), weakness(run).stream())
                        .toList());
    }

    private static Optional<Foreign> event(History history, String name) {
        return history.nemesis(Foreign.class).filter(event -> event.f().equals(name)).findFirst();
    }

    /// A warning if over a quarter of the operations came after many unknown outcomes on their key. The few keys that live long on
    /// purpose have a smaller share. If reads may lag, any run with fixed keys is weak.
    private static Optional<String> weakness(RunRecord run) {
        if (run.checks().stream().anyMatch(StaleReadsCheck::isName)
                && event(run.history(), READ_BACK).isEmpty()) {
            return Optional.of(
                    "the keys did not retire, and reads that may lag cannot show the loss of a write that was overwritten later: use many more --keys");
        }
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
}
