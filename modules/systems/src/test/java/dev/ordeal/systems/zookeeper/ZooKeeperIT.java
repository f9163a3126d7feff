package dev.ordeal.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.ordeal.checker.history.Result;
import dev.ordeal.descriptions.fetch.Needed;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// ZooKeeper as three processes of this machine.
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ZooKeeperIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final ZooKeeper zooKeeper = new ZooKeeper();
    private final EventLoop loop = new EventLoop();
    private LiveCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) {
        Needed.require(zooKeeper.download());
        cluster = ProcessCluster.create(new ClusterSpec(3, folder, zooKeeper), loop);
        loop.runUntil(cluster.start());
    }

    @AfterAll
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private Completion invoke(TestedSystem system, NodeId node, Operation operation)
            throws Exception {
        try (Client client = open(system, node)) {
            return client.invoke(operation, WAIT);
        }
    }

    /// A server gives no session before it follows a leader.
    private Client open(TestedSystem system, NodeId node) throws Exception {
        long deadline = System.nanoTime() + WAIT.toNanos();
        while (true) {
            try {
                return system.open(cluster.placement(node), 1);
            } catch (IOException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    private Completion invoke(NodeId node, Operation operation) throws Exception {
        return invoke(zooKeeper, node, operation);
    }

    private static void saw(Completion completion, @Nullable Object value) {
        assertThat(completion)
                .isInstanceOfSatisfying(
                        Completion.Ok.class,
                        ok -> {
                            assertThat(ok.seen()).isEqualTo(new Result.Value(value));
                            assertThat(ok.version()).isPositive();
                        });
    }

    @Test
    void registersAreReadWrittenAndCompared() throws Exception {
        saw(invoke(N1, Operation.read("k1")), null);
        assertThat(invoke(N1, Operation.cas("k1", null, "1"))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N2, Operation.read("k1")), "1");
        assertThat(invoke(N2, Operation.cas("k1", null, "2")))
                .isInstanceOf(Completion.Refused.class);
        assertThat(invoke(N2, Operation.cas("k1", "0", "2")))
                .isInstanceOf(Completion.Refused.class);
        assertThat(invoke(N2, Operation.cas("k1", "1", "ä"))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N1, Operation.read("k1")), "ä");
        assertThat(invoke(N1, Operation.write("k1", ""))).isInstanceOf(Completion.Ok.class);
        for (String mode : zooKeeper.modes().keySet()) {
            saw(invoke(zooKeeper.inMode(mode), N1, Operation.read("k1")), "");
        }
    }

    @Test
    void setsGrow() throws Exception {
        saw(invoke(N1, Operation.read("set1")), null);
        assertThat(invoke(N1, Operation.add("set1", "1"))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N2, Operation.read("set1")), List.of("1"));
    }

    @Test
    void oneHoldsALock() throws Exception {
        try (Client holder = open(zooKeeper, N1)) {
            assertThat(holder.invoke(Operation.acquire("lock1", "a"), WAIT))
                    .isInstanceOf(Completion.Ok.class);
            assertThat(invoke(N2, Operation.acquire("lock1", "b")))
                    .isInstanceOf(Completion.Refused.class);
            assertThat(invoke(N2, new Operation(Operation.RELEASE, "lock1", "a")))
                    .isInstanceOf(Completion.Failed.class);
            assertThat(holder.invoke(new Operation(Operation.RELEASE, "lock1", "a"), WAIT))
                    .isInstanceOf(Completion.Ok.class);
        }
        assertThat(invoke(N2, Operation.acquire("lock1", "b"))).isInstanceOf(Completion.Ok.class);
    }

    @Test
    void idsAreGivenOnce() throws Exception {
        assertThat(invoke(N1, Operation.generate("ids1")))
                .isNotEqualTo(invoke(N2, Operation.generate("ids1")));
    }

    @Test
    void aNodeThatIsKilledRefusesAndComesBack() throws Exception {
        Injection killed = new Injection.Killed(Set.of(N1));
        loop.runUntil(cluster.strike(killed));
        asExpected(killed, true);
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> zooKeeper.open(cluster.placement(N1), 2));
        loop.runUntil(cluster.heal(killed));
        asExpected(killed, false);
    }

    /// A probe takes less than a second, which a busy machine may need for one answer. So it is asked until it sees the change.
    private void asExpected(Injection injection, boolean inForce) {
        ProbeResult result = loop.runUntil(cluster.probe(injection, inForce));
        while (!result.asExpected()) {
            assertThat(Thread.currentThread().isInterrupted()).as(result.evidence()).isFalse();
            result = loop.runUntil(cluster.probe(injection, inForce));
        }
    }
}
