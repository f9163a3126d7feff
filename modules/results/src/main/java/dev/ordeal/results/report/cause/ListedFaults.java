package dev.ordeal.results.report.cause;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.LogDamage;
import dev.ordeal.results.report.nodes.DecidingVoters;
import dev.ordeal.results.report.nodes.NodeMoment;
import dev.ordeal.results.report.requests.Damage;
import dev.ordeal.results.report.timeline.CoveredStrikes;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The faults that the first screen lists.
///
/// @param shown in the order of time
/// @param remark continues the sentence that counts the faults
record ListedFaults(List<Timeline.Strike> shown, String remark) {
    static final int MAX_NEAR_DAMAGE = 3;
    private static final int MAX_AT_NODES = 4;
    private static final int MIN_NEAREST = 2;
    private static final int MAX_SHRUNK = 12;
    private static final String NEAREST = "; these are nearest to the evidence";
    private static final String ANY = ", such as";
    private static final String MERGED = "; equal ones at the same time are listed once";

    /// For a replicated system: all strikes that shrinking kept, or else those that hit the nodes of the evidence or their
    /// leaders. The strikes that may have damaged a diverging log, or that of a deciding voter, come first, however old they are.
    ///
    /// @param earlier the strikes that began before the violation
    static ListedFaults atNodes(
            RunData run, ChosenViolation violation, List<Timeline.Strike> earlier) {
        List<NodeMoment> moments = NodeMoment.allOf(run, violation);
        Set<String> nodes = NodeMoment.nodes(moments);
        nodes.addAll(NodeMoment.nodes(NodeMoment.ofLeaders(run, moments)));
        boolean isShrunk = run.triage().shrunk();
        List<Timeline.Strike> hits =
                earlier.stream()
                        .filter(strike ->
                                isShrunk
                                        || nodes.isEmpty()
                                        || strike.targets().isEmpty()
                                        || !Collections.disjoint(strike.targets(), nodes)
                                        || addsToOtherCut(strike, violation, earlier))
                        .toList();
        List<Timeline.Strike> atVoters =
                DecidingVoters.of(run, violation).map(DecidingVoters::findFaults).orElse(List.of());
        List<Timeline.Strike> damaging =
                Stream.concat(
                                new LogDamage(run, violation).findSuspects(hits).stream(),
                                atVoters.stream())
                        .distinct()
                        .toList();
        Comparator<Timeline.Strike> order =
                Comparator.comparing((Timeline.Strike strike) -> !damaging.contains(strike))
                        .thenComparing(strike -> Boolean.FALSE.equals(strike.effective()))
                        .thenComparing(strike -> !isCutDuringEvidence(strike, violation))
                        .thenComparing(strike ->
                                !moments.isEmpty()
                                        && strike.toNanos() < moments.getFirst().fromNanos())
                        .thenComparingLong(strike -> NodeMoment.distance(moments, strike));

        String remark =
                hits.size() == earlier.size()
                        ? ""
                        : "; %s hit %s"
                                .formatted(
                                        hits.isEmpty() ? "none" : hits.size(),
                                        String.join(" or ", nodes));
        int count = isShrunk ? MAX_SHRUNK : Math.max(MAX_AT_NODES, damaging.size() + MIN_NEAREST);
        String selection =
                damaging.isEmpty()
                        ? NEAREST
                        : "; these may have damaged a diverging log, or are nearest to the evidence";
        return first(count, hits, order, violation.hasMoment ? selection : ANY, remark);
    }

    /// Whether a partition was in force during an operation of the evidence.
    private static boolean isCutDuringEvidence(Timeline.Strike strike, ChosenViolation violation) {
        return strike.effects().hasOnly(StrikeEffect.CUTS_LINKS)
                && violation.lastOperations().stream()
                        .anyMatch(operation ->
                                strike.fromNanos() <= operation.invokedNanos()
                                        && operation.invokedNanos() <= strike.toNanos());
    }

    /// Partitions at other nodes can together cut a node off.
    private static boolean addsToOtherCut(
            Timeline.Strike strike, ChosenViolation violation, List<Timeline.Strike> strikes) {
        return isCutDuringEvidence(strike, violation)
                && strikes.stream()
                        .anyMatch(other ->
                                isCutDuringEvidence(other, violation)
                                        && !other.targets().equals(strike.targets()));
    }

    /// For an application: the strikes nearest to the calls that did the damage.
    static ListedFaults nearDamage(
            RunData run, ChosenViolation violation, Damage damage, List<Timeline.Strike> earlier) {
        return first(
                MAX_NEAR_DAMAGE,
                earlier,
                nearestFirst(run, violation, damage),
                violation.hasMoment ? NEAREST : ANY,
                "");
    }

    /// @param selection says in the remark how the strikes were chosen, if some are left out
    private static ListedFaults first(
            int count,
            List<Timeline.Strike> candidates,
            Comparator<Timeline.Strike> order,
            String selection,
            String remark) {
        Set<Integer> covered = CoveredStrikes.findIds(candidates);
        List<Timeline.Strike> distinct =
                candidates.stream().filter(strike -> !covered.contains(strike.id())).toList();
        List<Timeline.Strike> shown =
                distinct.reversed().stream()
                        .sorted(order)
                        .limit(count)
                        .sorted(Comparator.comparingLong(Timeline.Strike::fromNanos))
                        .toList();
        return new ListedFaults(
                shown,
                remark
                        + (distinct.size() < candidates.size() ? MERGED : "")
                        + (shown.size() < distinct.size() ? selection : "")
                        + (shown.isEmpty() ? "." : ":"));
    }

    /// The final reads of an application come long after the damage, so its faults are chosen by the calls.
    private static Comparator<Timeline.Strike> nearestFirst(
            RunData run, ChosenViolation violation, Damage damage) {
        if (!run.isApplication() || damage.isEmpty()) {
            return Comparator.comparing(
                            (Timeline.Strike strike) -> Boolean.FALSE.equals(strike.effective()))
                    .thenComparing(strike -> !meets(strike, run, violation))
                    // The headline may name a node that a partition had cut off.
                    .thenComparing(strike ->
                            !strike.effects().hasOnly(StrikeEffect.CUTS_LINKS)
                                    || !meets(strike, run, violation));
        }
        Set<String> services =
                damage.touches().stream()
                        .flatMap(call -> Stream.of(call.from(), call.to()))
                        .collect(Collectors.toSet());
        return Comparator.comparing((Timeline.Strike strike) ->
                        !strike.nodes().isEmpty()
                                && strike.nodes().stream().noneMatch(services::contains))
                .thenComparing(strike ->
                        damage.operations().stream()
                                .noneMatch(operation -> run.overlap(strike, operation)))
                .thenComparingLong(damage::distanceTo);
    }

    private static boolean meets(Timeline.Strike strike, RunData run, ChosenViolation violation) {
        return strike.toNanos() >= violation.atNanos
                || violation.operations.stream()
                        .anyMatch(operation -> run.overlap(strike, operation));
    }
}
