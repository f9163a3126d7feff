package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.ExamBegan;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Absences;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Runs the [exam][ExamPlan] of a healed cluster. It checks nothing itself: the record gets the reads of a new leader or, if the only node
/// that could be elected does not serve, the silence of a healthy majority.
///
/// The node is not restarted before, because that would repair what is wrong in its memory.
final class Exam {
    /// How long the healed cluster may take for the first write. The user's own operations may be declined for their arguments.
    private static final long FIRST_WRITE_NANOS = 5_000_000_000L;

    /// `progress` counts on a node whose role has changed only after a calm second with a write.
    static final long MEMBERS_KNOWN_NANOS = 1_100_000_000L;

    private static final int MIN_VOTERS = 3;

    private final ExamPlan plan;
    private final RunSpec spec;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final ProbeStrikes strikes;
    private final LoadTime time;
    private final String key;

    /// Whether the remaining nodes have once not served within the limit of `progress`.
    private boolean hasStalled;

    /// @param time is over if the run must end at once
    /// @param key gets the writes. It was changed after healing, so that they hide no loss
    Exam(
            ExamPlan plan,
            RunSpec spec,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            ProbeStrikes strikes,
            LoadTime time,
            String key) {
        this.plan = plan;
        this.spec = spec;
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.strikes = strikes;
        this.time = time;
        this.key = key;
    }

    /// Completes with whether there was an exam, when its faults are lifted.
    ///
    /// @param made the strikes of the load, with their nodes
    CompletableFuture<Boolean> run(List<Strike> made) {
        List<Injection> injections =
                made.stream()
                        .flatMap(strike -> Optional.ofNullable(strike.course()).stream())
                        .flatMap(course -> course.steps().stream())
                        .map(Course.Step::injection)
                        .toList();
        if (injections.isEmpty()
                || time.isOver()
                || !cluster.lost().isEmpty()
                || plan.listFaults().stream()
                        .anyMatch(it -> cluster.whyUnsupported(it).isPresent())) {
            return completedFuture(false);
        }
        boolean hasChangedMembers =
                made.stream().map(Strike::fault).anyMatch(Membership::mayChangeVoters);
        return listVoters()
                .thenCompose(voters ->
                        calls.findLeader()
                                .thenCompose(leader ->
                                        selectNode(voters, leader, injections)
                                                .map(node -> run(node, voters, hasChangedMembers))
                                                .orElseGet(() -> completedFuture(false))));
    }

    /// Lists the nodes that vote now. A removed node may not be back yet, and a system may have learners of its own.
    private CompletableFuture<List<NodeId>> listVoters() {
        if (cluster.whyMissing(Control.MEMBERSHIP).isPresent()) {
            return completedFuture(cluster.roles().selectVoters(cluster.nodes()));
        }
        return cluster.listMembers()
                .thenApply(leader ->
                        leader.map(status -> List.copyOf(status.voters())).orElse(List.of()));
    }

    /// Selects a node that the faults have touched, if possible one that they have singled out. The final reads show the data of the
    /// leader anyway, so it is only selected for a restart.
    private Optional<NodeId> selectNode(
            List<NodeId> voters, Optional<NodeId> leader, List<Injection> injections) {
        List<NodeId> nodes = new ArrayList<>(cluster.clientNodes());
        Collections.rotate(nodes, -nodes.indexOf(plan.node()));
        return nodes.stream()
                .filter(node -> voters.size() >= MIN_VOTERS && voters.contains(node))
                .filter(cluster.roles()::mayLead)
                .filter(node -> plan.restart() != null || !leader.equals(Optional.of(node)))
                .filter(node -> injections.stream().anyMatch(it -> it.touched().contains(node)))
                .min(
                        Comparator.comparing(
                                node -> injections.stream().noneMatch(it -> singlesOut(it, node))));
    }

    private static boolean singlesOut(Injection injection, NodeId node) {
        return injection instanceof Injection.Steps steps
                ? steps.targets().contains(node)
                : injection.centresOn(node);
    }

    private CompletableFuture<Boolean> run(
            NodeId node, List<NodeId> voters, boolean hasChangedMembers) {
        Promotion.Means means =
                new Promotion.Means(
                        /* allowsTransfer= */ false,
                        new Absences(cluster.nodes(), List.of(plan.absence())),
                        /* takeovers= */ 1,
                        /* mayCrashMajority= */ false);
        Promotion promotion =
                new Promotion(cluster, calls, strikes, time, voters, means, this::awaitWrite);
        recorder.annotate(now -> new ExamBegan(now, node.name()).toEvent());
        long knownNanos = time.nanos() + (hasChangedMembers ? MEMBERS_KNOWN_NANOS : 0);
        return writeAt(calls.nodes(), FIRST_WRITE_NANOS)
                .thenCompose(isServed ->
                        isServed
                                ? readBeforeTakeover()
                                        .thenCompose(read -> time.waitUntil(knownNanos))
                                        .thenCompose(known -> readAsLeader(node, promotion))
                                        .thenCompose(read -> repeatAfterRestart(node, promotion))
                                        .thenApply(done -> true)
                                : completedFuture(false));
    }

    /// Reads all keys at the node that serves now. The final reads come too late to show its data, because it is about to be deposed.
    private CompletableFuture<Boolean> readBeforeTakeover() {
        return newReads().readOnce(calls.nodes().getFirst());
    }

    private CompletableFuture<Boolean> readAsLeader(NodeId node, Promotion promotion) {
        return promotion.runAsLeader(
                node, () -> newReads().readUntilAnswered(node).thenAccept(isAnswered -> {}));
    }

    private CompletableFuture<Boolean> repeatAfterRestart(NodeId node, Promotion promotion) {
        Fault restart = plan.restart();
        if (restart == null || hasStalled || time.isOver()) {
            return completedFuture(false);
        }
        Running crash = strikes.beginCrash(restart, List.of(node));
        return crash.inForce()
                .thenCompose(struck -> crash.lift())
                .thenCompose(back -> awaitWrite(calls.nodes()))
                .thenCompose(isServed ->
                        isServed ? readAsLeader(node, promotion) : completedFuture(false));
    }

    private KeyReads newReads() {
        return new KeyReads(calls, time, calls.listChangedKeys(), calls::planReads, spec.seed());
    }

    private CompletableFuture<Boolean> awaitWrite(List<NodeId> nodes) {
        return writeAt(nodes, spec.cluster().computeStallNanos())
                .thenApply(isServed -> {
                    hasStalled |= !isServed;
                    return isServed;
                });
    }

    private CompletableFuture<Boolean> writeAt(List<NodeId> nodes, long limitNanos) {
        return new MajorityWait(calls, calls.workload.read(key), time)
                .change(key, nodes, calls.polling.patience(limitNanos));
    }
}
