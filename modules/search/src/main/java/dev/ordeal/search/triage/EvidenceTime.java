package dev.ordeal.search.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds the time by which a run had shown its violation. A run that ends its load there is the same until then, and much cheaper.
public final class EvidenceTime {
    private static final long MARGIN_NANOS = 1_000_000;

    private EvidenceTime() {}

    /// The end of a plan that a violation does not need.
    ///
    /// @param loadNanos the time of the load at which the evidence was complete
    /// @param laterStrikes the ids of the strikes that were still waiting for their probes then. These keep a load going beyond its length
    public record Cut(long loadNanos, List<Integer> laterStrikes) implements Serializable {
        public static final Cut NONE = new Cut(Long.MAX_VALUE, List.of());

        /// Returns the plan without that end; empty if that leaves nothing out.
        Optional<Scenario> applyTo(Scenario plan) {
            boolean isShorter = loadNanos < plan.spec().time().toNanos();
            if (!isShorter && laterStrikes.isEmpty()) {
                return Optional.empty();
            }
            Scenario shorter = isShorter ? plan.until(loadNanos) : plan;
            return Optional.of(
                    shorter.withStrikes(
                            shorter.strikes().stream()
                                    .filter(strike -> !laterStrikes.contains(strike.id()))
                                    .toList()));
        }
    }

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

    /// Finds what the run did after its evidence. That is nothing if the evidence came only after the load, or the plan has episodes.
    public static Cut findCut(Violation violation, History history) {
        Scenario plan = violation.plan();
        long endNanos = findInHistory(violation, history) + MARGIN_NANOS;
        if (!plan.plan().episodes().isEmpty()
                || plan.plan().upgrade().isPresent()
                || endNanos >= Features.phaseNanos(history, RunPhase.HEAL)) {
            return Cut.NONE;
        }
        Set<Integer> begun =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .filter(struck -> struck.timeNanos() <= endNanos)
                        .map(struck -> struck.fault().id())
                        .collect(Collectors.toSet());
        List<Integer> heldStrikes = plan.rules().probes().heldStrikes();
        // The probe before the next strike may be what has shown the violation.
        List<Integer> later =
                plan.strikes().stream()
                        .map(Strike::id)
                        .filter(id -> heldStrikes.contains(id) && !begun.contains(id))
                        .skip(1)
                        .toList();
        return new Cut(Math.max(1, endNanos - Features.phaseNanos(history, RunPhase.LOAD)), later);
    }
}
