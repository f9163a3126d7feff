package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.util.List;
import java.util.Optional;

/// What a system consists of. A replicated store is one service with the nodes `n1`, `n2`, …; an application has several, with names.
public record Services(List<Service> all) {
    /// The greatest number of nodes of all named services together.
    public static final int MOST_NODES = 64;

    /// The host name of the machine from which the user's commands reach the services.
    public static final String CLIENTS = "clients";

    public Services {
        all = List.copyOf(all);
    }

    public static Services numbered(int nodes, List<Port> ports) {
        return new Services(List.of(new Service("", NodeId.first(nodes), ports)));
    }

    public boolean areNamed() {
        return !all.getFirst().name().isEmpty();
    }

    /// In the order of their names.
    public List<NodeId> nodes() {
        return all.stream().flatMap(service -> service.nodes().stream()).sorted().toList();
    }

    /// The nodes to which clients connect, in the order of their names. Where none has a port for them, they run test commands in all.
    public List<NodeId> clientNodes() {
        List<NodeId> called = nodes().stream().filter(this::takesClients).toList();
        return called.isEmpty() ? nodes() : called;
    }

    public boolean takesClients(NodeId node) {
        return !areNamed() || of(node).takesClients();
    }

    /// A node that joins later belongs to the first service.
    public Service of(NodeId node) {
        return all.stream()
                .filter(service -> service.nodes().contains(node))
                .findFirst()
                .orElse(all.getFirst());
    }

    public Service named(String name) {
        return all.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// The host name that a node has beside its own: that of its service.
    public Optional<String> alias(NodeId node) {
        return Optional.of(of(node).name())
                .filter(name -> !name.isEmpty() && !name.equals(node.name()));
    }

    /// Whether a machine of Ordeal's own has this host name.
    public static boolean isReserved(String name) {
        return name.matches("localhost|world|program-\\d+|" + CLIENTS);
    }
}
