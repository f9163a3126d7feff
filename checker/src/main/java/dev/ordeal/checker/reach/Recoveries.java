package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.Connectivity;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.LiftProbed;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.StrikeEffect;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds when the record shows that a node or link works again. Each time is [Long#MAX_VALUE] if it never does.
final class Recoveries {
    private final History history;
    private final List<StrikeRecord> strikes;
    private final List<String> nodes;

    /// The last probe after the healing of each strike, by its id.
    private final Map<Integer, LiftProbed> probes = new HashMap<>();

    /// @param nodes all nodes of the cluster
    Recoveries(History history, List<StrikeRecord> strikes, List<String> nodes) {
        this.history = history;
        this.strikes = strikes;
        this.nodes = nodes;
        history.nemesis(LiftProbed.class).forEach(probe -> probes.put(probe.fault().id(), probe));
    }

    /// Finds when the effect of a strike was over. If its probe has not confirmed that, for example because another strike kept one of
    /// its nodes down, later evidence does. Setting a clock right may delay its timers by as much as it was wrong.
    ///
    /// @param returned those of its nodes that were started again
    long findOverNanos(StrikeRecord strike, List<String> returned) {
        LiftProbed probe = probes.get(strike.fault().id());
        if (probe == null || strike.endedNanos() == Long.MAX_VALUE) {
            return strike.endedNanos();
        }
        long overNanos = probe.timeNanos();
        if (!probe.over()) {
            for (String node : returned) {
                overNanos = Math.max(overNanos, findNodeWorking(node, strike, probe.timeNanos()));
            }
            if (!strike.links().isEmpty()) {
                overNanos = Math.max(overNanos, findLinksWorking(strike, probe.timeNanos()));
            }
        }
        StrikeImpact.ClockError clock = strike.impact().clock();
        return clock == null || overNanos == Long.MAX_VALUE
                ? overNanos
                : overNanos + Math.abs(clock.offsetNanos());
    }

    /// Finds when the first request after this time began that a node has served or declined.
    long findAnswer(String node, long afterNanos) {
        return findOperation(
                afterNanos,
                i ->
                        node.equals(history.node(i))
                                && (history.outcome(i) == Outcome.OK
                                        || Refusals.isRefusal(history, i)));
    }

    private long findNodeWorking(String node, StrikeRecord strike, long afterNanos) {
        long healedNanos =
                findConfirmedHealing(
                        afterNanos,
                        other ->
                                other.nodes().contains(node)
                                        && (other.effects().equals(strike.effects())
                                                || (other.effects().takesDown()
                                                        && strike.effects().takesDown())));
        // A node that is cut off still declines requests.
        return Math.min(
                healedNanos,
                strike.effects().has(StrikeEffect.CUTS_LINKS)
                        ? findChange(List.of(node), afterNanos)
                        : findAnswer(node, afterNanos));
    }

    /// The links of a strike are healed in one action, so evidence for one of them holds for all.
    private long findLinksWorking(StrikeRecord strike, long afterNanos) {
        long healedNanos =
                findConfirmedHealing(
                        afterNanos,
                        other ->
                                other.effects().equals(strike.effects())
                                        && !Collections.disjoint(other.links(), strike.links()));
        List<String> witnesses =
                strike.effects().has(StrikeEffect.CUTS_LINKS)
                        ? nodes.stream()
                                .filter(node -> lacksMajority(node, strike.links()))
                                .toList()
                        : strike.links().stream()
                                .flatMap(link -> Stream.of(link.from(), link.to()))
                                .toList();
        return Math.min(healedNanos, findChange(witnesses, afterNanos));
    }

    /// Whether these cuts keep a node from exchanging messages with a majority, even through other nodes. It can then get no change
    /// acknowledged.
    private boolean lacksMajority(String node, List<Direction> cut) {
        Connectivity links = new Connectivity(nodes, cut);
        return !links.isMajority(links.findComponent(node).size());
    }

    /// Finds the first probe after this time that has confirmed the healing of such a strike.
    private long findConfirmedHealing(long afterNanos, Predicate<StrikeRecord> isEvidence) {
        return strikes.stream()
                .filter(isEvidence)
                .flatMap(strike -> Stream.ofNullable(probes.get(strike.fault().id())))
                .filter(probe -> probe.over() && probe.timeNanos() > afterNanos)
                .mapToLong(LiftProbed::timeNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// Finds when the first change after this time began that one of these nodes has acknowledged.
    private long findChange(List<String> witnesses, long afterNanos) {
        return findOperation(
                afterNanos,
                i ->
                        history.outcome(i) == Outcome.OK
                                && !history.onlyReads(i)
                                && witnesses.contains(String.valueOf(history.node(i))));
    }

    private long findOperation(long afterNanos, IntPredicate isEvidence) {
        return IntStream.range(0, history.size())
                .filter(i -> history.invokedNanos(i) > afterNanos)
                .filter(isEvidence)
                .mapToLong(history::invokedNanos)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }
}
