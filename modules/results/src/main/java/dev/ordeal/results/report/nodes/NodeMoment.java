package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A time at which a node took part in a violation: it served an operation of the evidence, or recorded one of its facts.
///
/// @param occasion in words, such as `during #12`; empty if the time says enough
/// @param fact null unless the node recorded something then
public record NodeMoment(
        String node, long fromNanos, long toNanos, String occasion, @Nullable NodeFact fact) {
    private static final int MAX_OPERATIONS = 4;
    private static final int MAX_FACTS = 6;

    static NodeMoment at(String node, long nanos) {
        return new NodeMoment(node, nanos, nanos, "", null);
    }

    /// The moments of the evidence in the order of time, with one for each node that its sentence names. Two leaders, and diverged logs, come with their voters.
    public static List<NodeMoment> allOf(RunData run, ChosenViolation violation) {
        List<NodeMoment> moments = new ArrayList<>();
        for (int index : violation.named.operations(MAX_OPERATIONS)) {
            String node = run.history().node(index);
            if (node != null) {
                moments.add(
                        new NodeMoment(
                                node,
                                run.history().invokedNanos(index),
                                run.history().lastNanos(index),
                                "during #" + index,
                                null));
            }
        }
        violation.nodeFacts.stream()
                .distinct()
                .flatMap(fact ->
                        run
                                .recorded(fact)
                                .map(nanos -> new NodeMoment(fact.node(), nanos, nanos, "", fact))
                                .stream())
                .limit(MAX_FACTS)
                .forEach(moments::add);
        SharedVoters.of(run, violation).map(SharedVoters::listMoments).ifPresent(moments::addAll);
        DecidingVoters.of(run, violation)
                .map(DecidingVoters::listMoments)
                .ifPresent(moments::addAll);
        for (String node : run.nodeNames()) {
            if (violation.named.hasNode(node) && !nodes(moments).contains(node)) {
                moments.add(at(node, violation.atNanos));
            }
        }
        moments.sort(Comparator.comparingLong(NodeMoment::toNanos));
        return moments;
    }

    /// A moment for each further node that led at one of these. A follower may only have passed on that leader's answer.
    public static List<NodeMoment> ofLeaders(RunData run, List<NodeMoment> moments) {
        Map<String, NodeMoment> leaders = new TreeMap<>();
        for (NodeMoment moment : moments) {
            for (long nanos : List.of(moment.fromNanos, moment.toNanos)) {
                new NodeStates(run)
                        .leaderFor(moment.node, nanos)
                        .ifPresent(leader -> leaders.put(leader, at(leader, moment.toNanos)));
            }
        }
        leaders.keySet().removeAll(nodes(moments));
        return List.copyOf(leaders.values());
    }

    public static SortedSet<String> nodes(List<NodeMoment> moments) {
        return moments.stream()
                .map(NodeMoment::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The time between a strike and the nearest of these moments.
    public static long distance(List<NodeMoment> moments, Timeline.Strike strike) {
        return moments.stream()
                .mapToLong(moment ->
                        Math.max(
                                strike.fromNanos() - moment.toNanos,
                                moment.fromNanos - strike.toNanos()))
                .map(gap -> Math.max(0, gap))
                .min()
                .orElse(0);
    }
}
