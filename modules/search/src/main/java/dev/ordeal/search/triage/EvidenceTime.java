package dev.ordeal.search.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.search.coverage.Features;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds the time by which a run had shown its violation. A run that ends its load there is the same until then, and much cheaper.
public final class EvidenceTime {
    private static final long MARGIN_NANOS = 1_000_000;

    private EvidenceTime() {}

    /// The time of the history at which the evidence was complete; the end of the history if it has no times.
    static long findInHistory(Violation violation, History history) {
        return violation.evidence().stream()
                .flatMapToLong(evidence -> listTimes(evidence, history))
                .max()
                .orElseGet(() ->
                        history.nemesis(NemesisEvent.NodeFailed.class)
                                .filter(NemesisEvent.NodeFailed::isFinding)
                                .mapToLong(NemesisEvent::timeNanos)
                                .findFirst()
                                .orElse(history.endNanos()));
    }

    private static LongStream listTimes(Evidence evidence, History history) {
        LongStream ofClients =
                evidence.operations().stream()
                        .mapToLong(i ->
                                history.outcome(i) == Outcome.OK
                                        ? history.returnedNanos(i)
                                        : history.invokedNanos(i));
        // A simulated machine's monotonic clock is that of the history, unless a fault has set it
        // ahead.
        LongStream ofNodes =
                evidence.nodeFacts().stream()
                        .map(NodeFact::nanos)
                        .flatMap(Stream::ofNullable)
                        .mapToLong(nanos -> Math.min(nanos, history.endNanos()));
        return LongStream.concat(ofClients, ofNodes);
    }

    /// The length to which the load can be cut; empty if the evidence came only after the load, or the plan has episodes.
    public static OptionalLong findLengthOfLoad(Violation violation, History history) {
        long endNanos = findInHistory(violation, history) + MARGIN_NANOS;
        boolean canCut =
                violation.plan().plan().episodes().isEmpty()
                        && violation.plan().plan().upgrade().isEmpty()
                        && endNanos < Features.phaseNanos(history, RunPhase.HEAL);
        return canCut
                ? OptionalLong.of(
                        Math.max(1, endNanos - Features.phaseNanos(history, RunPhase.LOAD)))
                : OptionalLong.empty();
    }
}
