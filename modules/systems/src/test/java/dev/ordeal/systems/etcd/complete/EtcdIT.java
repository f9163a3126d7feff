package dev.ordeal.systems.etcd.complete;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Disk;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// etcd as three processes of this machine, where it is installed.
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final CompleteEtcd etcd = new CompleteEtcd();
    private final EventLoop loop = new EventLoop();
    private LiveCluster cluster;

    LiveCluster create(ClusterSpec spec, EventLoop loop) {
        assumeTrue(etcd.whyNotInstalled().isEmpty(), "etcd is not installed");
        return ProcessCluster.create(spec, loop);
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        cluster = create(new ClusterSpec(3, folder, etcd), loop);
        loop.runUntil(cluster.start());
    }

    @AfterAll
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private Completion invoke(NodeId node, Operation operation) throws Exception {
        try (Client client = etcd.open(cluster.placement(node), 1)) {
            // There may be no leader yet. Only a read may be asked again: the others may have
            // happened.
            long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
            while (!(client.invoke(Operation.read("ready"), WAIT) instanceof Completion.Ok)) {
                assertThat(System.nanoTime()).as(node + " answers no read").isLessThan(deadline);
            }
            return client.invoke(operation, WAIT);
        }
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
        saw(invoke(N1, Operation.read("x")), null);
        assertThat(invoke(N1, Operation.cas("x", null, "1"))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N2, Operation.read("x")), "1");
        assertThat(invoke(N2, Operation.cas("x", null, "2")))
                .isInstanceOf(Completion.Refused.class);
        assertThat(invoke(N2, Operation.cas("x", "1", "ä"))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N1, Operation.read("x")), "ä");
        assertThat(invoke(N1, Operation.write("x", ""))).isInstanceOf(Completion.Ok.class);
        saw(invoke(N2, Operation.read("x")), "");
    }

    @Test
    void queuesKeepTheOrder() throws Exception {
        done(Operation.enqueue("queue1", "b"));
        done(Operation.enqueue("queue1", "a"));
        saw(invoke(N2, Operation.dequeue("queue1")), "b");
        saw(invoke(N1, Operation.dequeue("queue1")), "a");
        saw(invoke(N2, Operation.dequeue("queue1")), null);
    }

    @Test
    void aLockHasOneHolderAndALargerTokenEachTime() throws Exception {
        long first = number(invoke(N1, Operation.acquire("lock1", "a")));
        refused(Operation.acquire("lock1", "b"));
        refused(Operation.release("lock1", "b"));
        done(Operation.release("lock1", "a"));
        refused(Operation.release("lock1", "a"));
        assertThat(number(invoke(N2, Operation.acquire("lock1", "b")))).isGreaterThan(first);
    }

    @Test
    void idsDifferAndCountersCount() throws Exception {
        assertThat(number(invoke(N1, Operation.generate("ids1"))))
                .isNotEqualTo(number(invoke(N2, Operation.generate("ids1"))));
        saw(invoke(N1, Operation.read("counter1")), null);
        done(Operation.increment("counter1", 2));
        done(Operation.increment("counter1", 3));
        saw(invoke(N2, Operation.read("counter1")), 5L);
    }

    @Test
    void moneyIsMovedWhereItIs() throws Exception {
        done(new Operation(Operation.WRITE, "bank1", Map.of("a", 3, "b", 0)));
        done(Operation.transfer("bank1", "a", "b", 2));
        refused(Operation.transfer("bank1", "a", "b", 2));
        saw(invoke(N2, Operation.read("bank1")), Map.of("a", 1L, "b", 2L));
    }

    @Test
    void aWatchDeliversAllThatWasWritten() throws Exception {
        saw(invoke(N2, Operation.watch("watch1")), null);
        done(Operation.write("watch1", "b"));
        done(Operation.write("watch1", "a"));
        saw(invoke(N2, Operation.watch("watch1")), List.of("b", "a"));
    }

    private void done(Operation operation) throws Exception {
        assertThat(invoke(N1, operation)).isInstanceOf(Completion.Ok.class);
    }

    private void refused(Operation operation) throws Exception {
        assertThat(invoke(N2, operation)).isInstanceOf(Completion.Refused.class);
    }

    private static long number(Completion completion) {
        return completion instanceof Completion.Ok(Result.Value(Long number), long version)
                ? number
                : -1;
    }

    @Test
    void aNodeThatIsKilledRefusesAndComesBack() throws Exception {
        Injection killed = new Injection.Killed(Set.of(N1));
        loop.runUntil(cluster.strike(killed));
        asExpected(killed, true);
        try (Client client = etcd.open(cluster.placement(N1), 2)) {
            assertThat(client.invoke(Operation.write("y", "1"), WAIT))
                    .isInstanceOf(Completion.Failed.class);
        }
        loop.runUntil(cluster.heal(killed));
        asExpected(killed, false);
    }

    @Test
    void aNodeThatIsPausedIsSilent() throws Exception {
        Injection paused = new Injection.Paused(Set.of(N1));
        loop.runUntil(cluster.strike(paused));
        asExpected(paused, true);
        try (Client client = etcd.open(cluster.placement(N1), 3)) {
            assertThat(client.invoke(Operation.write("y", "1"), Duration.ofMillis(200)))
                    .isInstanceOf(Completion.Unknown.class);
        }
        loop.runUntil(cluster.heal(paused));
        asExpected(paused, false);
    }

    @Test
    void linksAreCutAndHealed() {
        Set<Link> links = new TreeSet<>();
        for (NodeId other : cluster.nodes()) {
            if (!other.equals(N1)) {
                links.add(new Link(N1, other));
                links.add(new Link(other, N1));
            }
        }
        Injection cut = new Injection.Cut(links);
        loop.runUntil(cluster.strike(cut));
        asExpected(cut, true);
        loop.runUntil(cluster.heal(cut));
        asExpected(cut, false);
    }

    @Test
    void leadershipIsTransferredToEachNode() {
        for (NodeId node : List.of(N1, N2)) {
            Injection transfer = Membership.transferTo(node);
            loop.runUntil(cluster.strike(transfer));
            asExpected(transfer, true);
            assertThat(NodeStatus.newestLeader(loop.runUntil(cluster.leaders())))
                    .map(NodeStatus::node)
                    .contains(node);
            loop.runUntil(cluster.heal(transfer));
        }
    }

    /// etcd ends a removed member, and never takes its data back.
    @Test
    void aRemovedNodeReturnsWithAnEmptyDiskAndCatchesUp() throws Exception {
        assertThat(invoke(N1, Operation.write("kept", "1"))).isInstanceOf(Completion.Ok.class);
        Injection removal =
                new Injection.Reconfigured(MembershipChange.REMOVE_ONE, new TreeSet<>(Set.of(N2)));
        loop.runUntil(cluster.strike(removal));
        asExpected(removal, true);
        loop.runUntil(cluster.heal(removal));
        asExpected(removal, false);
        saw(invoke(N2, Operation.read("kept")), "1");
    }

    /// A probe takes less than a second, which a busy machine may need for one answer. So it is asked until it sees the change.
    private void asExpected(Injection injection, boolean inForce) {
        ProbeResult result = loop.runUntil(cluster.probe(injection, inForce));
        while (!result.asExpected()) {
            assertThat(Thread.currentThread().isInterrupted()).as(result.evidence()).isFalse();
            result = loop.runUntil(cluster.probe(injection, inForce));
        }
    }

    @Test
    void aFaultThatNeedsWhatEtcdHasNotIsRefusedWithTheReason() {
        assertThat(cluster.whyUnsupported(new Disk(DiskFailure.FLIP)))
                .get()
                .asString()
                .startsWith("etcd has no durable files: ");
        assertThat(Faults.parse("partition:leader,clock:jump,file,membership,membership:demote"))
                .allMatch(fault -> cluster.whyUnsupported(fault).isEmpty());
    }
}
