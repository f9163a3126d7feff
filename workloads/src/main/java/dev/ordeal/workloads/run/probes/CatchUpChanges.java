package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.probes.MajorityChanges.Change;
import dev.ordeal.workloads.workload.ProbeRound;
import dev.ordeal.workloads.workload.ProbeRound.StaleCase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The operations of a [CatchUpProbe]. Each change goes to a key of its own, which is then left alone until it is read, so that any
/// entry that the node skips shows. A run without fresh keys sends the writes that fill the log to one spare key.
final class CatchUpChanges {
    private final ProbeCalls calls;
    private final MajorityWait majority;
    private final ProbeRound round;
    private final LoadTime load;
    private final LongSupplier patienceNanos;
    private final long fillFromNanos;
    private final RunKeys.ProbeKey spare;
    private final List<Change> changes = new ArrayList<>();

    /// @param round one of the prepared rounds that has not been sent yet
    /// @param patienceNanos how long to wait for a majority to answer
    /// @param delayNanos how long to wait before the log is filled. A leader may keep its log for a follower until it misses it
    CatchUpChanges(
            ProbeCalls calls,
            PreparedRounds rounds,
            ProbeRound round,
            LoadTime load,
            LongSupplier patienceNanos,
            long delayNanos) {
        this.fillFromNanos = load.nanos() + delayNanos;
        this.calls = calls;
        this.majority = new MajorityWait(calls, rounds, load);
        this.round = round;
        this.load = load;
        this.patienceNanos = patienceNanos;
        this.spare = calls.keys.takeProbeKey();
    }

    /// Makes each kind of change at these nodes, and then so many more that they may compact their logs. Completes with whether they
    /// served.
    CompletableFuture<Boolean> changeAt(
            List<NodeId> nodes, Supplier<CompletableFuture<Void>> beforeFill) {
        List<StaleCase> cases = new ArrayList<>(round.staleCases());
        round.changeCases()
                .forEach(each ->
                        cases.add(new StaleCase(List.of(), each.change(), change -> List.of())));
        return majority.send(nodes, cases, newLimit(), changes)
                .thenCompose(isServed ->
                        isServed
                                ? beforeFill
                                        .get()
                                        .thenCompose(done -> fillLog())
                                        .thenApply(filled -> true)
                                : completedFuture(false));
    }

    /// Changes the spare key at one of these nodes, and completes with whether one answered.
    CompletableFuture<Boolean> changeSpareKeyAt(List<NodeId> nodes) {
        return majority.change(spare.name(), nodes, newLimit());
    }

    /// Makes one more change that nothing overwrites. It is the first entry after a snapshot that has all the others.
    CompletableFuture<Void> addEntry() {
        return load.isOver()
                ? completedFuture(null)
                : changeNextKey(calls.nodes().getFirst()).thenAccept(completion -> {});
    }

    private Operation drawChange(RunKeys.ProbeKey key) {
        return calls.workload.change(key.name(), calls.takeValue());
    }

    private LongPredicate newLimit() {
        return calls.polling.patience(patienceNanos.getAsLong());
    }

    private CompletableFuture<Void> fillLog() {
        return load.waitUntil(fillFromNanos).thenCompose(due -> fillLogNow());
    }

    private CompletableFuture<Void> fillLogNow() {
        NodeId writer = calls.nodes().getFirst();
        return calls.sendAll(writer, spare.openings())
                .thenCompose(opened -> new LogFiller(load, () -> changeNextKey(writer)).fill());
    }

    private CompletableFuture<Completion> changeNextKey(NodeId writer) {
        RunKeys.ProbeKey key = calls.keys.hasFreshProbeKeys() ? calls.keys.takeProbeKey() : spare;
        // A key that needs an opening gets only that, which is a change too.
        Operation change = key.openings().isEmpty() ? drawChange(key) : key.openings().getFirst();
        return calls.send(writer, change)
                .thenApply(completion -> {
                    if (completion instanceof Completion.Ok) {
                        calls.keys.noteProbed(change);
                    }
                    return completion;
                });
    }

    /// The changes of each kind that the other nodes have answered while the node was away.
    List<Operation> listAnswered() {
        return changes.stream()
                .filter(change -> change.answered.isDone())
                .map(change -> change.answered.join())
                .toList();
    }

    /// Plans the operations that show the state of a key.
    List<Operation> planReads(String key) {
        return listAnswered().reversed().stream()
                .filter(answered -> calls.workload.keys(answered).contains(key))
                .findFirst()
                .map(change -> calls.planReads(key, change))
                .orElseGet(() -> calls.planReads(key));
    }
}
