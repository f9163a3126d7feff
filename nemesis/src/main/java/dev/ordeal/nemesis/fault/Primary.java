package dev.ordeal.nemesis.fault;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The role of the one replica that takes the writes of some callers. Which node has it can differ from run to run, and changes with each
/// failover.
///
/// @param node the one that had the role when the strike was planned
/// @param nodes the primary and its standbys
/// @param callers the nodes that send it the writes of the clients' requests
/// @param operations the kinds of request that write to it
public record Primary(
        String node, List<String> nodes, List<String> callers, List<String> operations)
        implements Serializable {
    public Primary {
        nodes = List.copyOf(nodes);
        callers = List.copyOf(callers);
        operations = List.copyOf(operations);
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("the primary " + node + " is none of " + nodes);
        }
    }

    /// The node that had the role during one request; empty if that wrote to none of them. Health checks go to standbys too, so it is the
    /// one with the most writes.
    ///
    /// @param writes one link for each call that may have written
    public Optional<String> holderIn(List<Link> writes) {
        return writes.stream()
                .filter(link -> callers.contains(link.from().name()))
                .map(link -> link.to().name())
                .filter(nodes::contains)
                .collect(groupingBy(name -> name, TreeMap::new, counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /// Cuts the primary off from all nodes but its callers, so that it may go on taking writes while another one is promoted.
    public Injection cutFromPeers(List<NodeId> cluster) {
        return cutOff(
                new NodeId(node),
                cluster.stream().filter(other -> !callers.contains(other.name())).toList());
    }

    /// Cuts both directions between a node and these others.
    public static Injection cutOff(NodeId node, List<NodeId> others) {
        return new Injection.Cut(
                others.stream()
                        .filter(other -> !other.equals(node))
                        .flatMap(other -> Stream.of(new Link(node, other), new Link(other, node)))
                        .toList());
    }
}
