package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.probes.MajorityChanges.Change;
import dev.ordeal.workloads.workload.Mistakes;
import dev.ordeal.workloads.workload.ProbeRound;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// The operations of a [CatchUpProbe]. Each kind of change goes to a key of its own, which is then left alone until it is read. All
/// further writes go to one spare key.
final class CatchUpChanges {
    /// The most time for the writes that fill the log.
    private static final long FILL_NANOS = 5_000_000_000L;

    /// After this time, the changes that the system has not answered may be ones that it rejects for their arguments.
    private static final long REJECTION_NANOS = 2_000_000_000L;

    private final ProbeCalls calls;
    private final PreparedRounds rounds;
    private final LoadTime load;
    private final LongSupplier patienceNanos;
    private final RunKeys.ProbeKey spare;
    private final List<Change> changes = new ArrayList<>();

    /// @param patienceNanos how long to wait for a majority to answer
    CatchUpChanges(
            ProbeCalls calls, PreparedRounds rounds, LoadTime load, LongSupplier patienceNanos) {
        this.calls = calls;
        this.rounds = rounds;
        this.load = load;
        this.patienceNanos = patienceNanos;
        this.spare = calls.keys.takeProbeKey();
    }

    /// Makes each kind of change at these nodes, and then so many more that they may compact their logs. Completes with whether they
    /// served.
    CompletableFuture<Boolean> changeAt(List<NodeId> nodes) {
        ProbeRound round = rounds.first();
        List<StaleCase> cases = new ArrayList<>(round.staleCases());
        round.changeCases()
                .forEach(each ->
                        cases.add(new StaleCase(List.of(), each.change(), change -> List.of())));
        return send(nodes, cases, changes)
                .thenCompose(isServed ->
                        isServed ? fillLog().thenApply(filled -> true) : completedFuture(false));
    }

    /// Changes the spare key at one of these nodes, and completes with whether one answered.
    CompletableFuture<Boolean> changeSpareKeyAt(List<NodeId> nodes) {
        StaleCase write = new StaleCase(List.of(), this::drawSpareChange, change -> List.of());
        return send(nodes, List.of(write), new ArrayList<>());
    }

    private Operation drawSpareChange() {
        return calls.workload.change(spare.name(), calls.takeValue());
    }

    /// @param sent receives the changes of the cases
    private CompletableFuture<Boolean> send(
            List<NodeId> nodes, List<StaleCase> cases, List<Change> sent) {
        CompletableFuture<Void> over = load.over().copy();
        LoadTime time = new LoadTime(load.scheduler(), over);
        MajorityChanges majority =
                new MajorityChanges(calls, nodes, rounds.reads().stream().findFirst(), time);
        sent.addAll(majority.add(cases));
        CompletableFuture<Void> answered = majority.begin();
        LongPredicate mayBeRejected = calls.polling.patience(REJECTION_NANOS);
        BooleanSupplier isServed =
                () ->
                        answered.isDone()
                                || (majority.mayHaveRejectedRest()
                                        && mayBeRejected.test(load.nanos()));
        return calls.polling
                .until(
                        calls.polling.patience(patienceNanos.getAsLong()).or(now -> load.isOver()),
                        isServed)
                .whenComplete((served, failure) -> over.complete(null));
    }

    private CompletableFuture<Void> fillLog() {
        NodeId writer = calls.nodes().getFirst();
        LongPredicate isOver = calls.polling.patience(FILL_NANOS);
        return calls.sendAll(writer, spare.openings())
                .thenCompose(opened -> fillLog(writer, ProbePlan.CATCH_UP_WRITES, isOver));
    }

    private CompletableFuture<Void> fillLog(NodeId writer, int writes, LongPredicate isOver) {
        if (writes == 0 || load.isOver() || isOver.test(load.nanos())) {
            return completedFuture(null);
        }
        Operation change = drawSpareChange();
        calls.keys.noteProbed(change);
        return calls.send(writer, change)
                .thenCompose(completion ->
                        completion instanceof Completion.Unknown
                                ? completedFuture(null)
                                : fillLog(writer, writes - 1, isOver));
    }

    /// The changes that the other nodes have answered while the node was away.
    List<Operation> listAnswered() {
        return changes.stream()
                .filter(change -> change.answered.isDone())
                .map(change -> change.answered.join())
                .toList();
    }

    /// Asks a node for each key of those changes, and completes with whether it answered all.
    CompletableFuture<Boolean> readAt(NodeId node) {
        Map<String, List<Operation>> readsByKey = new LinkedHashMap<>();
        for (Change change : changes) {
            Optional.ofNullable(change.answered.getNow(null))
                    .ifPresent(answered ->
                            calls.workload
                                    .keys(answered)
                                    .forEach(key ->
                                            readsByKey.put(key, planReads(change, answered, key))));
        }
        return ProbeCalls.allInTurn(
                List.copyOf(readsByKey.values()), reads -> calls.sendInTurn(node, reads));
    }

    /// A queue has no read, so it gets the requests of its case.
    private List<Operation> planReads(Change change, Operation answered, String key) {
        List<Operation> reads =
                Mistakes.planReadBack(calls.workload, answered, key, calls::takeValue);
        return reads.isEmpty() ? change.staleCase.requests().apply(answered) : reads;
    }
}
