package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.MemberPlanner;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// Cuts the leader off together with the learners, and sends it the requests of an [IsolationProbe]. They show a leader that counts a
/// learner towards its majority. If the system has no permanent learner, a follower is made one for that time.
record LearnerProbe(
        MemberPlanner members,
        Cluster cluster,
        ProbeCalls calls,
        ProbeStrikes strikes,
        Isolations isolations,
        LoadTime load) {
    /// The time in which a new learner catches up.
    private static final long CATCH_UP_NANOS = 1_000_000_000L;

    /// Completes when all its strikes are lifted.
    CompletableFuture<Void> run() {
        Fault cut = members.selectCutWithLearners().orElse(null);
        if (cut == null) {
            return completedFuture(null);
        }
        if (!cluster.roles().learners().isEmpty()) {
            return probe(cut, cluster.roles().learners());
        }
        return cluster.whyUnsupported(Membership.DEMOTION).isPresent()
                ? completedFuture(null)
                : calls.findLeader()
                        .thenCompose(leader ->
                                leader.map(node -> probeWithNewLearner(cut, node))
                                        .orElseGet(() -> completedFuture(null)));
    }

    private CompletableFuture<Void> probeWithNewLearner(Fault cut, NodeId leader) {
        List<NodeId> nodes = cluster.nodes();
        NodeId learner = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
        Running demotion =
                strikes.begin(Membership.DEMOTION, Course.of(Membership.demote(learner)));
        return new MemberLists(cluster, calls, new SpareKey(calls), load, Reach.FAILOVER_NANOS)
                .await(status -> status.learners().contains(learner), Reach.FAILOVER_NANOS)
                .thenCompose(listing ->
                        listing.isPresent() ? probe(cut, List.of(learner)) : completedFuture(null))
                .thenCompose(probed -> demotion.lift());
    }

    private CompletableFuture<Void> probe(Fault cut, List<NodeId> learners) {
        return PreparedRounds.prepare(calls, newLimit())
                .thenCompose(rounds ->
                        load.waitFor(CATCH_UP_NANOS)
                                .thenCompose(caughtUp -> calls.findLeader())
                                .thenCompose(leader ->
                                        rounds.isEmpty() || leader.isEmpty() || load.isOver()
                                                ? completedFuture(null)
                                                : isolate(
                                                        cut,
                                                        listSide(leader.get(), learners),
                                                        rounds.get())))
                .thenRun(calls.keys.borrowed::release);
    }

    /// Lists the leader, the followers that make it the largest minority of the voters, and the learners.
    private List<NodeId> listSide(NodeId leader, List<NodeId> learners) {
        List<NodeId> voters = new ArrayList<>(cluster.nodes());
        voters.removeAll(learners);
        voters.remove(leader);
        voters.addFirst(leader);
        List<NodeId> side = new ArrayList<>(voters.subList(0, (voters.size() - 1) / 2));
        side.addAll(learners);
        return side;
    }

    private CompletableFuture<Void> isolate(Fault cut, List<NodeId> side, PreparedRounds rounds) {
        Running strike = strikes.begin(cut, new Disruptions(cluster.nodes()).cutOff(side));
        LoadTime time = new LoadTime(load.scheduler(), strike.liftRequested());
        return strike.inForce()
                .thenApply(struck ->
                        new IsolationProbe(
                                calls,
                                List.of(rounds),
                                side,
                                /* isPaused= */ false,
                                time,
                                () -> {}))
                .thenCompose(probe ->
                        probe.othersWrote
                                .runAfterEither(
                                        time.waitFor(isolations.computePatienceNanos()), () -> {})
                                .thenCompose(served -> probe.runNextRound())
                                .thenCompose(answered -> strike.lift())
                                .thenCompose(healed ->
                                        calls.readBack(probe.changesToReadBack(), newLimit())))
                .thenAccept(isRead -> {});
    }

    private LongPredicate newLimit() {
        return calls.polling.patience(Reach.FAILOVER_NANOS).or(now -> load.isOver());
    }
}
