package dev.ordeal.workloads.run.probes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.MajorityChanges.Change;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/// Makes [changes][MajorityChanges] at the nodes that are not away, and waits for their answers up to a limit.
///
/// @param trialRead shows whether a node serves, before it gets a change; empty if the workload has no read
record MajorityWait(ProbeCalls calls, Optional<Operation> trialRead, LoadTime load) {
    /// After this time, the changes that the system has not answered may be ones that it rejects for their arguments.
    private static final long REJECTION_NANOS = 2_000_000_000L;

    MajorityWait(ProbeCalls calls, PreparedRounds rounds, LoadTime load) {
        this(calls, rounds.reads().stream().findFirst(), load);
    }

    /// Changes a key, and completes with whether one of the nodes answered before the time was over.
    CompletableFuture<Boolean> change(String key, List<NodeId> nodes, LongPredicate isOver) {
        StaleCase write =
                new StaleCase(
                        List.of(),
                        () -> calls.workload.change(key, calls.takeValue()),
                        change -> List.of());
        return send(nodes, List.of(write), isOver, new ArrayList<>());
    }

    /// Completes with whether the nodes served before the time was over.
    ///
    /// @param sent receives the changes of the cases
    CompletableFuture<Boolean> send(
            List<NodeId> nodes, List<StaleCase> cases, LongPredicate isOver, List<Change> sent) {
        CompletableFuture<Void> over = load.over().copy();
        LoadTime time = new LoadTime(load.scheduler(), over);
        MajorityChanges majority = new MajorityChanges(calls, nodes, trialRead, time);
        sent.addAll(majority.add(cases));
        CompletableFuture<Void> answered = majority.begin();
        LongPredicate mayBeRejected = calls.polling.patience(REJECTION_NANOS);
        BooleanSupplier isServed =
                () ->
                        answered.isDone()
                                || (majority.mayHaveRejectedRest()
                                        && mayBeRejected.test(load.nanos()));
        return calls.polling
                .until(isOver.or(now -> load.isOver()), isServed)
                .whenComplete((served, failure) -> over.complete(null));
    }
}
