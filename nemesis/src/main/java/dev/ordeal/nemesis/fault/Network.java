package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import dev.ordeal.nemesis.system.Services;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Impairs the network without cutting it: messages are late, lost, reordered or repeated, links are narrow, or connections
/// break.
public record Network(Impairment impairment) implements OwnFault {
    static final Lasting LASTING = new Lasting(600, 2_500);

    @Override
    public Traits traits() {
        Control control =
                switch (impairment) {
                    case SLOW, SLOW_LINK -> Control.DELAY;
                    case LOSSY -> Control.LOSE;
                    case THROTTLED -> Control.THROTTLE;
                    case DUPLICATE -> Control.REPEAT;
                    case REORDER -> Control.REORDER;
                    case FLAPPING -> Control.CUT;
                    case RESET -> Control.RESET;
                };
        return new Traits("network", impairment, LASTING, Set.of(control))
                .inBackground(true)
                .drawn(impairment != Impairment.THROTTLED && impairment != Impairment.RESET);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        List<NodeId> all = choice.nodes();
        List<NodeId> shuffled = choice.shuffled();
        List<Link> links =
                switch (impairment) {
                    case SLOW, LOSSY, DUPLICATE, REORDER, THROTTLED -> choice.aroundEach();
                    case RESET -> all.stream().flatMap(node -> into(node, choice)).toList();
                    case SLOW_LINK ->
                            all.size() == 1
                                    ? List.of()
                                    : Choice.both(shuffled.get(0), shuffled.get(1)).toList();
                    case FLAPPING -> choice.around(shuffled.subList(0, 1));
                };
        if (impairment == Impairment.RESET && choice.cluster().equals(NodeId.first(1))) {
            return Optional.of(
                    Course.of(
                            new Injection.Impaired(
                                    impairment, choice.strength(), new TreeSet<>())));
        }
        return Choice.hit(
                links, them -> new Injection.Impaired(impairment, choice.strength(), them));
    }

    /// The links of the connections to a node.
    private static Stream<Link> into(NodeId node, Choice choice) {
        return choice.cluster().size() == 1
                ? Stream.of(new Link(new NodeId(Services.CLIENTS), node))
                : choice.around(List.of(node)).stream().filter(link -> link.to().equals(node));
    }
}
