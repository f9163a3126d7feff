package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The members of a live cluster, as its [Administrator] sees and changes them. Called on the scheduler's thread.
final class LiveMembers implements Administrator.Administered {
    /// A new server must catch up first. A node that is no longer leader may never answer.
    private static final Duration CHANGE_WAIT = Duration.ofSeconds(5);

    private static final Duration LIST_WAIT = Duration.ofMillis(300);

    private final Cluster cluster;
    private final StepRun.Tools tools;
    private final NodeHost host;
    private final DefinedFaults defined;
    private final BooleanSupplier mayHaveDamagedFiles;

    /// The nodes whose removal or demotion was requested since they were last known to vote.
    private final SortedSet<NodeId> askedToLeave = new TreeSet<>();

    /// The node whose removal was requested, and which can only return with an empty disk. There is at most one, because a joining
    /// node may check the members against those on its command line.
    private @Nullable NodeId awaitingWipe;

    private CompletableFuture<Void> rejoining = completedFuture(null);

    LiveMembers(
            Cluster cluster,
            StepRun.Tools tools,
            DefinedFaults defined,
            BooleanSupplier mayHaveDamagedFiles) {
        this.cluster = cluster;
        this.tools = tools;
        this.host = tools.host();
        this.defined = defined;
        this.mayHaveDamagedFiles = mayHaveDamagedFiles;
    }

    private Membership system() {
        return (Membership) tools.spec().system();
    }

    @Override
    public CompletableFuture<List<NodeStatus>> leaders() {
        return cluster.leaders()
                .thenCompose(leaders -> tools.workers().ask(() -> addMembersTo(leaders)));
    }

    /// Asks each leader for its members, and leaves out those leaders that do not answer. Blocks.
    private List<NodeStatus> addMembersTo(List<NodeStatus> leaders) {
        List<NodeStatus> answered = new ArrayList<>();
        for (NodeStatus leader : leaders) {
            try {
                answered.add(system().addMembersTo(leader, host.outside(leader.node()), LIST_WAIT));
            } catch (IOException e) {
                // A fault has hit it since it gave its status.
            }
        }
        return answered;
    }

    @Override
    public void ask(NodeId node, Change change, Consumer<Boolean> onAnswer) {
        if (change instanceof Change.Remove(NodeId removed)) {
            boolean isAnotherOut = awaitingWipe != null && !awaitingWipe.equals(removed);
            if (isAnotherOut || !noteLeaving(removed)) {
                onAnswer.accept(false);
                return;
            }
            if (!system().rejoinsWithData()) {
                awaitingWipe = removed;
            }
            tools.watch().of(removed).excuse(Excuse.MEMBER_REMOVED);
        }
        passAnswer(
                tools.workers().ask(() -> system().change(host.outside(node), change, CHANGE_WAIT)),
                onAnswer);
    }

    @Override
    public void demote(NodeId node, NodeId voter, Consumer<Boolean> onAnswer) {
        passAnswer(
                noteLeaving(voter)
                        ? tools.workers()
                                .ask(() -> system().demote(host.outside(node), voter, CHANGE_WAIT))
                        : completedFuture(false),
                onAnswer);
    }

    private static void passAnswer(CompletableFuture<Boolean> request, Consumer<Boolean> onAnswer) {
        var _ = request.whenComplete((made, failure) -> onAnswer.accept(Boolean.TRUE.equals(made)));
    }

    /// Notes that a node is about to lose its vote. Returns false if it must not, because overlapping strikes could then leave no
    /// voter, and not every system refuses that.
    private boolean noteLeaving(NodeId node) {
        boolean isVoterLeft =
                tools.spec().ids().stream()
                        .anyMatch(other -> !other.equals(node) && !askedToLeave.contains(other));
        if (isVoterLeft) {
            askedToLeave.add(node);
        }
        return isVoterLeft;
    }

    /// Notes that no change is in force any more, and that the administrator has added the nodes again.
    void noteRestored() {
        askedToLeave.removeIf(this::mayAdd);
    }

    /// Lists those of these nodes that have exited after their removal, and only need a restart to be added again.
    List<NodeId> listExited(Collection<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> askedToLeave.contains(node) && mayAdd(node))
                .filter(tools.lives()::isGone)
                .toList();
    }

    /// If one of these nodes cannot return with its data, has it wiped and joined as soon as no fault is in force.
    void queueRejoin(Collection<NodeId> nodes) {
        NodeId node = awaitingWipe;
        if (node != null && nodes.contains(node) && rejoining.isDone()) {
            rejoining =
                    defined.rejoinEmpty(
                            node,
                            () -> {
                                awaitingWipe = null;
                                askedToLeave.remove(node);
                            });
        }
    }

    /// Completes when the node of the latest [#queueRejoin] is a member again.
    CompletableFuture<Void> awaitRejoin() {
        return rejoining;
    }

    @Override
    public Address address(NodeId node) {
        return MemberSteps.findAddressForPeers(host, node);
    }

    @Override
    public Collection<NodeId> expected() {
        // Its caller decides whether a node that joined later becomes a member.
        Set<NodeId> lost = cluster.lost();
        return tools.spec().ids().stream()
                .filter(node -> !lost.contains(node) && !defined.targets().contains(node))
                .filter(this::mayAdd)
                .toList();
    }

    @Override
    public boolean mayRemove() {
        return !mayHaveDamagedFiles.getAsBoolean()
                && defined.targets().isEmpty()
                && cluster.lost().isEmpty();
    }

    @Override
    public boolean mayAdd(NodeId node) {
        return !node.equals(awaitingWipe);
    }
}
