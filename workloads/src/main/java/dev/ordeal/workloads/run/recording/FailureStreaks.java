package dev.ordeal.workloads.run.recording;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.client.Completion;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Notices a kind of operation that keeps failing, so that the user sees its error while the run lasts.
public final class FailureStreaks {
    /// A healthy cluster may fail operations for this long, as in its first election.
    private static final long WITHOUT_FAULT_NANOS = 4 * SECOND;

    /// A fault explains failures for this long. Most failovers and restarts are over by then.
    private static final long WITH_FAULT_NANOS = 10 * SECOND;

    private static final int MIN_FAILURES = 2;

    /// The failures of one kind since its last answer.
    private static final class Streak {
        final long sinceNanos;
        long lastNanos;
        int failures;
        boolean hasMetFault;
        String error = "";

        Streak(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        boolean isLong() {
            return failures >= MIN_FAILURES
                    && lastNanos - sinceNanos
                            >= (hasMetFault ? WITH_FAULT_NANOS : WITHOUT_FAULT_NANOS);
        }
    }

    private final Map<String, Streak> streaksByKind = new TreeMap<>();
    private Optional<String> lastError = Optional.empty();

    /// Notes the end of an operation of the kind `f`.
    ///
    /// @param hasFault whether a fault is in force that may keep nodes from answering
    void note(String f, Completion completion, long nowNanos, boolean hasFault) {
        Optional<String> error =
                switch (completion) {
                    case Completion.Ok _, Completion.Refused _ -> Optional.empty();
                    case Completion.Failed(var why) -> Optional.of(why);
                    case Completion.Unknown(var why) -> Optional.of(why);
                };
        if (error.isEmpty()) {
            streaksByKind.remove(f);
            return;
        }
        lastError = error;
        Streak streak = streaksByKind.computeIfAbsent(f, first -> new Streak(nowNanos));
        streak.lastNanos = nowNanos;
        streak.failures++;
        streak.hasMetFault |= hasFault;
        streak.error = error.get();
    }

    /// The error of the last operation that has failed; empty if none has.
    public Optional<String> lastError() {
        return lastError;
    }

    /// Returns a sentence with the last error of the kind that has kept failing most recently; empty if there is none.
    public Optional<String> describe() {
        return streaksByKind.entrySet().stream()
                .filter(entry -> entry.getValue().isLong())
                .max(Map.Entry.comparingByValue(Comparator.comparingLong(each -> each.lastNanos)))
                .map(entry -> describe(entry.getKey(), entry.getValue()));
    }

    private static String describe(String f, Streak streak) {
        return Printable.line(
                "every %s has failed for %s s%s: %s"
                        .formatted(
                                f,
                                (streak.lastNanos - streak.sinceNanos) / SECOND,
                                streak.hasMetFault ? ", since a fault" : "",
                                streak.error));
    }
}
