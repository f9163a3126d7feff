package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.report.timeline.NodeTimelines.Span;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The states of the nodes over time, as the page draws them. It adds what a node cannot record itself: that it was deposed, or paused.
public final class RoleLanes {
    /// The role of a node that takes itself for the leader, although another one leads a later term.
    private static final String DEPOSED = "deposed leader";

    private static final int MAX_SPANS = 4_000;

    private RoleLanes() {}

    /// The lane of a node that keeps its own records.
    ///
    /// @param spansLeftOut the number of later spans, which do not fit into the page
    public record Lane(String name, List<Span> spans, List<Pause> pauses, int spansLeftOut) {}

    public record Pause(int strike, long fromNanos, long toNanos) {}

    /// The time in which a node counts as the leader, because the runner or its log has said so.
    public record SeenLeader(String leader, long fromNanos, long toNanos) {}

    public static List<Lane> of(List<NodeTimelines> nodes, Timeline timeline) {
        List<Span> leaderships =
                nodes.stream()
                        .flatMap(node -> node.spans().stream().limit(MAX_SPANS))
                        .filter(span -> span.role().equals(NodeEvent.Role.LEADER))
                        .toList();
        return nodes.stream()
                .map(node ->
                        new Lane(
                                node.node(),
                                Lists.first(node.spans(), MAX_SPANS).stream()
                                        .flatMap(span -> splitAtSuccessor(span, leaderships))
                                        .toList(),
                                listPauses(node.node(), timeline),
                                Math.max(0, node.spans().size() - MAX_SPANS)))
                .toList();
    }

    private static Stream<Span> splitAtSuccessor(Span span, List<Span> leaderships) {
        if (!span.role().equals(NodeEvent.Role.LEADER)) {
            return Stream.of(span);
        }
        long deposedNanos =
                leaderships.stream()
                        .filter(other ->
                                other.term() > span.term() && other.toNanos() > span.fromNanos())
                        .mapToLong(other ->
                                Math.clamp(other.fromNanos(), span.fromNanos(), span.toNanos()))
                        .min()
                        .orElse(span.toNanos());
        return Stream.of(
                        new Span(
                                span.role(),
                                span.term(),
                                span.incarnation(),
                                span.fromNanos(),
                                deposedNanos),
                        new Span(
                                DEPOSED,
                                span.term(),
                                span.incarnation(),
                                deposedNanos,
                                span.toNanos()))
                .filter(part -> part.toNanos() > part.fromNanos());
    }

    private static List<Pause> listPauses(String node, Timeline timeline) {
        return timeline.strikes().stream()
                .filter(strike -> strike.effects().hasOnly(StrikeEffect.PAUSES))
                .flatMap(strike ->
                        strike.stepsAt(node)
                                .map(step ->
                                        new Pause(
                                                strike.id(),
                                                step.inForceNanos(),
                                                step.liftedNanos())))
                .toList();
    }

    /// Lets each leader lead until the next sighting, or until it goes down.
    ///
    /// @param sightings in the order of time
    public static List<SeenLeader> ofSightings(List<Timeline.Leader> sightings, Timeline timeline) {
        List<SeenLeader> leaders = new ArrayList<>();
        for (int i = 0; i < sightings.size(); i++) {
            String leader = sightings.get(i).leader();
            if (leader == null) {
                continue;
            }
            long fromNanos = sightings.get(i).atNanos();
            long nextNanos =
                    i + 1 < sightings.size() ? sightings.get(i + 1).atNanos() : timeline.endNanos();
            long toNanos =
                    findDownTimes(leader, timeline)
                            .filter(nanos -> nanos > fromNanos)
                            .reduce(nextNanos, Math::min);
            leaders.add(new SeenLeader(leader, fromNanos, toNanos));
        }
        return leaders;
    }

    /// Returns the times at which a fault began to take a node down, or the node ended by itself.
    private static LongStream findDownTimes(String node, Timeline timeline) {
        LongStream struck =
                timeline.struck().stream()
                        .filter(Timeline.Strike::takesDown)
                        .flatMapToLong(strike ->
                                strike.stepsAt(node)
                                        .mapToLong(step ->
                                                step.inForceNanos() - strike.injectionNanos()));
        LongStream ended =
                timeline.failures().stream()
                        .filter(failure -> failure.hasEnded() && failure.node().equals(node))
                        .mapToLong(Timeline.Failure::atNanos);
        return LongStream.concat(struck, ended);
    }
}
