package dev.ordeal.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// In its usual mode a system is set up to keep what it claims, also where its own defaults do not.
final class UsualModeTest {
    private static Launch launch(String name) {
        TestedSystem system = Systems.named(name).orElseThrow();
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        for (int i = 1; i <= 3; i++) {
            SortedMap<String, Address> ports = new TreeMap<>();
            for (TestedSystem.Port port : system.ports()) {
                ports.put(port.name(), new Address("10.0.0." + i, port.number()));
            }
            addresses.put(new NodeId("n" + i), ports);
        }
        NodeId first = new NodeId("n1");
        return system.launch(
                new Placement(
                        first,
                        new TreeSet<>(addresses.keySet()),
                        addresses,
                        Objects.requireNonNull(addresses.get(first)),
                        Path.of("/run/n1"),
                        null,
                        false,
                        true));
    }

    /// Otherwise a member repeats an operation that may have taken effect.
    @Test
    void hazelcastFailsIfAnOutcomeIsIndeterminate() {
        assertThat(launch("hazelcast").command()).endsWith("fail");
        assertThat(launch("hazelcast").files().get("Node.java"))
                .contains(".setFailOnIndeterminateOperationState(!repeats)");
        assertThat(launch("hazelcast:at-least-once").command()).endsWith("repeat");
    }

    @Test
    void acknowledgedDataAreOnADisk() {
        assertThat(launch("redis").files().get("redis.conf")).contains("appendfsync always\n");
        assertThat(launch("jgroups-raft").files().get("Node.java")).contains("logUseFsync(true)");
    }

    @Test
    void whatCannotBeKeptIsReserved() {
        assertThat(Systems.named("hazelcast").orElseThrow().reservation())
                .hasValueSatisfying(why -> assertThat(why).contains("in memory"));
    }
}
