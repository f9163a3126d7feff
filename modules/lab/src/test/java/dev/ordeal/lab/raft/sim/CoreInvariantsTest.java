package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.Journal;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Observes two cores whose messages arrive at once. One of them has another rule, or the observer is told something else than what
/// happened.
final class CoreInvariantsTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Settings SETTINGS = Settings.defaults().withLeases(0);

    private final Breaches breaches = new Breaches();
    private long observedNanos;
    private final Invariants invariants =
            new Invariants(
                    breaches,
                    List.of(
                            new dev.ordeal.nemesis.NodeId("n1"),
                            new dev.ordeal.nemesis.NodeId("n2")),
                    SETTINGS,
                    SessionLimits.DEFAULT,
                    LogCodec::decode,
                    () -> observedNanos,
                    it -> Optional.empty());
    private final Map<NodeId, Journal> journals = new HashMap<>();
    private Map<NodeId, Raft> cores = Map.of(N1, core(N1, new Rules()), N2, core(N2, new Rules()));

    @BeforeEach
    void open() throws IOException {
        Journals observed = invariants.over(new MemoryJournals(() -> 0));
        for (NodeId node : List.of(N1, N2)) {
            journals.put(node, observed.open(new dev.ordeal.nemesis.NodeId(node.name()), 1));
        }
    }

    /// Its election time-outs are the longest.
    private static Raft core(NodeId node, Rules rules) {
        return new Raft(
                node,
                new Membership(List.of(N1, N2)),
                SETTINGS,
                rules,
                () -> -1,
                Persisted.NOTHING);
    }

    private Raft core(NodeId node) {
        return Objects.requireNonNull(cores.get(node));
    }

    private Journal journal(NodeId node) {
        return Objects.requireNonNull(journals.get(node));
    }

    private void step(NodeId node, Event event) throws IOException {
        List<Effect> effects = core(node).step(event, 0);
        observe(node, event, effects);
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Apply(var entry) -> journal(node).applied(entry, 0);
                case Effect.Send(var to, var message) -> step(to, new Event.Receive(node, message));
                default -> {}
            }
        }
    }

    private void observe(NodeId node, Event event, List<Effect> effects) {
        journal(node).stepped(core(node), event, effects);
    }

    /// The first node leads, and both know that its first entry is committed.
    private void lead() throws IOException {
        step(N2, new Event.Tick(SETTINGS.electionTicksMax() - 1));
        step(N1, new Event.Tick(SETTINGS.electionTicksMax()));
        step(N1, new Event.Tick(SETTINGS.heartbeatTicks()));
        assertThat(core(N1).role()).isEqualTo(Role.LEADER);
    }

    private void assertBroken(String rule) {
        assertThat(breaches.any()).isTrue();
        assertThat(breaches.first().join().rule()).isEqualTo(rule);
    }

    @Test
    void correctCoresBreakNoRule() throws IOException {
        lead();
        step(N1, new Event.Read(List.of(1L)));
        step(N1, new Event.TransferLeadership(2, N2));
        assertThat(core(N2).role()).isEqualTo(Role.LEADER);
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void aHeartbeatSaysWhatIsCommitted() throws IOException {
        cores =
                Map.of(
                        N1,
                        core(N1, new Rules()),
                        N2,
                        core(
                                N2,
                                new Rules() {
                                    @Override
                                    public long followerCommit(
                                            Message.AppendEntries message, Log log) {
                                        return 0;
                                    }
                                }));
        lead();
        assertBroken("followers commit what the leader has committed");
    }

    @Test
    void aLeaseEndsThoughNobodyElseLeads() throws IOException {
        lead();
        observedNanos = SETTINGS.leaseNanos() + 1;
        step(N1, new Event.Read(List.of(1L)));
        assertBroken("a lease ends in time");
    }

    @Test
    void aServerTakesOverAtOnce() throws IOException {
        lead();
        observe(N2, new Event.Receive(N1, new Message.TimeoutNow(1)), List.of());
        assertBroken("a server takes over when its leader asks");
    }

    @Test
    void aCandidateNeedsPreVotesOfItsTerm() throws IOException {
        lead();
        step(N2, new Event.Tick(SETTINGS.electionTicksMax()));
        var late = new Event.Receive(N1, new Message.PreVote(1, 0, true));
        observe(N2, late, List.of(new Effect.SaveVote(2, N2)));
        assertBroken("candidates have a quorum's pre-votes");
    }

    @Test
    void whoeverHearsALeaderGrantsNoPreVote() throws IOException {
        lead();
        var grants = new Effect.Send(N1, new Message.PreVote(1, 1, true));
        observe(N2, new Event.Tick(SETTINGS.electionTicksMin()), List.of(grants));
        assertThat(breaches.any()).isFalse();
        step(N1, new Event.Tick(SETTINGS.heartbeatTicks()));
        observe(N2, new Event.Tick(SETTINGS.electionTicksMin() - 1), List.of(grants));
        assertBroken("no pre-vote against a leader that is heard");
    }

    @Test
    void aSnapshotComesFromOneLeader() throws IOException {
        lead();
        receiveChunk(1, 0, 4);
        receiveChunk(0, 0, 0); // late, from an earlier leader
        receiveChunk(1, 4, 8);
        assertThat(breaches.any()).isFalse();
        receiveChunk(1, 4, 12);
        assertBroken("a snapshot comes from one leader");
    }

    /// The second node gets four bytes at this offset, and answers how many it has.
    private void receiveChunk(long term, long offset, long have) {
        Position last = new Position(9, 1);
        var chunk =
                new Message.InstallSnapshot(
                        term, last, Membership.NONE, offset, Bytes.of(new byte[4]), false, 0);
        var answer = new Effect.Send(N1, new Message.SnapshotReceived(1, last, offset, have, 0));
        observe(N2, new Event.Receive(N1, chunk), List.of(answer));
    }

    @Test
    void aServerWaitsBeforeItStands() throws IOException {
        lead();
        var asks = new Effect.Send(N1, new Message.RequestPreVote(1, new Position(1, 1)));
        observe(N2, new Event.Tick(SETTINGS.electionTicksMin() - 1), List.of(asks));
        assertBroken("elections begin after a time-out");
    }

    @Test
    void aPreVoteGoesToAServerThatCouldWin() throws IOException {
        lead();
        observe(N2, new Event.Tick(SETTINGS.electionTicksMin()), List.of());
        observe(
                N2,
                new Event.Receive(N1, new Message.RequestPreVote(1, Position.START)),
                List.of(new Effect.Send(N1, new Message.PreVote(1, 1, true))));
        assertBroken("pre-votes go to servers that could win");
    }

    @Test
    void aServerStandsThoughOthersAskForItsVoteInVain() throws IOException {
        lead();
        observe(N2, new Event.Tick(SETTINGS.electionTicksMax()), List.of());
        observe(
                N2,
                new Event.Receive(N1, new Message.RequestVote(1, Position.START, false)),
                List.of(new Effect.Send(N1, new Message.Vote(1, false))));
        assertThat(breaches.any()).isFalse();
        observe(N2, new Event.Tick(2), List.of());
        assertBroken("a server that hears no leader stands");
    }

    @Test
    void aServerWithoutItsLogDoesNotStand() throws IOException {
        lead();
        observe(
                N2,
                new Event.Receive(
                        N1, new Message.AppendEntries(1, new Position(5, 1), List.of(), 9, 0)),
                List.of(new Effect.Send(N1, new Message.AppendRefused(1, 5, 0, 2, 0))));
        assertThat(breaches.any()).isFalse();
        var asks = new Effect.Send(N1, new Message.RequestPreVote(1, new Position(1, 1)));
        observe(N2, new Event.Tick(SETTINGS.electionTicksMax()), List.of(asks));
        assertBroken("a server stands with all that it needs");
    }

    @Test
    void aRefusalNamesTheLeader() throws IOException {
        lead();
        observe(N2, new Event.Read(List.of(1L)), List.of(new Effect.Refused(1, N1)));
        assertThat(breaches.any()).isFalse();
        observe(N2, new Event.Read(List.of(2L)), List.of(new Effect.Refused(2, null)));
        assertBroken("a refusal names the leader");
    }
}
