package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.workloads.plan.Absences;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/// Makes a node the leader: by a transfer of leadership if the system has one and allows it, and otherwise by a [Takeover] with the requested faults.
/// Each step waits for an acknowledged write, so it does not depend on the system's timeouts. The probes and the [Exam] share it.
///
/// @param voters the nodes that count for a majority
/// @param awaitWrite makes a change at one of the given nodes, and completes with whether one answered in time
record Promotion(
        Cluster cluster,
        ProbeCalls calls,
        ProbeStrikes strikes,
        LoadTime load,
        List<NodeId> voters,
        Promotion.Means means,
        Function<List<NodeId>, CompletableFuture<Boolean>> awaitWrite) {
    /// A transfer may have to wait until its target has reconnected and caught up.
    private static final long TRANSFER_NANOS = 15_000_000_000L;

    /// The time in which the nodes of a failed attempt rejoin.
    private static final long REST_NANOS = 1_000_000_000L;

    /// What the run may do to replace the leader.
    ///
    /// @param takeovers how many it may try. One fails if a node that was left behind catches up before the election
    /// @param mayCrashMajority whether the user's faults crash a majority anyway, so that one crash may overlap the next
    record Means(
            boolean allowsTransfer, Absences absences, int takeovers, boolean mayCrashMajority) {}

    /// Makes the node the leader, and runs a task while it leads. Completes with whether it did, when all faults are lifted.
    CompletableFuture<Boolean> runAsLeader(NodeId node, Supplier<CompletableFuture<Void>> task) {
        return transferTo(node)
                .thenCompose(leads ->
                        leads
                                ? task.get().thenApply(done -> true)
                                : takeOver(node, task, means.takeovers));
    }

    /// Completes with whether this node leads, and no other does in a later term.
    CompletableFuture<Boolean> isLeader(NodeId node) {
        return calls.findLeader().thenApply(Optional.of(node)::equals);
    }

    private CompletableFuture<Boolean> transferTo(NodeId node) {
        if (!means.allowsTransfer || cluster.whyUnsupported(Membership.TRANSFER).isPresent()) {
            return completedFuture(false);
        }
        Running strike = strikes.begin(Membership.TRANSFER, Course.of(Membership.transferTo(node)));
        return strike.inForce()
                .thenCompose(asked -> awaitLeader(node, calls.polling.patience(TRANSFER_NANOS)))
                .thenCompose(leads -> strike.lift().thenApply(lifted -> leads));
    }

    private CompletableFuture<Boolean> awaitLeader(NodeId node, LongPredicate isOver) {
        return isLeader(node)
                .thenCompose(leads ->
                        leads || load.isOver() || isOver.test(load.nanos())
                                ? completedFuture(leads)
                                : calls.polling
                                        .pause()
                                        .thenCompose(later -> awaitLeader(node, isOver)));
    }

    private CompletableFuture<Boolean> takeOver(
            NodeId node, Supplier<CompletableFuture<Void>> task, int attempts) {
        return calls.findLeader()
                .thenCompose(leader -> {
                    if (leader.equals(Optional.of(node))) {
                        return task.get().thenApply(done -> true);
                    }
                    if (attempts == 0 || load.isOver()) {
                        return completedFuture(false);
                    }
                    return attemptTakeover(node, leader.orElse(calls.nodes().getFirst()), task)
                            .thenCompose(result ->
                                    result == Result.OTHER_NODE_LEADS
                                            ? load.waitFor(REST_NANOS)
                                                    .thenCompose(rested ->
                                                            takeOver(node, task, attempts - 1))
                                            : completedFuture(result == Result.TASK_DONE));
                });
    }

    private enum Result {
        TASK_DONE,
        OTHER_NODE_LEADS,
        /// No fault can take the leader away, or the remaining nodes did not serve.
        NO_FAILOVER
    }

    /// @param leader the node that leads or, if that is unknown, has last acknowledged a change
    private CompletableFuture<Result> attemptTakeover(
            NodeId node, NodeId leader, Supplier<CompletableFuture<Void>> task) {
        List<NodeId> order = new ArrayList<>(voters);
        if (order.remove(leader)) {
            order.add(leader);
        }
        order.remove(node);
        order.addFirst(node);
        List<Absence> leftBehind = aimAtEach(Takeover.selectLeftBehind(order), leader);
        List<Absence> awayLast = aimAtEach(Takeover.selectAwayLast(order), leader);
        if (awayLast.isEmpty()) {
            return completedFuture(Result.NO_FAILOVER);
        }
        List<Running> first = beginAll(leftBehind);
        return awaitWriteDespite(leftBehind, first)
                .thenCompose(isServed ->
                        isServed
                                ? swap(first, awayLast)
                                        .thenCompose(
                                                last -> awaitElection(node, awayLast, last, task))
                                : liftAll(first).thenApply(lifted -> Result.NO_FAILOVER));
    }

    private List<Absence> aimAtEach(List<NodeId> nodes, NodeId leader) {
        return nodes.stream()
                .flatMap(node -> means.absences.aimAtOnly(node, leader).stream())
                .toList();
    }

    /// Lifts these strikes and takes other nodes away. The new strikes come first if they may, because the returning nodes would
    /// otherwise catch up from the leader.
    private CompletableFuture<List<Running>> swap(List<Running> inForce, List<Absence> next) {
        if (!means.mayCrashMajority
                && next.stream().anyMatch(absence -> absence.way() == Absences.Way.CRASH)) {
            return liftAll(inForce).thenApply(lifted -> beginAll(next));
        }
        List<Running> begun = beginAll(next);
        return awaitAll(begun, Running::inForce)
                .thenCompose(struck -> liftAll(inForce))
                .thenApply(lifted -> begun);
    }

    private CompletableFuture<Result> awaitElection(
            NodeId node,
            List<Absence> absences,
            List<Running> inForce,
            Supplier<CompletableFuture<Void>> task) {
        return awaitWriteDespite(absences, inForce)
                .thenCompose(isServed ->
                        isServed ? runIfElected(node, task) : completedFuture(Result.NO_FAILOVER))
                .thenCompose(result -> liftAll(inForce).thenApply(lifted -> result));
    }

    /// Runs the task unless the system names another node as its leader.
    private CompletableFuture<Result> runIfElected(
            NodeId node, Supplier<CompletableFuture<Void>> task) {
        CompletableFuture<Boolean> mayLead =
                cluster.tellsLeaders()
                        ? awaitLeader(node, calls.polling.patience(REST_NANOS))
                        : completedFuture(true);
        return mayLead.thenCompose(leads ->
                leads
                        ? task.get().thenApply(done -> Result.TASK_DONE)
                        : completedFuture(Result.OTHER_NODE_LEADS));
    }

    /// Waits until the strikes are in force, and one of the remaining nodes has answered a change.
    private CompletableFuture<Boolean> awaitWriteDespite(
            List<Absence> absences, List<Running> running) {
        List<NodeId> remaining = new ArrayList<>(calls.nodes());
        absences.forEach(absence -> remaining.removeAll(absence.away()));
        return awaitAll(running, Running::inForce)
                .thenCompose(inForce -> awaitWrite.apply(remaining));
    }

    private List<Running> beginAll(List<Absence> absences) {
        return absences.stream()
                .map(absence -> strikes.begin(absence.fault(), absence.course()))
                .toList();
    }

    private static CompletableFuture<Void> liftAll(List<Running> running) {
        return awaitAll(running, Running::lift);
    }

    private static CompletableFuture<Void> awaitAll(
            List<Running> running, Function<Running, CompletableFuture<Void>> step) {
        return CompletableFuture.allOf(
                running.stream().map(step).toArray(CompletableFuture[]::new));
    }
}
