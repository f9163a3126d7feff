package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

final class Placements {
    private Placements() {}

    /// Places the node n1 alone, at its first start, with this client port of 127.0.0.1.
    static Placement placeSingleNode(int clientPort, Path runDirectory) {
        NodeId node = new NodeId("n1");
        SortedMap<String, Address> ports =
                new TreeMap<>(Map.of("client", new Address("127.0.0.1", clientPort)));
        return new Placement(
                node,
                new TreeSet<>(Set.of(node)),
                new TreeMap<>(Map.of(node, ports)),
                ports,
                runDirectory.resolve("n1"),
                null,
                false,
                true);
    }
}
