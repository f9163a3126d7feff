package dev.ordeal.results.report.findings;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.record.RecordedDisks.DiskCall;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.timeline.TriggerEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the faults that may have damaged the log of a diverging node. The damage shows only when the node applies that entry,
/// which can be many faults later.
public final class LogDamage {
    private static final int MAX_SUSPECTS = 3;

    /// A truncation or a snapshot takes several calls on the disk. A crash within this time of one may have come before the next.
    private static final long STEP_NANOS = 100_000_000;

    /// How a strike has touched the files of a node, the most suspicious first.
    private enum Harm {
        INTERRUPTED_REMOVAL,
        CHANGED_DATA,
        NONE
    }

    private final RunData run;

    /// Empty unless the violation is a divergence.
    private final Set<String> nodes;

    /// When a client first asked for one of the diverging entries. Earlier faults cannot have hit that entry.
    private final long writtenNanos;

    public LogDamage(RunData run, ChosenViolation violation) {
        this.run = run;
        this.nodes =
                Divergence.RULES.contains(violation.evidence().rule())
                        ? findDivergingNodes(violation.nodeFacts)
                        : Set.of();
        this.writtenNanos =
                violation.withWriters().stream()
                        .mapToLong(write -> write.invokedNanos())
                        .min()
                        .orElse(0);
    }

    /// Finds the nodes of these facts with which no other node agrees; all of them if each has another node on its side.
    private Set<String> findDivergingNodes(List<NodeFact> facts) {
        List<NodeFact> ofEntries = facts.stream().filter(fact -> fact.index() > 0).toList();
        List<NodeFact> alone = ofEntries.stream().filter(fact -> !hasSupport(fact)).toList();
        return (alone.isEmpty() ? ofEntries : alone)
                .stream().map(NodeFact::node).collect(Collectors.toSet());
    }

    private boolean hasSupport(NodeFact fact) {
        List<Applied> atIndex =
                run.entries.records().filter(record -> record.index() == fact.index()).toList();
        return atIndex.stream()
                .filter(own ->
                        own.node().equals(fact.node()) && own.incarnation() == fact.incarnation())
                .anyMatch(own ->
                        atIndex.stream()
                                .anyMatch(other ->
                                        !other.node().equals(own.node())
                                                && Divergence.of(own, other).isEmpty()));
    }

    /// Returns the few of these strikes that are likeliest to have done the damage.
    public List<Timeline.Strike> findSuspects(List<Timeline.Strike> strikes) {
        return strikes.reversed().stream()
                .filter(strike -> classify(strike) != Harm.NONE)
                .sorted(
                        Comparator.comparing(
                                        (Timeline.Strike strike) -> strike.toNanos() < writtenNanos)
                                .thenComparing(this::classify)
                                .thenComparingLong(
                                        strike -> Math.abs(strike.fromNanos() - writtenNanos)))
                .limit(MAX_SUSPECTS)
                .toList();
    }

    private Harm classify(Timeline.Strike strike) {
        if (listVictims(strike).findAny().isEmpty() || Boolean.FALSE.equals(strike.effective())) {
            return Harm.NONE;
        }
        PowerFailures power = new PowerFailures(run);
        boolean hasUndoneNames =
                listVictims(strike)
                        .flatMap(node -> power.findLosses(strike, node))
                        .anyMatch(loss -> loss.changedNames() > 0);
        boolean stopsAtRemoval =
                strike.triggerEvent().removesData()
                        && (strike.takesDown()
                                || strike.effects().has(StrikeEffect.FAILS_DISK_CALL));
        if (hasUndoneNames || stopsAtRemoval || findLastRemoval(strike).isPresent()) {
            return Harm.INTERRUPTED_REMOVAL;
        }
        boolean hasChangedData =
                strike.touchesDisk()
                        || listVictims(strike)
                                .flatMap(node -> power.findLosses(strike, node))
                                .findAny()
                                .isPresent();
        return hasChangedData ? Harm.CHANGED_DATA : Harm.NONE;
    }

    private Stream<String> listVictims(Timeline.Strike strike) {
        return strike.nodes().stream().filter(nodes::contains);
    }

    /// Finds the last truncation, rename or deletion of a diverging node just before this strike took it down.
    private Optional<DiskCall> findLastRemoval(Timeline.Strike strike) {
        return listVictims(strike)
                .filter(node -> strike.takesDown())
                .flatMap(node ->
                        strike.stepsAt(node)
                                .flatMap(step ->
                                        run.disks()
                                                .between(
                                                        node,
                                                        step.inForceNanos() - STEP_NANOS,
                                                        step.inForceNanos())))
                .filter(call -> TriggerEvent.removesData(call.name()))
                .max(Comparator.comparingLong(DiskCall::atNanos));
    }

    /// Returns a sentence with a leading space about the removal that this strike may have interrupted; empty if there was none.
    public String describeRemoval(Timeline.Strike strike) {
        return findLastRemoval(strike)
                .filter(call -> !strike.triggerEvent().removesData())
                .map(call ->
                        " %s had just called \"%s\"."
                                .formatted(call.node(), (call.name() + " " + call.file()).strip()))
                .orElse("");
    }
}
