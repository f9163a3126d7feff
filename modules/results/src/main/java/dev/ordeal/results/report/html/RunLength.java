package dev.ordeal.results.report.html;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Says how long a run took, and why if that was longer than planned.
final class RunLength {
    /// Starting and healing always take a moment, so a smaller difference to the plan needs no explanation.
    private static final long MIN_DIFFERENCE_NANOS = 2_000_000_000L;

    private RunLength() {}

    /// Returns the length for a heading, such as `30 s` or `150 s (30 s planned)`. The episodes of an application have no planned length.
    static String describe(RunData run, RunFacts facts) {
        String actual = Descriptions.span(run.history().endNanos());
        String planned = Descriptions.chosen(facts.requestedNanos());
        if (run.isApplication()) {
            return actual;
        }
        return Math.abs(run.history().endNanos() - facts.requestedNanos()) > tolerance(facts)
                ? "%s (%s planned)".formatted(actual, planned)
                : planned;
    }

    /// Returns a sentence on where the additional time went; empty if the run took about as long as planned, or less.
    static Optional<String> explain(RunData run, RunFacts facts) {
        long endNanos = run.history().endNanos();
        long excessNanos = endNanos - facts.requestedNanos();
        if (run.isApplication() || excessNanos <= tolerance(facts)) {
            return Optional.empty();
        }
        Timeline.Phase load = run.timeline.load();
        long overtimeNanos = load.toNanos() - load.fromNanos() - facts.timeNanos();
        long noticeableNanos = excessNanos / 10;
        List<String> reasons = new ArrayList<>();
        if (load.fromNanos() > noticeableNanos) {
            reasons.add("the load began after " + Descriptions.span(load.fromNanos()));
        }
        if (facts.addedNanos() > 0) {
            reasons.add(
                    "the planned load tested too little, so Ordeal added %s with more faults"
                            .formatted(Descriptions.chosen(facts.addedNanos())));
        }
        if (overtimeNanos > noticeableNanos) {
            reasons.add(
                    "the load went on for another "
                            + Descriptions.span(overtimeNanos)
                            + explainOvertime(run));
        }
        if (endNanos - load.toNanos() > noticeableNanos) {
            reasons.add(
                    "the recovery and the final reads took "
                            + Descriptions.span(endNanos - load.toNanos()));
        }
        return Optional.of(
                "The run took %s, not %s: %s."
                        .formatted(
                                Descriptions.span(endNanos),
                                Descriptions.chosen(facts.requestedNanos()),
                                String.join("; ", reasons)));
    }

    private static String explainOvertime(RunData run) {
        return run.history()
                .nemesis(NemesisEvent.LoadEnded.class)
                .map(NemesisEvent.LoadEnded::reason)
                .filter(reason -> !reason.isEmpty())
                .map(reason ->
                        reason.equals(NemesisEvent.LoadEnded.LATE)
                                ? ", because Ordeal waits for its own test requests and for the cluster, and repeats faults that have tested too little"
                                : " (" + reason + ")")
                .findFirst()
                .orElse("");
    }

    private static long tolerance(RunFacts facts) {
        return Math.max(MIN_DIFFERENCE_NANOS, facts.requestedNanos() / 5);
    }
}
