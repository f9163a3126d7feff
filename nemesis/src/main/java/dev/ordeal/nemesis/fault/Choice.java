package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Chooses the nodes that a strike hits.
///
/// @param nodes those that it may hit
/// @param cluster all nodes, from which it may cut them off
record Choice(
        List<NodeId> nodes, List<NodeId> cluster, Optional<NodeId> leader, RandomGenerator random) {
    /// A course with one injection for these nodes or links; empty if there are none.
    static <T> Optional<Course> hit(List<T> victims, Function<SortedSet<T>, Injection> injection) {
        return victims.isEmpty()
                ? Optional.empty()
                : Optional.of(Course.of(injection.apply(new TreeSet<>(victims))));
    }

    /// Draws a strength, in percent of the greatest.
    int strength() {
        return 1 + random.nextInt(100);
    }

    int minority() {
        return Math.max(0, (nodes.size() - 1) / 2);
    }

    /// Draws at least one node and at most `most`.
    List<NodeId> some(List<NodeId> shuffled, int most) {
        return most == 0 ? List.of() : shuffled.subList(0, 1 + random.nextInt(most));
    }

    /// Both directions of every link between a group and the other nodes.
    List<Link> around(List<NodeId> group) {
        return Link.around(group, cluster);
    }

    /// Both directions of every link of the nodes that it may hit.
    List<Link> aroundEach() {
        return nodes.stream().flatMap(node -> around(List.of(node)).stream()).toList();
    }

    static Stream<Link> both(NodeId one, NodeId other) {
        return Stream.of(new Link(one, other), new Link(other, one));
    }

    /// Not `Collections.shuffle`, which needs a `java.util.Random`.
    List<NodeId> shuffled() {
        List<NodeId> shuffled = new ArrayList<>(nodes);
        for (int last = shuffled.size() - 1; last > 0; last--) {
            Collections.swap(shuffled, last, random.nextInt(last + 1));
        }
        return shuffled;
    }
}
