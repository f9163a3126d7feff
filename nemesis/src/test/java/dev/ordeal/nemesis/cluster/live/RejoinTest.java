package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Follows n3 from its removal until it votes again, with an empty disk.
final class RejoinTest implements Rejoin.Machine {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final List<NodeId> REST = List.of(N1, N2);
    private static final NodeStatus WITHOUT_N3 = list(N1, 1, REST, List.of());

    private final VirtualTime time = new VirtualTime();
    private final Rejoin rejoin = new Rejoin(N3, this, time);
    private final List<String> done = new ArrayList<>();
    private boolean hasExited;

    @Override
    public CompletableFuture<Void> wipe(NodeId node) {
        done.add("wipe");
        return completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> start(NodeId node, NodeId leader) {
        done.add("start");
        hasExited = false;
        return completedFuture(null);
    }

    @Override
    public boolean hasExited(NodeId node) {
        return hasExited;
    }

    private static NodeStatus list(
            NodeId leader, long term, List<NodeId> voters, List<NodeId> learners) {
        return NodeStatus.of(leader, true, term, 0)
                .withMembers(new TreeSet<>(voters), new TreeSet<>(learners));
    }

    /// Shows a list of members a second later.
    private void see(NodeStatus leader) {
        CompletableFuture<Boolean> later = new CompletableFuture<>();
        var _ = time.after(1_000_000_000L, () -> later.complete(true));
        var _ = time.runUntil(later);
        rejoin.advance(leader, time.nanos(), /* mayWipe= */ true);
    }

    private void commitRemoval() {
        see(WITHOUT_N3);
        rejoin.noteWrite(N1, time.nanos());
        see(WITHOUT_N3);
    }

    @Test
    void theNodeIsWipedAddedAndStartedAfterAWriteWithoutIt() {
        commitRemoval();
        assertThat(done).containsExactly("wipe");
        assertThat(rejoin.keepsNodeDown()).isTrue();
        assertThat(rejoin.allowsAddition()).isTrue();

        see(list(N1, 1, REST, List.of(N3)));
        assertThat(rejoin.allowsAddition()).as("promoting a node that is down").isFalse();
        see(list(N1, 1, REST, List.of(N3)));
        assertThat(done).containsExactly("wipe", "start");
        assertThat(rejoin.isDone()).isFalse();

        see(list(N2, 2, List.of(N1, N2, N3), List.of()));
        assertThat(rejoin.isDone()).isTrue();
    }

    @Test
    void aRemovalThatMayNotBeCommittedWipesNothing() {
        long beforeListNanos = time.nanos();
        see(WITHOUT_N3);
        rejoin.noteWrite(N1, beforeListNanos);
        rejoin.noteWrite(N2, time.nanos());
        see(WITHOUT_N3);

        // This write may have gone to the next leader.
        rejoin.noteWrite(N1, time.nanos());
        see(list(N2, 2, REST, List.of()));
        see(list(N2, 2, REST, List.of()));

        assertThat(done).isEmpty();
        assertThat(rejoin.allowsAddition()).isFalse();
    }

    @Test
    void aNodeThatIsListedAgainNeedsAnotherProof() {
        see(WITHOUT_N3);
        rejoin.noteWrite(N1, time.nanos());
        see(list(N1, 1, REST, List.of(N3)));
        see(WITHOUT_N3);
        see(WITHOUT_N3);

        assertThat(done).isEmpty();
    }

    @Test
    void aNodeThatOnlyJoinsWhileItRunsIsStartedAfterAWhile() {
        commitRemoval();
        for (long second = 0; second < MemberSteps.ADD_BEFORE_START.toSeconds(); second++) {
            see(WITHOUT_N3);
        }

        assertThat(done).containsExactly("wipe", "start");
    }

    @Test
    void aNodeThatExitsWhileJoiningLeavesAgainBeforeItsNextWipe() {
        commitRemoval();
        rejoin.noteAdded();
        see(WITHOUT_N3);
        hasExited = true;
        see(list(N1, 1, REST, List.of(N3)));
        see(WITHOUT_N3);
        see(WITHOUT_N3);
        assertThat(done).containsExactly("wipe", "start");

        commitRemoval();
        assertThat(done).containsExactly("wipe", "start", "wipe");
    }
}
