package dev.ordeal.search.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Guesses from the evidence of a violation which few strikes of its run it needs.
///
/// Most bugs need a few different faults at the node that then misbehaves, such as a snapshot and a restart. A later strike of a kind
/// replaces the effect of an earlier one, so the last strike of each kind at the nodes of the evidence is the first suspect.
final class SuspectStrikes {
    /// A plan with this many strikes is short enough to read.
    static final int FEW = 5;

    /// With fewer strikes, leaving out one after the other is as quick as guessing.
    private static final int MIN_STRIKES = 4;

    private final List<Timeline.Strike> latestFirst;
    private final Set<String> nodes;

    /// For each strike by its id, how many later strikes of its kind are as close to the nodes of the evidence.
    private final Map<Integer, Integer> ages = new HashMap<>();

    /// @param struck the effective strikes before the evidence was complete, in the order of time
    /// @param nodes those of the evidence; empty if it names none
    SuspectStrikes(List<Timeline.Strike> struck, Set<String> nodes) {
        this.latestFirst = struck.reversed();
        this.nodes = nodes;
        Map<List<Object>, Integer> counts = new HashMap<>();
        for (Timeline.Strike strike : latestFirst) {
            // A crash in the middle of a rename or a truncation leaves damage that later crashes do
            // not undo.
            List<Object> kind =
                    List.of(
                            strike.kind(),
                            strike.triggerEvent().removesData(),
                            hitsEvidence(strike));
            ages.put(strike.id(), counts.merge(kind, 1, Integer::sum) - 1);
        }
    }

    /// Returns the subsets of the strikes that are worth a run, the likeliest first. Only a long plan with real programs has any,
    /// and that of an application only if it preempts threads.
    static List<StrikeSubset> listSubsets(Violation violation, History history) {
        Scenario plan = violation.plan();
        if (plan.spec().cluster() == ClusterKind.SIM
                || (plan.isApplicationTry() && !plan.plan().needs(Control.PREEMPT))
                || !plan.plan().episodes().isEmpty()
                || plan.plan().upgrade().isPresent()
                || plan.strikes().size() < MIN_STRIKES) {
            return List.of();
        }
        Timeline timeline = Timeline.of(history);
        long evidenceNanos = EvidenceTime.findInHistory(violation, history);
        List<Timeline.Strike> struck =
                timeline.struck().stream()
                        .filter(strike ->
                                strike.fromNanos()
                                        <= Math.min(
                                                evidenceNanos, history.enteredNanos(RunPhase.HEAL)))
                        .filter(strike -> !Boolean.FALSE.equals(strike.effective()))
                        .toList();
        Optional<Evidence> evidence =
                violation
                        .evidence()
                        .or(() -> Symptoms.evidence(violation.finding()).stream().findFirst());
        Set<String> nodes =
                evidence.map(each -> findNodes(each, history, timeline)).orElse(Set.of());
        List<Integer> operations = evidence.map(Evidence::operations).orElse(List.of());
        return Stream.of(
                        SuspectPreemptions.listGuesses(struck, operations, history),
                        findLastRound(plan, struck).stream().toList(),
                        new SuspectStrikes(struck, nodes).listGuesses())
                .flatMap(List::stream)
                .distinct()
                .filter(guess -> guess.size() < plan.strikes().size())
                .map(guess -> StrikeSubset.of(guess, history, timeline, evidenceNanos))
                .toList();
    }

    /// Finds the strikes of the last round of faults, if the plan has several rounds and those strikes are few. The cluster has recovered
    /// from each earlier round.
    private static Optional<List<Timeline.Strike>> findLastRound(
            Scenario plan, List<Timeline.Strike> struck) {
        Map<Integer, Long> plannedNanos = new HashMap<>();
        plan.strikes().forEach(strike -> plannedNanos.put(strike.id(), strike.atNanos()));
        ToLongFunction<Timeline.Strike> toPlanned =
                strike -> plannedNanos.getOrDefault(strike.id(), 0L);
        return Endings.roundAt(plan, struck.stream().mapToLong(toPlanned).max().orElse(0))
                .map(round ->
                        struck.stream()
                                .filter(strike -> toPlanned.applyAsLong(strike) >= round.atNanos())
                                .toList())
                .filter(last -> last.size() <= FEW);
    }

    /// Finds the nodes that recorded the evidence or served its operations, and their leaders, whose answers they may have passed on.
    private static Set<String> findNodes(Evidence evidence, History history, Timeline timeline) {
        if (evidence.rule().equals(ElectionRules.ONE_LEADER)) {
            return Set.of(); // The voters matter as much as the two leaders.
        }
        Set<String> nodes = new HashSet<>();
        for (NodeFact fact : evidence.nodeFacts()) {
            // Log lines beside operations only explain those, and come from all nodes.
            if (!fact.isLogLine() || evidence.operations().isEmpty()) {
                nodes.add(fact.node());
            }
        }
        for (int operation : evidence.operations()) {
            Stream.ofNullable(history.node(operation)).forEach(nodes::add);
            timeline.findLeaderAt(history.invokedNanos(operation)).ifPresent(nodes::add);
        }
        return Collections.unmodifiableSet(nodes);
    }

    private boolean hitsEvidence(Timeline.Strike strike) {
        return nodes.isEmpty()
                || strike.targets().isEmpty()
                || !Collections.disjoint(strike.targets(), nodes);
    }

    /// Returns sets of strikes that may be enough, the likeliest first. Each is in the order of time, and may be empty.
    List<List<Timeline.Strike>> listGuesses() {
        List<Timeline.Strike> ranked = new ArrayList<>(latestFirst);
        ranked.sort(
                Comparator.comparing((Timeline.Strike strike) -> !hitsEvidence(strike))
                        .thenComparingInt(this::age));
        Stream<Timeline.Strike> lastOfEachKind =
                ranked.stream().filter(strike -> hitsEvidence(strike) && age(strike) == 0);
        return Stream.of(
                        lastOfEachKind.limit(FEW),
                        ranked.stream().limit(FEW),
                        latestFirst.stream().limit(FEW),
                        ranked.stream().limit(Math.max(FEW, ranked.size() / 2)))
                .map(guess ->
                        guess.sorted(Comparator.comparingLong(Timeline.Strike::fromNanos)).toList())
                .distinct()
                .toList();
    }

    private int age(Timeline.Strike strike) {
        return ages.getOrDefault(strike.id(), 0);
    }
}
