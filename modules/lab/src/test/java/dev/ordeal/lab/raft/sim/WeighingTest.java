package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.member.Limits;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Counts what nodes hold that keep something for ever, and what a correct one does.
final class WeighingTest {
    private static final dev.ordeal.nemesis.NodeId NODE = new dev.ordeal.nemesis.NodeId("n1");
    private static final Settings SETTINGS = Settings.defaults().withLeases(0);
    private static final SessionLimits LIMITS = new SessionLimits(Duration.ZERO, 2);

    private final Breaches breaches = new Breaches();
    private final Invariants invariants =
            new Invariants(
                    breaches,
                    List.of(NODE),
                    SETTINGS,
                    LIMITS,
                    LogCodec::decode,
                    () -> 0,
                    it -> Optional.empty());

    /// A cluster of one, which leads.
    private static Raft core() {
        var self = new dev.ordeal.node.raft.NodeId("n1");
        Raft core =
                new Raft(
                        self,
                        new Membership(List.of(self)),
                        SETTINGS,
                        new Rules(),
                        new SplittableRandom(1),
                        Persisted.NOTHING);
        core.step(new Event.Tick(SETTINGS.electionTicksMax()), 0);
        assertThat(core.role()).isEqualTo(Role.LEADER);
        return core;
    }

    private void weigh(Object holder, long logged, MachineState state) {
        new Weighing(invariants, NODE, LIMITS, () -> 0, () -> logged).weigh(holder, state, 0);
    }

    private static MachineState sessions(int count) {
        return new MachineState(
                Map.of(),
                LongStream.rangeClosed(1, count)
                        .mapToObj(
                                i -> new MachineState.Session("s" + i, 1, i, new Result.Done(), 0))
                        .toList(),
                false,
                0);
    }

    private void assertHolds(String what) {
        assertThat(breaches.any()).isTrue();
        assertThat(breaches.first().join().sentence()).isEqualTo("n1 holds: " + what);
    }

    /// No answer of another server tells it that its heartbeats are over.
    @Test
    void aLeaderThatIsAMajorityAloneForgetsItsHeartbeats() {
        Raft core = core();
        for (int i = 0; i < 100; i++) {
            core.step(new Event.Tick(SETTINGS.heartbeatTicks()), 0);
        }
        weigh(core, 1, MachineState.EMPTY);
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void aListMayBeAsLongAsTheLog() {
        Raft core = core();
        List<Event.Proposal> commands =
                LongStream.range(0, 100).mapToObj(i -> new Event.Proposal(i, Bytes.EMPTY)).toList();
        core.step(new Event.Propose(commands), 0);
        weigh(core, 101, MachineState.EMPTY);
        assertThat(breaches.any()).isFalse();
        weigh(core, 0, MachineState.EMPTY);
        assertHolds("Log.entries has 101 elements, for 0 parts of its state");
    }

    @Test
    void aNodeRemembersNoMoreSessionsThanItMay() {
        weigh(NODE, 0, sessions(2));
        assertThat(breaches.any()).isFalse();
        weigh(NODE, 0, sessions(3));
        assertHolds("3 sessions, and it may remember 2");
    }

    @Test
    void anAnsweredRequestDoesNotCountAnyMore() {
        answeredRequest().counts(0, 0);
        assertThat(breaches.any()).isFalse();
        answeredRequest().counts(1, 0);
        assertThat(breaches.any()).isTrue();
    }

    @Test
    void neitherDoItsBytes() {
        answeredRequest().counts(0, 2);
        assertThat(breaches.any()).isTrue();
    }

    private OpenRequests answeredRequest() {
        OpenRequests open = new OpenRequests(invariants, NODE, Limits.DEFAULT);
        Consumer<Response> response = open.arrives(new Request.Read("x"), answer -> {});
        open.counts(1, 2);
        response.accept(new Response.Done(null, null, 1));
        return open;
    }
}
