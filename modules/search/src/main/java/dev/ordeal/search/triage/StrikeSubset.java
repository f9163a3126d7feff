package dev.ordeal.search.triage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A few strikes of a long run, from which a plan without all the others is made.
///
/// Without the earlier strikes, the first leader of the run still leads when these strikes begin. So that node swaps places with the
/// one that led at that time in the long run, and each strike hits nodes with the same roles as before.
///
/// @param targetsById what each strike has hit: a node as a list of one name, and a link as a list of two
/// @param swap the new names of those two leaders; empty if no nodes swap places
/// @param untilNanos the time of the load at which the plan ends
public record StrikeSubset(
        Map<Integer, Set<List<String>>> targetsById, Map<String, String> swap, long untilNanos)
        implements Serializable {
    /// The load goes on for this long after the time of the evidence, because the smaller run may need longer to show it.
    private static final long TAIL_NANOS = 2_000_000_000L;

    /// A fault draws its nodes, so the course that hits given nodes is found by drawing up to this many for each leader.
    private static final int MAX_DRAWS = 64;

    /// @param strikes in the order of time
    /// @param evidenceNanos the time of the history at which the evidence was complete
    static StrikeSubset of(
            List<Timeline.Strike> strikes, History history, Timeline timeline, long evidenceNanos) {
        Map<Integer, Set<List<String>>> targetsById = new HashMap<>();
        strikes.forEach(strike -> targetsById.put(strike.id(), new HashSet<>()));
        for (FaultInjected injected : history.nemesis(FaultInjected.class).toList()) {
            Set<List<String>> targets = targetsById.get(injected.fault().id());
            if (targets != null) {
                injected.nodes().forEach(node -> targets.add(List.of(node)));
                Stream.concat(injected.cut().stream(), injected.impaired().stream())
                        .forEach(link -> targets.add(List.of(link.from(), link.to())));
            }
        }
        return new StrikeSubset(
                targetsById,
                strikes.isEmpty()
                        ? Map.of()
                        : swapLeaders(timeline, strikes.getFirst().fromNanos()),
                evidenceNanos - timeline.load().fromNanos() + TAIL_NANOS);
    }

    private static Map<String, String> swapLeaders(Timeline timeline, long nanos) {
        String first = timeline.findLeaderAt(timeline.struck().getFirst().fromNanos()).orElse(null);
        String later = timeline.findLeaderAt(nanos).orElse(null);
        return first == null || later == null || first.equals(later)
                ? Map.of()
                : Map.of(first, later, later, first);
    }

    /// Returns the plan with only these strikes.
    ///
    /// @param leadNanos how much of the load stays before the first of them
    Scenario applyTo(Scenario whole, long leadNanos) {
        Scenario plan = whole.until(Math.clamp(untilNanos, 1, whole.spec().time().toNanos()));
        List<NodeId> nodes = plan.spec().services().nodes();
        List<Strike> kept =
                plan.plan().strikes().stream()
                        .filter(strike -> targetsById.containsKey(strike.id()))
                        .toList();
        boolean areNodesAlike =
                plan.spec().services().all().size() == 1
                        && swap.keySet().stream().map(NodeId::new).allMatch(nodes::contains)
                        && kept.stream()
                                .noneMatch(strike ->
                                        strike.trigger() != null
                                                && strike.trigger().node() != null);
        Map<String, String> names = areNodesAlike ? swap : Map.of();
        long firstNanos = kept.stream().mapToLong(Strike::atNanos).min().orElse(0);
        return Endings.from(
                Math.max(0, firstNanos - leadNanos),
                moveClients(plan, nodes, names),
                kept.stream().map(strike -> aimAsRecorded(strike, nodes, names)).toList());
    }

    /// Sends each operation to the renamed node. The clients are dealt to the nodes in turn.
    private static Scenario moveClients(
            Scenario plan, List<NodeId> nodes, Map<String, String> names) {
        List<Integer> places =
                nodes.stream()
                        .map(node ->
                                nodes.indexOf(
                                        new NodeId(names.getOrDefault(node.name(), node.name()))))
                        .toList();
        return plan.withArrivals(
                plan.plan().arrivals().stream()
                        .map(arrival -> {
                            int place = arrival.slot() % nodes.size();
                            int slot = arrival.slot() - place + places.get(place);
                            return slot < plan.spec().clients() ? arrival.by(slot) : arrival;
                        }));
    }

    /// Fixes the nodes of a strike to those that it has hit, under their new names. A strike with a trigger still hits the node at its event.
    private Strike aimAsRecorded(Strike strike, List<NodeId> nodes, Map<String, String> names) {
        Set<List<String>> targets =
                targetsById.getOrDefault(strike.id(), Set.of()).stream()
                        .map(target ->
                                target.stream()
                                        .map(node -> names.getOrDefault(node, node))
                                        .toList())
                        .collect(Collectors.toSet());
        if (strike.trigger() != null) {
            return strike;
        }
        Stream<Course> drawn =
                LongStream.range(0, MAX_DRAWS)
                        .mapToObj(draw -> drawCourses(strike, nodes, strike.choice() + draw))
                        .flatMap(Collection::stream);
        return Stream.concat(Stream.ofNullable(strike.course()), drawn)
                .filter(course -> listTargets(course).equals(targets))
                .findFirst()
                .map(course -> strike.resolved(strike.atNanos(), course))
                .orElse(strike);
    }

    /// Returns the course that the strike takes with this seed, for each node that may be the leader.
    private static List<Course> drawCourses(Strike strike, List<NodeId> nodes, long choice) {
        return nodes.stream()
                .flatMap(leader ->
                        strike.fault().drawCourse(nodes, Optional.of(leader), choice).stream())
                .toList();
    }

    /// Returns the nodes and links that a history names for this course.
    private static Set<List<String>> listTargets(Course course) {
        Set<List<String>> targets = new HashSet<>();
        course.nodes().forEach(node -> targets.add(List.of(node.name())));
        for (Course.Step step : course.steps()) {
            Set<Link> links =
                    step.injection() instanceof Injection.Cut cut
                            ? cut.links()
                            : step.injection().impairedLinks();
            links.forEach(link -> targets.add(List.of(link.from().name(), link.to().name())));
        }
        return targets;
    }
}
