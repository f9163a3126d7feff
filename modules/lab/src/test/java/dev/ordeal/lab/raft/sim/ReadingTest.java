package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Change;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Observes a leader whose only follower is gone, and is then removed: a read waits, and nobody will answer any more.
final class ReadingTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Settings SETTINGS = Settings.defaults();

    private final Breaches breaches = new Breaches();
    private final Raft core =
            new Raft(
                    N1,
                    new Membership(List.of(N1, N2)),
                    SETTINGS,
                    new Rules(),
                    new SplittableRandom(1),
                    Persisted.NOTHING);
    private final dev.ordeal.nemesis.NodeId node = new dev.ordeal.nemesis.NodeId("n1");
    private final Server server =
            new Server(
                    new Invariants(
                            breaches,
                            List.of(node),
                            SETTINGS,
                            SessionLimits.DEFAULT,
                            LogCodec::decode,
                            () -> 0,
                            it -> Optional.empty()),
                    SETTINGS,
                    node,
                    core,
                    Persisted.NOTHING);
    private final Followers followers = new Followers(server);
    private final Reading reading = new Reading(server, followers, () -> 0);
    private Predicate<Effect> isLost = effect -> false;

    private void step(Event event) {
        Effect[] effects =
                core.step(event, 0).stream().filter(isLost.negate()).toArray(Effect[]::new);
        server.begins(event, effects);
        followers.stepped(event, effects);
        reading.stepped(event, effects);
        server.stepped();
    }

    @BeforeEach
    void leadWithAReadThatWaits() {
        step(new Event.Tick(SETTINGS.electionTicksMax()));
        step(new Event.Receive(N2, new Message.PreVote(0, 0, true)));
        step(new Event.Receive(N2, new Message.Vote(1, true)));
        step(new Event.Receive(N2, new Message.AppendAccepted(1, 1, 0)));
        assertThat(core.role()).isEqualTo(Role.LEADER);
        step(new Event.Read(List.of(7L)));
    }

    private void removeTheFollower() {
        step(new Event.ChangeMembership(8, new Change.Remove(N2)));
        step(new Event.Tick(1));
    }

    @Test
    void theReadIsServed() {
        removeTheFollower();
        assertThat(breaches.any()).isFalse();
    }

    @Test
    void aReadThatWaitsForNobodyBreaksARule() {
        isLost = effect -> effect instanceof Effect.ReadReady;
        step(new Event.Tick(1));
        assertThat(breaches.any()).isFalse();
        removeTheFollower();
        assertThat(breaches.first().join().rule())
                .isEqualTo("reads are served when a majority has answered");
    }
}
