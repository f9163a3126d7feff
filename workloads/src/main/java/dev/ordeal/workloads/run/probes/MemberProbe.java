package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.NodeCaughtUp;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.plan.MemberPlanner;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.ServicePlanner;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Removes a follower and adds it again, and tests each of the two changes:
///
/// ```
/// the laggard    |--------- away ---------|  catches up, leads
/// all members       change, write, writes                        restart
/// compared                  ^                                ^            ^
/// ```
///
/// The node that was added again must then lead, before a restart repairs what its removal has left in its memory.
///
/// A node recovers an old change from its snapshot, and a recent one from its log. So a second removal follows, with a restart
/// right after its commit.
///
/// It runs before all other strikes, so that no earlier request can undo its changes. Each step completes with the leader, or with empty
/// if the probe cannot go on.
final class MemberProbe {
    /// How long a change may take to be committed.
    private static final long COMMIT_NANOS = 15_000_000_000L;

    /// The same while a node is away. Many systems then need it for the change, if there are only three.
    private static final long COMMIT_WITHOUT_NODE_NANOS = 8_000_000_000L;

    /// The time without another fault in which a system that adds nodes by itself can show that.
    private static final long QUIET_NANOS = 2_000_000_000L;

    private static final long TRANSFER_NANOS = 15_000_000_000L;

    /// How long a leader stays away if nobody takes over, as when only two voters are left.
    private static final long ELECTION_NANOS = 5_000_000_000L;

    private static final int MAX_ELECTIONS = 10;

    /// After a shorter absence, a node may still find the entries that it has missed in its connections.
    private static final long AWAY_NANOS = 2_000_000_000L;

    private final ProbePlanner planner;
    private final MemberPlanner members;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final ProbeStrikes strikes;
    private final LoadTime load;
    private final SpareKey spare;
    private final MemberLists lists;
    private final Isolations isolations;
    private final CatchUpProbe catchUpProbe;

    /// How long the first removal lasts without another fault. If the system promises that a removed node cannot disrupt the members,
    /// that node gets the time to try.
    private final long quietNanos;

    /// How long a change may take to be committed while all nodes run.
    private final long commitNanos;

    /// The voters, in the order in which they are chosen as followers, which begins with the next node for the next seed.
    private final List<NodeId> nodes;

    /// False once a node has caught up without a snapshot, as it would do again.
    private boolean maySendSnapshot = true;

    MemberProbe(
            ProbePlanner planner,
            RunSpec spec,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            ProbeStrikes strikes,
            Isolations isolations,
            CatchUpProbe catchUpProbe,
            LoadTime load) {
        this.isolations = isolations;
        this.catchUpProbe = catchUpProbe;
        this.planner = planner;
        this.members = planner.planMembers();
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.strikes = strikes;
        this.load = load;
        this.spare = new SpareKey(calls);
        ServicePlanner service = planner.planService();
        boolean isPromised = service.listMistakes().contains(Mistake.STALLS_BESIDE_REMOVED_NODE);
        this.quietNanos = isPromised ? service.computeDisruptionNanos() : QUIET_NANOS;
        // If the members must serve beside a removed node, their silence must last until it is a
        // violation.
        long patienceNanos = isPromised ? spec.cluster().computeStallNanos() : Reach.FAILOVER_NANOS;
        this.commitNanos = isPromised ? patienceNanos : COMMIT_NANOS;
        this.lists = new MemberLists(cluster, calls, spare, load, patienceNanos);
        this.nodes = new ArrayList<>(cluster.roles().selectVoters(cluster.clientNodes()));
        Collections.rotate(nodes, -Math.floorMod(spec.seed(), nodes.size()));
    }

    /// Completes when all its strikes are lifted.
    CompletableFuture<Void> run() {
        if (!members.hasProbe()) {
            return completedFuture(null);
        }
        var formed = lists.await(status -> status.voters().containsAll(nodes), COMMIT_NANOS);
        var added = then(formed, this::removeAndAdd);
        return then(added, this::removeAndRestartAtOnce).thenAccept(leader -> {});
    }

    private static CompletableFuture<Optional<NodeId>> then(
            CompletableFuture<Optional<NodeId>> step,
            Function<NodeId, CompletableFuture<Optional<NodeId>>> next) {
        return step.thenCompose(
                leader -> leader.map(next).orElseGet(() -> completedFuture(leader)));
    }

    private CompletableFuture<Optional<NodeId>> removeAndAdd(NodeId firstLeader) {
        NodeId node = selectFollower(firstLeader);
        Change removal = planRemoval(node);
        Change addition = new Change(node, nodes, status -> status.voters().contains(node));
        CompletableFuture<Running> strike = new CompletableFuture<>();
        Runnable remove = () -> strike.complete(beginRemoval(node));
        Supplier<CompletableFuture<Void>> add = () -> strike.thenCompose(Running::lift);

        var removed =
                removal.make(
                        remove,
                        selectLaggard(
                                removal.voters, firstLeader, members.canRemoveWithoutFollower()));
        var stayed = then(removed, leader -> lists.keepComparing(removal.isListed, quietNanos));
        var added =
                then(
                        then(stayed, removal::restartAfterCompaction),
                        leader ->
                                addition.make(
                                        () -> {
                                            var _ = add.get();
                                        },
                                        selectLaggard(
                                                removal.voters,
                                                leader,
                                                members.rejoinsWithData())));
        var isBack = added.thenCompose(leader -> add.get().thenApply(lifted -> leader));
        return then(then(isBack, leader -> letLeadAgain(addition, leader)), addition::restart);
    }

    /// Makes the node that was added again the leader. One that was wiped has had a restart, so it is left out.
    private CompletableFuture<Optional<NodeId>> letLeadAgain(Change addition, NodeId leader) {
        if (!members.rejoinsWithData() || !cluster.roles().mayLead(addition.changed)) {
            return completedFuture(Optional.of(leader));
        }
        Promotion promotion =
                catchUpProbe.newPromotion(present ->
                        lists.await(
                                        status -> present.contains(status.node()),
                                        isolations.computePatienceNanos())
                                .thenApply(Optional::isPresent));
        return then(
                lists.keepComparing(addition.isListed, Exam.MEMBERS_KNOWN_NANOS),
                current ->
                        promotion
                                .runAsLeader(addition.changed, () -> completedFuture(null))
                                .thenCompose(hasLed -> lists.compare(addition.isListed)));
    }

    /// Removes a node, and restarts the members before they can compact their logs. The load is paused for that.
    private CompletableFuture<Optional<NodeId>> removeAndRestartAtOnce(NodeId leader) {
        if (!members.canRestart()) {
            return completedFuture(Optional.of(leader));
        }
        NodeId node = selectFollower(leader);
        Change removal = planRemoval(node);
        calls.keys.borrowed.pauseLoad(true);
        Running strike = beginRemoval(node);
        return then(lists.await(removal.isListed, Reach.FAILOVER_NANOS), removal::restart)
                .thenCompose(compared -> {
                    calls.keys.borrowed.pauseLoad(false);
                    return strike.lift().thenApply(lifted -> compared);
                });
    }

    private NodeId selectFollower(NodeId leader) {
        return nodes.stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
    }

    private Change planRemoval(NodeId node) {
        List<NodeId> others = nodes.stream().filter(each -> !each.equals(node)).toList();
        return new Change(node, others, status -> !status.voters().contains(node));
    }

    private Running beginRemoval(NodeId node) {
        Membership fault = members.selectChange().orElseThrow();
        Injection removal = new Injection.Reconfigured(fault.change(), new TreeSet<>(Set.of(node)));
        return strikes.begin(fault, Course.of(removal));
    }

    private Optional<Absence> selectLaggard(
            List<NodeId> candidates, NodeId leader, boolean isPossible) {
        return isPossible && maySendSnapshot
                ? members.aimAtFollower(candidates, leader)
                : Optional.empty();
    }

    private Running begin(Absence absence) {
        return strikes.begin(absence.fault(), absence.course());
    }

    /// Makes one change of the members, which is the removal or the addition of a node, and tests that it stays.
    private final class Change {
        private final NodeId changed;

        /// The voters after it.
        private final List<NodeId> voters;

        private final Predicate<NodeStatus> isListed;
        private boolean hasFilledLogs;

        Change(NodeId changed, List<NodeId> voters, Predicate<NodeStatus> isListed) {
            this.changed = changed;
            this.voters = voters;
            this.isListed = isListed;
        }

        /// Requests the change, and waits for its commit. A laggard is away meanwhile, and must then lead.
        CompletableFuture<Optional<NodeId>> make(Runnable request, Optional<Absence> laggard) {
            if (laggard.isEmpty()) {
                request.run();
                return lists.await(isListed, lists.patienceNanos());
            }
            Running away = begin(laggard.get());
            return away.inForce()
                    .thenRun(request)
                    .thenCompose(asked -> lists.await(isListed, COMMIT_WITHOUT_NODE_NANOS))
                    .thenCompose(leader ->
                            leader.isPresent()
                                    ? catchUp(laggard.get().away().getFirst(), away, leader.get())
                                    : away.lift()
                                            .thenCompose(
                                                    back -> lists.await(isListed, commitNanos)));
        }

        private CompletableFuture<Optional<NodeId>> catchUp(
                NodeId laggard, Running away, NodeId writer) {
            List<NodeId> present = voters.stream().filter(node -> !node.equals(laggard)).toList();
            return compactLogs(writer, present)
                    .thenCompose(compacted -> load.waitFor(AWAY_NANOS))
                    .thenCompose(due -> {
                        BooleanSupplier hasSeenSnapshot =
                                cluster.watchLogs(planner.compileTransferPattern());
                        long returnedNanos = recorder.now();
                        var served = away.lift().thenCompose(back -> lists.compare(isListed));
                        return then(served, leader -> promote(laggard, leader))
                                .thenCompose(leader ->
                                        cluster.lookAtNodes()
                                                .thenApply(looked -> {
                                                    maySendSnapshot =
                                                            hasSeenSnapshot.getAsBoolean();
                                                    recorder.annotate(
                                                            new NodeCaughtUp(
                                                                            laggard.name(),
                                                                            returnedNanos,
                                                                            maySendSnapshot)
                                                                    ::toEvent);
                                                    return leader;
                                                }));
                    });
        }

        private CompletableFuture<Void> compactLogs(NodeId writer, List<NodeId> present) {
            hasFilledLogs = true;
            return new LogFiller(load, () -> spare.changeAt(writer))
                    .fill()
                    .thenCompose(filled -> strikes.runCompactions(present));
        }

        /// Restarts the voters when they have had enough writes to compact their logs.
        CompletableFuture<Optional<NodeId>> restartAfterCompaction(NodeId leader) {
            return hasFilledLogs || !members.canRestart()
                    ? restart(leader)
                    : compactLogs(leader, voters).thenCompose(compacted -> restart(leader));
        }

        /// Restarts the voters. If the requested faults crash only single nodes, it restarts one, which must then lead.
        CompletableFuture<Optional<NodeId>> restart(NodeId leader) {
            Absence crash = members.aimRestart(voters, changed, leader).orElse(null);
            if (crash == null) {
                return completedFuture(Optional.of(leader));
            }
            Running down = begin(crash);
            var served =
                    down.inForce()
                            .thenCompose(struck -> down.lift())
                            .thenCompose(back -> lists.compare(isListed));
            return then(
                    served,
                    elected ->
                            crash.away().contains(elected)
                                    ? completedFuture(Optional.of(elected))
                                    : promote(crash.away().getFirst(), elected));
        }

        /// Tries to make a node the leader, and compares the members of whoever leads then.
        private CompletableFuture<Optional<NodeId>> promote(NodeId node, NodeId leader) {
            if (node.equals(leader)
                    || !planner.allowsTransfer()
                    || cluster.whyUnsupported(Membership.TRANSFER).isPresent()) {
                return forceElections(node, leader, MAX_ELECTIONS);
            }
            Running transfer =
                    strikes.begin(Membership.TRANSFER, Course.of(Membership.transferTo(node)));
            return transfer.inForce()
                    .thenCompose(asked ->
                            lists.await(status -> status.node().equals(node), TRANSFER_NANOS))
                    .thenCompose(led -> lists.compare(isListed))
                    .thenCompose(compared -> transfer.lift().thenApply(lifted -> compared));
        }

        /// Takes one leader after the other away, until this node is elected. A takeover would need more voters than are left.
        private CompletableFuture<Optional<NodeId>> forceElections(
                NodeId node, NodeId leader, int attempts) {
            Absence absence = members.aimAtLeader(leader).orElse(null);
            if (node.equals(leader) || attempts == 0 || absence == null || load.isOver()) {
                return completedFuture(Optional.of(leader));
            }
            Running away = begin(absence);
            var served =
                    away.inForce()
                            .thenCompose(struck ->
                                    lists.await(
                                            status -> !status.node().equals(leader),
                                            ELECTION_NANOS))
                            .thenCompose(elected ->
                                    elected.isPresent()
                                            ? lists.compare(isListed)
                                            : completedFuture(elected))
                            .thenCompose(compared -> away.lift())
                            .thenCompose(back -> lists.compare(isListed));
            return then(served, next -> forceElections(node, next, attempts - 1));
        }
    }
}
