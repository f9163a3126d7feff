package dev.ordeal.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Message.RequestVote;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// The list of effects that a step returns never changes.
class StepTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private final Raft raft =
            new Raft(
                    N1,
                    new Membership(List.of(N1, N2)),
                    Settings.defaults(),
                    new Rules(),
                    new SplittableRandom(1),
                    Persisted.NOTHING);

    private List<Effect> vote(long term) {
        return raft.step(new Receive(N2, new RequestVote(term, Position.START, false)), 0);
    }

    @Test
    void theNextStepLeavesTheEffectsOfThisOneAsTheyAre() {
        var effects = vote(1);
        var copy = List.copyOf(effects);
        assertThat(vote(2)).isNotEqualTo(copy);
        assertThat(effects).isNotEmpty().isEqualTo(copy);
    }

    @Test
    void nobodyCanChangeThem() {
        var effects = vote(1);
        assertThatThrownBy(effects::clear).isInstanceOf(UnsupportedOperationException.class);
    }
}
