package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Cuts the links between some nodes.
public record Partition(Shape shape) implements OwnFault {
    /// The shape of a partition: which nodes cannot reach which.
    public enum Shape {
        ONE,
        LEADER,
        /// The nodes are in two groups of about the same size.
        HALVES,
        /// Every node still reaches a majority, but no two nodes reach the same one.
        MAJORITY_RING,
        /// One node can send but not receive, or receive but not send.
        ONE_WAY,
        /// Two halves reach each other only through one node, which reaches all.
        BRIDGE,
        /// As [#ONE], but new connections fail at once with "no route to host", instead of timing out.
        NO_ROUTE,
        /// As [#ONE], for a node that does not lead.
        FOLLOWER
    }

    /// It must outlast an election (150 to 300 ms, and a second attempt), and then last until clients use the deposed leader again.
    private static final Lasting LASTING = new Lasting(1_000, 2_400);

    @Override
    public Traits traits() {
        Target target =
                switch (shape) {
                    case LEADER -> Target.LEADER;
                    case FOLLOWER -> Target.FOLLOWER;
                    case ONE, HALVES, MAJORITY_RING, ONE_WAY, BRIDGE, NO_ROUTE -> Target.ONE;
                };
        Set<Control> needs =
                shape == Shape.NO_ROUTE
                        ? Set.of(Control.CUT, Control.NO_ROUTE)
                        : target.needs(Control.CUT);
        return new Traits("partition", shape, LASTING, needs).drawn(!mustBeNamed());
    }

    @Override
    public boolean mustBeNamed() {
        return shape == Shape.BRIDGE || shape == Shape.NO_ROUTE || aimsAtAFollower();
    }

    @Override
    public boolean aimsAtAFollower() {
        return shape == Shape.FOLLOWER;
    }

    /// Most replication bugs need a partition.
    @Override
    public int turns() {
        return 2;
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        List<NodeId> shuffled = choice.shuffled();
        int size = shuffled.size();
        List<Link> links =
                switch (shape) {
                    case ONE, NO_ROUTE -> choice.around(shuffled.subList(0, Math.min(1, size)));
                    case LEADER -> choice.around(choice.leader().stream().toList());
                    case FOLLOWER -> choice.around(Target.FOLLOWER.victims(choice));
                    case HALVES -> choice.around(shuffled.subList(0, size / 2));
                    case MAJORITY_RING -> ring(shuffled);
                    case BRIDGE -> bridge(shuffled);
                    case ONE_WAY -> {
                        boolean deaf = choice.random().nextBoolean();
                        List<NodeId> one = shuffled.subList(0, Math.min(1, size));
                        yield choice.around(one).stream()
                                .filter(link -> one.contains(deaf ? link.to() : link.from()))
                                .toList();
                    }
                };
        if (shape == Shape.NO_ROUTE && !links.isEmpty()) {
            return Optional.of(
                    new Course(
                            List.of(
                                    new Course.Step(
                                            0,
                                            100,
                                            new Injection.Unreachable(new TreeSet<>(links))),
                                    new Course.Step(0, 100, new Injection.Cut(links)))));
        }
        return Choice.hit(links, Injection.Cut::new);
    }

    /// The node in the middle is the bridge.
    private static List<Link> bridge(List<NodeId> nodes) {
        int middle = nodes.size() / 2;
        List<NodeId> right = nodes.stream().skip(middle + 1L).toList();
        return nodes.subList(0, middle).stream()
                .flatMap(left -> right.stream().flatMap(other -> Choice.both(left, other)))
                .toList();
    }

    /// Each node of the ring reaches its nearest neighbours, as many on either side as make a majority with itself. With three nodes that
    /// would be all, so two of them reach each other only through the third. Smaller clusters have no such partition.
    private static List<Link> ring(List<NodeId> ring) {
        int size = ring.size();
        int majority = size / 2 + 1;
        int reach = majority / 2; // on either side: 1 + 2 * reach >= majority
        if (size == 3) {
            return Choice.both(ring.get(0), ring.get(2)).toList();
        }
        List<Link> links = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                int distance =
                        Math.min(Math.floorMod(to - from, size), Math.floorMod(from - to, size));
                if (distance > reach) {
                    links.add(new Link(ring.get(from), ring.get(to)));
                }
            }
        }
        return Collections.unmodifiableList(links);
    }
}
