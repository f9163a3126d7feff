package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.keys.RunKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// The two keys of a strike's probe. Each has an acknowledged value, so that a node has an old one to return.
///
/// @param firstChange the change that gave the first key its value
record ProbeKeys(String first, String second, Operation firstChange) {
    /// Takes two keys, and gives each a value. Completes with empty if no node acknowledged that in time.
    static CompletableFuture<Optional<ProbeKeys>> prepare(ProbeCalls calls, LongPredicate isOver) {
        CompletableFuture<Optional<ProbeKeys>> prepared = new CompletableFuture<>();
        var unused =
                calls.tryNodes(
                                isOver,
                                node ->
                                        prepareAt(node, calls)
                                                .thenApply(keys ->
                                                        keys.isPresent()
                                                                && prepared.complete(keys)))
                        .thenRun(() -> prepared.complete(Optional.empty()));
        return prepared;
    }

    private static CompletableFuture<Optional<ProbeKeys>> prepareAt(NodeId node, ProbeCalls calls) {
        RunKeys.ProbeKey first = calls.keys.takeProbeKey();
        // The id that an isolated node gives can only collide with one of the same generator.
        RunKeys.ProbeKey second =
                calls.workload.read(first.name()).isEmpty() ? first : calls.keys.takeProbeKey();
        List<Operation> changes =
                List.of(calls.newChange(first.name()), calls.newChange(second.name()));
        List<Operation> openings =
                Stream.concat(first.openings().stream(), second.openings().stream()).toList();
        return calls.sendAll(node, openings)
                .thenCompose(opened ->
                        opened
                                ? ProbeCalls.allInTurn(
                                        changes, change -> change(node, change, calls))
                                : completedFuture(false))
                .thenApply(changed -> {
                    if (!changed) {
                        return Optional.empty();
                    }
                    calls.readAfter(changes.getLast())
                            .ifPresent(read -> readEverywhere(read, calls));
                    return Optional.of(
                            new ProbeKeys(first.name(), second.name(), changes.getFirst()));
                });
    }

    private static CompletableFuture<Boolean> change(
            NodeId node, Operation change, ProbeCalls calls) {
        return calls.sendAll(node, List.of(change))
                .thenApply(changed -> {
                    if (changed) {
                        calls.keys.noteProbed(change);
                    }
                    return changed;
                });
    }

    /// This opens a client of each node, which may be impossible once the node is isolated, and fills the caches of the nodes.
    private static void readEverywhere(Operation read, ProbeCalls calls) {
        calls.nodes().forEach(node -> calls.sendNow(node, read));
    }
}
