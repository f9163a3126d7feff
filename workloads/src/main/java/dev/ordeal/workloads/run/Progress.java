package dev.ordeal.workloads.run;

import dev.ordeal.checker.history.NemesisEvent.ViolationSeen;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Wait;
import java.util.Locale;
import java.util.Optional;

/// The current state of a run, for the progress line.
///
/// @param violation the first violation, if the load ended at it
/// @param error a sentence about the operations that keep failing, if any do
public record Progress(
        Stage stage,
        Counts counts,
        Optional<String> fault,
        Optional<String> leader,
        Optional<ViolationSeen> violation,
        Optional<String> error) {
    /// Separates the parts of a line. The first says what the run is doing.
    public static final String SEPARATOR = "  ";

    /// Begins the last part of a line, which is the [#error].
    public static final String ERROR_MARK = SEPARATOR + "error: ";

    /// Within the planned time of the load, shorter waits are routine.
    private static final long NOTABLE_WAIT_NANOS = 2_000_000_000L;

    /// What the run is doing.
    ///
    /// @param leftNanos the planned time until the load ends; 0 outside the load, and when that time is up
    /// @param nowNanos the time of the scheduler
    public record Stage(RunPhase phase, long leftNanos, Optional<Wait> awaited, long nowNanos) {
        String describe() {
            if (leftNanos == 0) {
                return awaited.map(wait -> wait.describe(nowNanos)).orElseGet(this::describePhase);
            }
            return Wait.formatTime(leftNanos)
                    + " left"
                    + awaited.filter(wait -> nowNanos - wait.sinceNanos() >= NOTABLE_WAIT_NANOS)
                            .map(wait -> ", " + wait.describe(nowNanos))
                            .orElse("");
        }

        private String describePhase() {
            return switch (phase) {
                case START -> "starting the nodes";
                case LOAD -> "finishing the load";
                case HEAL -> "healing the faults";
                case FINAL -> "making the final reads";
                case END -> "stopping the nodes";
            };
        }
    }

    /// The operations that have ended so far, by their outcome.
    public record Counts(long ok, long failed, long unknown) {}

    public RunPhase phase() {
        return stage.phase;
    }

    /// Returns the state and the error in one line, which a simulated process sends to the one that shows it.
    public String inWords() {
        return describeState() + error.map(ERROR_MARK::concat).orElse("");
    }

    /// Returns one line for the user, without the error.
    public String describeState() {
        return stage.describe()
                + "  ok %s  failed %s  unknown %s"
                        .formatted(counts.ok, counts.failed, counts.unknown)
                + leader.map("  leader "::concat).orElse("")
                + fault.map(SEPARATOR::concat).orElse("")
                + violation.map(Progress::when).orElse("");
    }

    private static String when(ViolationSeen violation) {
        return String.format(Locale.ROOT, "  violation at %.3f s", violation.timeNanos() / 1e9);
    }
}
