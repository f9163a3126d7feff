package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Administers four nodes that add a learner and promote it, but cannot demote a voter.
final class AdministratorTest implements Administrator.Administered {
    private static final long SECOND = 1_000_000_000L;
    private static final List<NodeId> NODES = NodeId.first(4);
    private static final NodeId N2 = NODES.get(1);
    private static final NodeId N4 = NODES.get(3);

    private final VirtualTime time = new VirtualTime();
    private final Administrator administrator =
            new Administrator(
                    time, new SplittableRandom(1), this, new Administrator.Timeouts(SECOND, 0));
    private final SortedSet<NodeId> voters = new TreeSet<>(NODES);
    private final SortedSet<NodeId> learners = new TreeSet<>();
    private NodeId leader = NODES.getFirst();

    @Override
    public CompletableFuture<List<NodeStatus>> leaders() {
        return completedFuture(
                List.of(
                        NodeStatus.of(leader, true, 1, 0)
                                .withMembers(new TreeSet<>(voters), new TreeSet<>(learners))));
    }

    @Override
    public void ask(NodeId node, Change change, Consumer<Boolean> onAnswer) {
        switch (change) {
            case Change.Add add ->
                    (learners.remove(add.node()) ? voters : learners).add(add.node());
            case Change.Remove(NodeId removed) -> {
                voters.remove(removed);
                learners.remove(removed);
            }
            case Change.Transfer(NodeId to) -> leader = to;
        }
        onAnswer.accept(true);
    }

    @Override
    public boolean demotesByRejoining() {
        return true;
    }

    @Override
    public void addLearner(NodeId node, Change.Add addition, Consumer<Boolean> onAnswer) {
        onAnswer.accept(learners.add(addition.node()));
    }

    @Override
    public Address address(NodeId node) {
        return new Address(node.name(), 1);
    }

    @Override
    public NodeRoles roles() {
        return NodeRoles.EQUAL;
    }

    @Override
    public Collection<NodeId> expected() {
        return NODES;
    }

    @Override
    public boolean mayRemove() {
        return true;
    }

    private Injection.Reconfigured strike(MembershipChange change, NodeId node) {
        var injection = new Injection.Reconfigured(change, new TreeSet<>(List.of(node)));
        awaitAndRest(administrator.strike(injection));
        return injection;
    }

    private void heal(Injection.Reconfigured injection) {
        awaitAndRest(administrator.heal(injection));
    }

    private void awaitAndRest(CompletableFuture<Void> work) {
        CompletableFuture<Boolean> rested = new CompletableFuture<>();
        var _ = work.thenRun(() -> time.after(2 * SECOND, () -> rested.complete(true)));
        var _ = time.runUntil(rested);
    }

    @Test
    void aLearnerLastsThroughOtherChanges() {
        administrator.joinsDuringFaults = true;
        Injection.Reconfigured demotion = strike(MembershipChange.DEMOTE, N4);
        heal(strike(MembershipChange.TRANSFER, N2));
        heal(strike(MembershipChange.REMOVE_ONE, NODES.getFirst()));

        assertThat(leader).isEqualTo(N2);
        assertThat(voters).containsExactlyElementsOf(NodeId.first(3));
        assertThat(learners).containsExactly(N4);

        heal(demotion);
        assertThat(voters).containsExactlyElementsOf(NODES);
    }

    @Test
    void aLearnerOfTheSystemIsNeverPromoted() {
        voters.remove(N4);
        learners.add(N4);

        heal(strike(MembershipChange.TRANSFER, N2));
        heal(strike(MembershipChange.REMOVE_ONE, NODES.getFirst()));

        assertThat(voters).containsExactlyElementsOf(NodeId.first(3));
        assertThat(learners).containsExactly(N4);
    }
}
