package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.workload.Counter;
import dev.ordeal.workloads.workload.KeyValue;
import dev.ordeal.workloads.workload.QueueWorkload;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Gives the planned keys a known state although they have old data, for a run that cannot use other keys. That is possible for
/// registers, counters and queues.
final class KeyReset {
    /// A queue with more old elements than this is not emptied.
    private static final int MAX_DEQUEUES = 10_000;

    private final Scenario scenario;
    private final Workload workload;
    private final List<NodeId> nodes;
    private final SetupCalls calls;
    private final Polling polling;
    private int writes;

    KeyReset(Scenario scenario, Cluster cluster, SetupCalls calls) {
        this.scenario = scenario;
        this.workload = scenario.spec().workload();
        this.nodes = cluster.clientNodes();
        this.calls = calls;
        this.polling = new Polling(cluster.scheduler());
    }

    /// What [#run] does to the keys, such as `overwrites`; empty if the workload has no operation that resets a key.
    Optional<String> describe() {
        return Optional.ofNullable(
                switch (workload) {
                    case Register register -> "overwrites";
                    case KeyValue store -> "overwrites";
                    case Counter counter -> "zeroes";
                    case QueueWorkload queue -> "empties";
                    default -> null;
                });
    }

    /// Resets all planned keys, and completes with whether that has worked.
    CompletableFuture<Boolean> run() {
        List<String> keys =
                IntStream.rangeClosed(1, scenario.spec().keys()).mapToObj(workload::key).toList();
        return switch (workload) {
            case Register register -> overwrite(keys);
            case KeyValue store -> overwrite(keys);
            case Counter counter -> calls.outsideHistory(() -> SetupCalls.forAll(keys, this::zero));
            case QueueWorkload queue ->
                    calls.outsideHistory(() -> SetupCalls.forAll(keys, this::drain));
            default -> completedFuture(false);
        };
    }

    /// Writes a new value to each key. These writes are in the history, so an old value that comes back later is a violation.
    private CompletableFuture<Boolean> overwrite(List<String> keys) {
        Map<String, Result> written = new HashMap<>();
        return SetupCalls.forAll(
                        keys,
                        key ->
                                calls.sendUntilAnswered(
                                                () ->
                                                        workload.change(
                                                                key,
                                                                LoadPlan.valueBeforeLoad(++writes)),
                                                writes)
                                        .thenApply(call -> {
                                            call.ifPresent(write ->
                                                    written.put(
                                                            key,
                                                            new Result.Value(
                                                                    write.operation().text())));
                                            return call.flatMap(SetupCalls.Call::seen).isPresent();
                                        }))
                .thenCompose(succeeded ->
                        succeeded && scenario.staleReadsCheck().isPresent()
                                ? calls.outsideHistory(() ->
                                        SetupCalls.forAll(
                                                keys,
                                                key ->
                                                        awaitOnAllNodes(
                                                                key,
                                                                seen ->
                                                                        seen.equals(
                                                                                written.get(key)))))
                                : completedFuture(succeeded));
    }

    /// Subtracts the value of a counter from it.
    private CompletableFuture<Boolean> zero(String key) {
        Operation read = read(key);
        Predicate<Result> isZero = seen -> KeyProbe.isEmpty(workload, read, seen);
        return calls.sendUntilAnswered(() -> read, 0)
                .thenCompose(call -> {
                    Result seen = call.flatMap(SetupCalls.Call::seen).orElse(new Result.Unknown());
                    if (!(seen instanceof Result.Value(Number value)) || isZero.test(seen)) {
                        return completedFuture(isZero.test(seen));
                    }
                    // It is sent only once, because a repetition might subtract twice.
                    return calls.sendTo(
                                    call.orElseThrow().node(),
                                    Operation.increment(key, -value.longValue()))
                            .thenCompose(change ->
                                    change.flatMap(SetupCalls.Call::seen).isPresent()
                                            ? awaitOnAllNodes(key, isZero)
                                            : completedFuture(false));
                });
    }

    /// Dequeues until the queue is empty.
    private CompletableFuture<Boolean> drain(String key) {
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        dequeueNext(read(key), MAX_DEQUEUES, drained);
        return drained;
    }

    private void dequeueNext(Operation dequeue, int remaining, CompletableFuture<Boolean> drained) {
        var _ =
                calls.sendUntilAnswered(() -> dequeue, 0)
                        .whenComplete((call, failure) -> {
                            Optional<Result> seen =
                                    failure == null
                                            ? call.flatMap(SetupCalls.Call::seen)
                                            : Optional.empty();
                            if (seen.isPresent()
                                    && KeyProbe.isEmpty(workload, dequeue, seen.get())) {
                                drained.complete(true);
                            } else if (seen.isEmpty() || remaining == 1) {
                                drained.complete(false);
                            } else {
                                dequeueNext(dequeue, remaining - 1, drained);
                            }
                        });
    }

    /// Reads a key on each node until that shows the expected state, and completes with whether all did in time. A node that does not
    /// answer reads cannot show old data either.
    private CompletableFuture<Boolean> awaitOnAllNodes(String key, Predicate<Result> isExpected) {
        LongPredicate isOver = polling.patience(RunKeys.LAG_NANOS);
        return SetupCalls.forAll(nodes, node -> awaitOn(node, read(key), isExpected, isOver));
    }

    private CompletableFuture<Boolean> awaitOn(
            NodeId node, Operation read, Predicate<Result> isExpected, LongPredicate isOver) {
        return calls.sendTo(node, read)
                .thenCompose(call -> {
                    boolean isDone =
                            call.flatMap(SetupCalls.Call::seen).map(isExpected::test).orElse(true);
                    return isDone || isOver.test(polling.scheduler().nanos())
                            ? completedFuture(isDone)
                            : polling.pause()
                                    .thenCompose(later -> awaitOn(node, read, isExpected, isOver));
                });
    }

    private Operation read(String key) {
        return workload.read(key).orElseThrow();
    }
}
