package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Change;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Observes a core that neglects a duty: one with another rule or other settings, or one whose effects are partly lost.
final class DutiesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Addresses AT = new Addresses("host:1", "host:2");
    private static final Settings SETTINGS = Settings.defaults().withSnapshotEntries(10);

    private final Breaches breaches = new Breaches();
    private Raft core = core(SETTINGS, new Rules());
    private Duties duties = duties(SETTINGS);
    private Predicate<Effect> isLost = effect -> false;

    private static Raft core(Settings settings, Rules rules) {
        return core(new Membership(List.of(N1, N2, N3)), settings, rules);
    }

    private static Raft core(Membership members, Settings settings, Rules rules) {
        return new Raft(N1, members, settings, rules, new SplittableRandom(1), Persisted.NOTHING);
    }

    private Duties duties(Settings settings) {
        var node = new dev.ordeal.nemesis.NodeId("n1");
        Invariants invariants =
                new Invariants(
                        breaches,
                        List.of(node),
                        settings,
                        SessionLimits.DEFAULT,
                        LogCodec::decode,
                        () -> 0,
                        it -> Optional.empty());
        return new Duties(invariants, settings, node, core);
    }

    private List<Effect> step(Event event) {
        List<Effect> effects = core.step(event, 0);
        duties.stepped(event, effects.stream().filter(isLost.negate()).toArray(Effect[]::new));
        return effects;
    }

    private void lead() {
        step(new Event.Tick(SETTINGS.electionTicksMax()));
        step(new Event.Receive(N2, new Message.PreVote(0, 0, true)));
        answer(step(new Event.Receive(N2, new Message.Vote(1, true))));
        assertThat(core.role()).isEqualTo(Role.LEADER);
    }

    /// The second server stores everything that the leader sends.
    private void answer(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send(var to, Message.AppendEntries append)
                    && to.equals(N2)) {
                answer(
                        step(
                                new Event.Receive(
                                        N2,
                                        new Message.AppendAccepted(
                                                append.term(),
                                                append.lastIndex(),
                                                append.round()))));
            }
        }
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            answer(step(new Event.Tick(1)));
        }
    }

    private void propose(int commands) {
        for (int i = 0; i < commands; i++) {
            answer(step(new Event.Propose(List.of(new Event.Proposal(i, Bytes.of((byte) 1))))));
        }
    }

    private void assertBroken(String rule) {
        assertThat(breaches.first().getNow(null)).isNotNull();
        assertThat(breaches.first().join().rule()).isEqualTo(rule);
    }

    @Test
    void aCorrectCoreDoesEverythingInTime() {
        lead();
        propose(35);
        answer(step(new Event.Read(List.of(100L))));
        step(new Event.TransferLeadership(101, N3));
        tick(100);
        step(new Event.Read(List.of(102L)));
        step(new Event.Receive(N3, new Message.RequestVote(5, core.log().last(), false)));
        assertThat(breaches.any()).isFalse();
        assertThat(core.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void aMemberThatRefusesEverythingGetsEarlierEntries() {
        core =
                core(
                        SETTINGS,
                        new Rules() {
                            @Override
                            public long nextToTry(Message.AppendRefused refusal, Log log) {
                                return log.lastIndex() + 1;
                            }
                        });
        duties = duties(SETTINGS);
        lead();
        propose(3);
        for (int i = 0; i < 45 * SETTINGS.heartbeatTicks(); i++) {
            for (Effect effect : step(new Event.Tick(1))) {
                if (effect instanceof Effect.Send(var to, Message.AppendEntries append)) {
                    answer(List.of(effect));
                    if (to.equals(N3)) {
                        long previous = append.previous().index();
                        step(
                                new Event.Receive(
                                        N3,
                                        new Message.AppendRefused(
                                                append.term(), previous, 0, 1, append.round())));
                    }
                }
            }
        }
        assertBroken("a leader sends what a member lacks");
    }

    @Test
    void aMemberThatAcceptsHeartbeatsGetsTheRestOfTheLog() {
        lead();
        isLost =
                effect ->
                        effect instanceof Effect.Send(var to, Message.AppendEntries append)
                                && to.equals(N3)
                                && !append.entries().isEmpty();
        for (int i = 0; i < 45 * SETTINGS.heartbeatTicks(); i++) {
            tick(1);
            duties.stepped(new Event.Receive(N3, new Message.AppendAccepted(1, 0, 0)));
        }
        assertBroken("a leader sends what a member lacks");
    }

    @Test
    void oneLossIsRepairedOnce() {
        lead();
        for (long round : List.of(3, 4, 5)) {
            refuse(round);
        }
        assertThat(breaches.any()).isFalse();
        refuse(5);
        assertBroken("a leader repeats entries once for each loss");
    }

    /// The leader sends entries again in the next read round.
    private void refuse(long round) {
        var again =
                new Message.AppendEntries(
                        1, Position.START, List.of(core.log().entry(1)), 0, round + 1);
        duties.stepped(
                new Event.Receive(N3, new Message.AppendRefused(1, 1, 0, 1, round)),
                new Effect.Send(N3, again));
    }

    @Test
    void aMessageEndsWhenItIsFull() {
        duties = duties(SETTINGS.withMessageBytes(1));
        lead();
        step(new Event.Propose(List.of(new Event.Proposal(1, Bytes.EMPTY))));
        assertThat(breaches.any()).isFalse();
        step(
                new Event.Propose(
                        List.of(
                                new Event.Proposal(2, Bytes.EMPTY),
                                new Event.Proposal(3, Bytes.EMPTY))));
        assertBroken("messages keep to their size");
    }

    @Test
    void theUncommittedPartOfTheLogHasALimit() {
        duties = duties(SETTINGS.withUncommittedBytes(1));
        lead();
        step(new Event.Propose(List.of(new Event.Proposal(1, Bytes.EMPTY))));
        assertThat(breaches.any()).isFalse();
        step(new Event.Propose(List.of(new Event.Proposal(2, Bytes.EMPTY))));
        assertBroken("a leader limits what is not committed");
    }

    /// Its disk may be empty, and it must first hear how much it needs.
    @Test
    void aLearnerWaitsUntilTheLeaderKnowsWhatIsCommitted() {
        NodeId learner = new NodeId("n4");
        core =
                core(
                        new Membership(
                                List.of(N1, N2, N3),
                                List.of(learner),
                                new TreeMap<>(Map.of(N1, AT, N2, AT, N3, AT, learner, AT))),
                        SETTINGS,
                        new Rules() {
                            @Override
                            public boolean mayCommit(long entryTerm, long term) {
                                return false;
                            }
                        });
        duties = duties(SETTINGS);
        step(new Event.Tick(SETTINGS.electionTicksMax()));
        step(new Event.Receive(N2, new Message.PreVote(0, 0, true)));
        step(new Event.Receive(N2, new Message.Vote(1, true)));
        for (int i = 0; i < 45 * SETTINGS.heartbeatTicks(); i++) {
            for (Effect effect : step(new Event.Tick(1))) {
                if (effect instanceof Effect.Send(var to, Message.AppendEntries append)) {
                    long previous = append.previous().index();
                    step(
                            new Event.Receive(
                                    to,
                                    to.equals(learner)
                                            ? new Message.AppendRefused(
                                                    1, previous, 0, 1, append.round())
                                            : new Message.AppendAccepted(
                                                    1, append.lastIndex(), append.round())));
                }
            }
        }
        assertThat(core.role()).isEqualTo(Role.LEADER);
        assertThat(core.commitIndex()).isZero();
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void aLeaderThatNobodyAnswersStepsDown() {
        core =
                core(
                        SETTINGS,
                        new Rules() {
                            @Override
                            public boolean hearsQuorum(long ticksSinceQuorum, Settings settings) {
                                return true;
                            }
                        });
        duties = duties(SETTINGS);
        lead();
        for (int i = 0; i <= SETTINGS.electionTicksMax() + 1; i++) {
            step(new Event.Tick(1));
        }
        assertBroken("a leader without a quorum steps down");
    }

    @Test
    void aLeaderSendsHeartbeatsToAllMembers() {
        lead();
        isLost = effect -> effect instanceof Effect.Send(var to, var message) && to.equals(N3);
        tick(10);
        assertBroken("a leader reaches all members");
    }

    @Test
    void requestsEndWithTheLeadership() {
        lead();
        isLost = effect -> effect instanceof Effect.Refused;
        step(new Event.Read(List.of(7L)));
        step(new Event.Receive(N3, new Message.RequestVote(5, core.log().last(), false)));
        assertBroken("a leadership ends with responses");
    }

    @Test
    void aSnapshotIsSentToItsEnd() {
        lead();
        sendSnapshot(5);
        sendSnapshot(5);
        duties.stepped(new Event.Receive(N3, new Message.AppendAccepted(1, 5, 0)));
        sendSnapshot(8);
        assertThat(breaches.any()).isFalse();
        sendSnapshot(9);
        assertBroken("a snapshot is sent to its end");
    }

    @Test
    void aSnapshotBeginsAgainAfterARestart() {
        lead();
        Position last = new Position(5, 1);
        var chunk = new Message.InstallSnapshot(1, last, core.members(), 9, Bytes.EMPTY, false, 0);
        for (long have : List.of(9, 0)) {
            assertThat(breaches.any()).isFalse();
            duties.stepped(
                    new Event.Receive(N3, new Message.SnapshotReceived(1, last, 9, have, 0)),
                    new Effect.Send(N3, chunk));
        }
        assertBroken("a snapshot goes on where the receiver is");
    }

    private void sendSnapshot(long index) {
        var chunk =
                new Message.InstallSnapshot(
                        1, new Position(index, 1), core.members(), 0, Bytes.EMPTY, false, 0);
        duties.stepped(new Event.Tick(1), new Effect.Send(N3, chunk));
    }

    @Test
    void commandsWaitForTheNextLeader() {
        lead();
        step(new Event.TransferLeadership(7, N3));
        propose(1);
        assertThat(breaches.any()).isFalse();
        duties.stepped(new Event.Tick(1), new Effect.Accepted(8, 2, 1));
        assertBroken("a leader that hands over accepts no commands");
    }

    @Test
    void aTransferBeginsWhenTheNextLeaderHasTheLog() {
        lead();
        step(new Event.TransferLeadership(7, N3));
        isLost = effect -> effect instanceof Effect.Send(var to, Message.TimeoutNow now);
        step(new Event.Receive(N3, new Message.AppendAccepted(1, core.log().lastIndex(), 0)));
        assertBroken("a leader hands over when it can");
    }

    @Test
    void aTransferEnds() {
        lead();
        isLost = effect -> effect instanceof Effect.TransferEnded;
        step(new Event.TransferLeadership(7, N3));
        tick(SETTINGS.electionTicksMax() + 2);
        assertBroken("a transfer of the leadership ends");
    }

    @Test
    void changesDoNotWaitForNothing() {
        lead();
        duties.stepped(new Event.ChangeMembership(7, new Change.Remove(N3)));
        tick(1);
        assertBroken("a leader begins changes when it can");
    }

    @Test
    void aConfirmedTransferHasHappened() {
        lead();
        step(new Event.TransferLeadership(7, N3));
        duties.stepped(new Event.Tick(1), new Effect.TransferEnded(7, true));
        assertBroken("what is confirmed to an operator is done");
    }

    @Test
    void aConfirmedRemovalHasHappened() {
        lead();
        step(new Event.ChangeMembership(7, new Change.Remove(N3)));
        assertThat(breaches.any()).isFalse();
        step(new Event.ChangeMembership(8, new Change.Remove(N2)));
        duties.stepped(new Event.Tick(1), new Effect.MembershipChanged(8, core.members()));
        assertBroken("what is confirmed to an operator is done");
    }

    @Test
    void whatIsDoneIsConfirmed() {
        lead();
        answer(step(new Event.ChangeMembership(7, new Change.Remove(N3))));
        duties.stepped(new Event.ChangeMembership(8, new Change.Remove(N3)));
        duties.stepped(new Event.Tick(1), new Effect.MembershipUnknown(8));
        assertBroken("what is done is confirmed to an operator");
    }

    @Test
    void commandsAreAcceptedUpToTheLimit() {
        core = core(SETTINGS.withUncommittedBytes(1), new Rules());
        duties = duties(SETTINGS);
        lead();
        step(new Event.Propose(List.of(new Event.Proposal(1, Bytes.EMPTY))));
        step(new Event.Propose(List.of(new Event.Proposal(2, Bytes.EMPTY))));
        assertBroken("a leader accepts commands");
    }

    @Test
    void aSnapshotIsTakenWhenItIsDue() {
        lead();
        isLost = effect -> effect instanceof Effect.TakeSnapshot;
        propose(10);
        assertBroken("snapshots are taken when they are due");
    }

    @Test
    void noSnapshotIsTakenBefore() {
        core = core(SETTINGS.withSnapshotEntries(5), new Rules());
        duties = duties(SETTINGS);
        lead();
        propose(5);
        assertBroken("snapshots are taken when they are due");
    }

    @Test
    void aLeaderHandsOverOnlyWhenItIsAsked() {
        lead();
        duties.stepped(new Event.Tick(1), new Effect.Send(N3, new Message.TimeoutNow(1)));
        assertBroken("a leader hands over when it is asked");
    }

    @Test
    void aLeaderThatIsAskedToHandOverDoesNotRefuse() {
        lead();
        duties.stepped(new Event.TransferLeadership(7, N3), new Effect.Refused(7, N1));
        assertBroken("a leader hands over when it is asked");
    }

    @Test
    void aLeaderRefusesNoReads() {
        lead();
        duties.stepped(new Event.Read(List.of(7L)), new Effect.Refused(7, N1));
        assertBroken("a leader accepts reads");
    }
}
