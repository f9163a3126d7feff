package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Addresses;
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
import org.junit.jupiter.api.Test;

/// Observes a leader that becomes the only voter, and then makes all changes that wait in one step.
final class LeadingTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Settings SETTINGS = Settings.defaults();

    private final Breaches breaches = new Breaches();
    private final Raft core =
            new Raft(
                    N1,
                    new Membership(List.of(N1, N2, N3)),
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
    private final Leading leading = new Leading(server, followers);

    private void step(Event event) {
        Effect[] effects = core.step(event, 0).toArray(Effect[]::new);
        server.begins(event, effects);
        followers.stepped(event, effects);
        leading.stepped(event, effects);
        server.stepped();
    }

    private void confirms(NodeId follower) {
        step(
                new Event.Receive(
                        follower,
                        new Message.AppendAccepted(1, core.log().lastIndex(), followers.asked())));
    }

    @Test
    void aServerThatIsAddedAndRemovedInOneStepGetsMessagesForAnotherTimeOut() {
        step(new Event.Tick(SETTINGS.electionTicksMax()));
        step(new Event.Receive(N3, new Message.PreVote(0, 0, true)));
        step(new Event.Receive(N3, new Message.Vote(1, true)));
        confirms(N3);
        step(new Event.ChangeMembership(1, new Change.Remove(N2)));
        for (int tick = 0; tick < SETTINGS.electionTicksMax() - 2; tick++) {
            confirms(N3);
            step(new Event.Tick(1));
        }
        NodeId learner = new NodeId("n4");
        step(new Event.ChangeMembership(2, new Change.Add(learner, Addresses.UNKNOWN)));
        step(new Event.ChangeMembership(3, new Change.Remove(N3)));
        step(new Event.ChangeMembership(4, new Change.Add(N2, Addresses.UNKNOWN)));
        step(new Event.ChangeMembership(5, new Change.Remove(N2)));

        confirms(N3);
        assertThat(server.changes).hasSize(3);
        for (int tick = 0; tick < 2 * SETTINGS.electionTicksMax(); tick++) {
            step(new Event.Tick(1));
        }

        assertThat(core.role()).isEqualTo(Role.LEADER);
        assertThat(breaches.any()).isFalse();
    }
}
