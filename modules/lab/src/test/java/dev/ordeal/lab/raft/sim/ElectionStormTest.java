package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.sim.Deliveries;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests five nodes whose leader dies, with random time-outs and in an election storm.
final class ElectionStormTest {
    /// Requesting and giving a vote takes about as long as the time between the ticks of two nodes. Otherwise the first candidate
    /// would win before the next one starts.
    private static final Conditions SLOW =
            new Conditions(
                    Duration.ofMillis(5).toNanos(),
                    true,
                    0,
                    0,
                    0,
                    true,
                    Duration.ofMillis(5).toNanos(),
                    0,
                    Duration.ofMillis(10).toNanos(),
                    RaftTuning.defaults());

    private static final Pattern CANDIDATE =
            Pattern.compile("\"term\":(\\d+),\"role\":\"candidate\"");

    @TempDir Path folder;

    private final VirtualTime time = new VirtualTime();

    @Test
    void s1_9_inAStormElectionsCollideAndAfterItOneLeads() throws IOException {
        int calm = 0;
        int stormy = 0;
        for (long seed = 0; seed < 20; seed++) {
            calm += collisions(seed, false);
            stormy += collisions(seed, true);
        }
        assertThat(stormy)
                .as("elections with several candidates, %s without a storm", calm)
                .isGreaterThan(2 * calm);
    }

    /// The number of terms with several candidates, while the leader died and returned three times.
    private int collisions(long seed, boolean storm) throws IOException {
        List<NodeId> ids = NodeId.first(5);
        Path own = folder.resolve(seed + "-" + storm);
        try (SimulatedCluster cluster =
                new SimulatedCluster(
                        new SimulatedRaft(),
                        ids,
                        own,
                        time,
                        SLOW,
                        seed,
                        new Deliveries(List.of(), null),
                        Optional.empty(),
                        true)) {
            time.runUntil(cluster.start());
            NodeStatus leader = leader(cluster);
            Injection inElectionStorm = new Injection.Storm(new TreeSet<>(ids));
            if (storm) {
                time.runUntil(cluster.strike(inElectionStorm));
            }
            for (int i = 0; i < 3; i++) {
                Injection killed = new Injection.Killed(List.of(leader.node()));
                time.runUntil(cluster.strike(killed));
                leader = leader(cluster);
                time.runUntil(cluster.heal(killed));
            }
            if (storm) {
                time.runUntil(cluster.heal(inElectionStorm));
            }
            leader(cluster);
        }
        Map<String, Set<String>> candidates = new TreeMap<>();
        for (NodeId node : ids) {
            CANDIDATE
                    .matcher(Files.readString(own.resolve(node.name()).resolve("events.jsonl")))
                    .results()
                    .forEach(stood ->
                            candidates
                                    .computeIfAbsent(stood.group(1), term -> new TreeSet<>())
                                    .add(node.name()));
        }
        return (int) candidates.values().stream().filter(nodes -> nodes.size() > 1).count();
    }

    private Map<NodeId, NodeStatus> status(SimulatedCluster cluster) {
        return time.runUntil(cluster.status());
    }

    private NodeStatus leader(SimulatedCluster cluster) {
        long end = time.nanos() + Duration.ofSeconds(30).toNanos();
        while (time.nanos() < end) {
            CompletableFuture<Boolean> aMoment = new CompletableFuture<>();
            time.after(10_000_000, () -> aMoment.complete(true));
            time.runUntil(aMoment);
            Optional<NodeStatus> leads =
                    status(cluster).values().stream().filter(NodeStatus::leads).findFirst();
            if (leads.isPresent()) {
                return leads.get();
            }
        }
        throw new AssertionError("nobody leads within 30 s");
    }
}
