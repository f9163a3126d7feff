package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The place of a node: its addresses and folders, and those of the others.
///
/// There are two views of a place. A node is launched with its own: in a container, addresses and folders are those that the container
/// sees. Clients and questions of the tool get the view from this machine.
///
/// @param members the nodes of its service in the first configuration; a node that is not among them joins later
/// @param addresses by which each node's ports are reached in this view
/// @param routes a file with the addresses of the other nodes, a `NAME=HOST:PORT` a line, which may change while the node runs; null: go
/// by the addresses
/// @param container whether the node runs in a container of the system's [image][ContainerImage]
/// @param firstStart whether the node never ran before
/// @param wipes how often each node has been wiped in this run; it lacks the nodes that never were
public record Placement(
        NodeId id,
        SortedSet<NodeId> members,
        SortedMap<NodeId, SortedMap<String, Address>> addresses,
        SortedMap<String, Address> listen,
        Path directory,
        @Nullable Path routes,
        boolean container,
        boolean firstStart,
        Map<NodeId, Integer> wipes) {
    public Placement {
        members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        listen = Collections.unmodifiableSortedMap(new TreeMap<>(listen));
        wipes = Map.copyOf(wipes);
    }

    /// Creates a placement in a cluster in which no node has been wiped.
    public Placement(
            NodeId id,
            SortedSet<NodeId> members,
            SortedMap<NodeId, SortedMap<String, Address>> addresses,
            SortedMap<String, Address> listen,
            Path directory,
            @Nullable Path routes,
            boolean container,
            boolean firstStart) {
        this(id, members, addresses, listen, directory, routes, container, firstStart, Map.of());
    }

    /// Returns how often a node has been wiped. With its name, that gives a new identity to a node that returns without its data.
    public int countWipes(NodeId node) {
        return wipes.getOrDefault(node, 0);
    }

    /// The node's folder for what must survive a restart.
    public Path data() {
        return directory.resolve("data");
    }

    /// Whether the node joins a cluster that runs already.
    public boolean joins() {
        return !members.contains(id);
    }

    public Address address(String port) {
        return address(id, port);
    }

    /// Where a port of a node is reached.
    public Address address(NodeId node, String port) {
        return of(of(addresses, "node", node), "port", port);
    }

    /// Returns where a client on this machine reaches an address that a node has advertised, such as `10.0.0.2:6379` or `n2:6379`.
    /// Any other address is returned as it is.
    public Address findReachable(Address advertised) {
        return AddressMap.in(directory.resolveSibling("")).findReachable(advertised);
    }

    public Address listen(String port) {
        return of(listen, "port", port);
    }

    private static <K, V> V of(Map<K, V> known, String what, K key) {
        V value = known.get(key);
        if (value == null) {
            throw new IllegalArgumentException(
                    "there is no %s %s, only %s".formatted(what, key, known.keySet()));
        }
        return value;
    }

    /// The members' addresses as one text, each in a format such as `%s=http://%s`: `n1=http://10.0.0.1:2380,n2=…`.
    public String peers(String port, String format, String separator) {
        return members.stream()
                .map(node -> format.formatted(node, address(node, port)))
                .collect(Collectors.joining(separator));
    }

    /// Whether something accepts connections at the node's port.
    public boolean accepts(String port, Duration timeout) {
        return address(port).accepts(timeout);
    }
}
