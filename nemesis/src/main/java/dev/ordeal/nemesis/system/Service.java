package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Nodes that run the same program.
///
/// @param name a host name for all its nodes; empty if the system has only [numbered][Services#numbered] nodes
/// @param ports of each node; a worker has none
public record Service(String name, List<NodeId> nodes, List<Port> ports) {
    public Service {
        nodes = List.copyOf(nodes);
        ports = List.copyOf(ports);
    }

    /// A service whose nodes are named after it: `api-1`, `api-2`, or `api` if there is only one.
    public static Service of(String name, int count, List<Port> ports) {
        List<NodeId> nodes =
                IntStream.rangeClosed(1, count)
                        .mapToObj(
                                number -> new NodeId(stem(name) + (count == 1 ? "" : "-" + number)))
                        .toList();
        return new Service(name, nodes, ports);
    }

    /// Those of the nodes that a name means: the node with this name, or else the nodes of such a service.
    public static List<NodeId> nodesNamed(String name, List<NodeId> nodes) {
        List<NodeId> exact = nodes.stream().filter(node -> node.name().equals(stem(name))).toList();
        String numbered = Pattern.quote(stem(name)) + "-\\d+";
        return exact.isEmpty()
                ? nodes.stream().filter(node -> node.name().matches(numbered)).toList()
                : exact;
    }

    /// The name that [means][#nodesNamed] all nodes of a named service.
    public NodeId commonName() {
        return new NodeId(stem(name));
    }

    /// The name that the only node of such a service has.
    public static String nodeName(String service) {
        return stem(service);
    }

    private static String stem(String name) {
        String stem = name.replace('_', '-').replace('.', '-');
        // The name of a node begins with a letter.
        return stem.matches("[\\d-].*") ? "service-" + stem : stem;
    }

    public boolean takesClients() {
        return ports.stream().anyMatch(port -> port.name().equals(TestedSystem.CLIENT));
    }
}
