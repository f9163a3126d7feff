package dev.ordeal.workloads.run;

import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import dev.ordeal.checker.history.RunPhase;
import java.util.Locale;
import java.util.Optional;

/// The current state of a run, for the progress line.
///
/// @param leftNanos the time until the load ends; 0 outside the load
/// @param violation the first violation, if the load ended at it
public record Progress(
        RunPhase phase,
        long leftNanos,
        long ok,
        long failed,
        long unknown,
        Optional<String> fault,
        Optional<String> leader,
        Optional<ViolationSeen> violation,
        boolean isWarmingUp) {
    /// One line for the user.
    ///
    /// @param cause what the start waits for, if that is known
    public String inWords(Optional<String> cause) {
        boolean asked = ok + failed + unknown > 0;
        String starting = asked ? "waiting for the first answers" : "starting the nodes";
        String stage =
                switch (phase) {
                    case START ->
                            isWarmingUp
                                    ? "warming up"
                                    : cause.map("waiting for "::concat).orElse(starting);
                    case LOAD ->
                            leftNanos == 0
                                    ? "waiting for the remaining faults"
                                    : "%2s s left"
                                            .formatted(Math.ceilDiv(leftNanos, 1_000_000_000L));
                    case HEAL -> "healing";
                    case FINAL -> "reading back";
                    case END -> "done";
                };
        String counts = "  ok %s  failed %s  unknown %s".formatted(ok, failed, unknown);
        return stage
                + counts
                + leader.map("  leader "::concat).orElse("")
                + fault.map("  "::concat).orElse("")
                + violation.map(Progress::when).orElse("");
    }

    private static String when(ViolationSeen violation) {
        return String.format(Locale.ROOT, "  violation at %.3f s", violation.timeNanos() / 1e9);
    }
}
