package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.supervision.StatusReader;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The members of a live cluster, as its [Administrator] sees and changes them. Called on the scheduler's thread.
final class LiveMembers implements Administrator.Administered {
    /// A new server must catch up first. A node that is no longer leader may never answer.
    private static final Duration CHANGE_WAIT = Duration.ofSeconds(5);

    private static final Duration LIST_WAIT = Duration.ofMillis(300);

    private final Cluster cluster;
    private final StepRun.Tools tools;
    private final NodeHost host;
    private final DefinedFaults defined;
    private final Rejoins rejoins;
    private final BooleanSupplier mayHaveDamagedFiles;

    /// The nodes whose removal or demotion was requested since they were last known to vote.
    private final Set<NodeId> askedToLeave = new TreeSet<>();

    /// Completes when the nodes that have exited after their removal run again.
    private CompletableFuture<Void> restarted = completedFuture(null);

    LiveMembers(
            Cluster cluster,
            StepRun.Tools tools,
            DefinedFaults defined,
            Rejoins rejoins,
            BooleanSupplier mayHaveDamagedFiles) {
        this.cluster = cluster;
        this.tools = tools;
        this.host = tools.host();
        this.defined = defined;
        this.rejoins = rejoins;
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
            if (!rejoins.allowsRemoval(removed) || !noteLeaving(removed)) {
                onAnswer.accept(false);
                return;
            }
            if (!system().rejoinsWithData()) {
                rejoins.noteRemovalRequested(removed);
            }
            tools.watch().of(removed).excuse(Excuse.MEMBER_REMOVED);
        }
        passAnswer(
                tools.workers().ask(() -> system().change(host.outside(node), change, CHANGE_WAIT)),
                change instanceof Change.Add addition
                        ? onAnswer.andThen(made -> noteAddition(addition, made))
                        : onAnswer);
    }

    private void noteAddition(Change.Add addition, boolean isMade) {
        if (isMade) {
            rejoins.noteAdded(addition.node());
        }
    }

    @Override
    public boolean demotesByRejoining() {
        return system().whyNoDemotion().isPresent();
    }

    @Override
    public void addLearner(NodeId node, Change.Add addition, Consumer<Boolean> onAnswer) {
        restartIfExited(addition.node());
        passAnswer(
                tools.workers()
                        .ask(() -> system().addLearner(host.outside(node), addition, CHANGE_WAIT)),
                onAnswer.andThen(made -> noteAddition(addition, made)));
    }

    /// A node that counts as killed is started by the next change.
    private void restartIfExited(NodeId node) {
        if (restarted.isDone() && !listExited(List.of(node)).isEmpty()) {
            restarted =
                    tools.workers()
                            .change(() -> tools.lives().kill(node))
                            .thenCompose(dead -> tools.applyHeld().get());
            RunThreads.supervise(cluster.scheduler(), restarted);
        }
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
                roles().selectVoters(tools.spec().ids()).stream()
                        .anyMatch(other -> !other.equals(node) && !askedToLeave.contains(other));
        if (isVoterLeft) {
            askedToLeave.add(node);
        }
        return isVoterLeft;
    }

    /// Notes that no change is in force any more, and that the administrator has added the nodes again.
    void noteRestored() {
        askedToLeave.removeIf(node -> !rejoins.isOut(node));
    }

    /// Lists those of these nodes that have exited after their removal, and only need a restart to be added again.
    List<NodeId> listExited(Collection<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> askedToLeave.contains(node) && !rejoins.isOut(node))
                .filter(tools.lives()::isGone)
                .toList();
    }

    /// See [Rejoins#queueSteps].
    void queueRejoin(Collection<NodeId> nodes) {
        rejoins.queueSteps(nodes, askedToLeave::remove);
    }

    @Override
    public Optional<NodeId> findAwaitingWipe() {
        return rejoins.findNodeOut().filter(rejoins::awaitsWipe);
    }

    @Override
    public void advanceRejoin(NodeStatus leader, long askedNanos, Predicate<NodeId> mayWipe) {
        rejoins.advance(leader, askedNanos, mayWipe);
    }

    /// Makes sure that the permanent learners are learners. Blocks.
    void establishLearners() throws InterruptedException {
        for (NodeId node : roles().learners()) {
            StepRoles stepRoles =
                    new StepRoles(
                            tools.spec(),
                            List.of(node),
                            new StatusReader(tools.spec(), host, tools.lives(), tools.watch()));
            try {
                new MemberSteps(system(), host, stepRoles)
                        .makeLearner(node, FaultStep.DEFAULT_TIMEOUT);
            } catch (IOException e) {
                throw new ClusterException(
                        "%s is meant to be a permanent learner, but %s"
                                .formatted(node, e.getMessage()),
                        e);
            }
        }
    }

    @Override
    public NodeRoles roles() {
        return cluster.roles();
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
                .filter(node -> !rejoins.awaitsWipe(node))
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
        return rejoins.allowsAddition(node);
    }
}
