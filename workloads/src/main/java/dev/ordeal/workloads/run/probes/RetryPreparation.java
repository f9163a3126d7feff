package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.RetryClient;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/// Prepares a client and a key for each kind of change that a [RetryProbe] is going to repeat.
final class RetryPreparation {
    /// A change that its client sends next, and that stays that client's latest request.
    record Request(RetryClient client, Operation change, String key) {}

    private final ProbeCalls calls;
    private final Function<NodeId, RetryClient> newClient;
    private final Predicate<String> isRepeatable;

    /// Takes the changes that only show that a node serves.
    private final RunKeys.ProbeKey spare;

    /// @param isRepeatable tests the name of an operation
    RetryPreparation(
            ProbeCalls calls,
            Function<NodeId, RetryClient> newClient,
            Predicate<String> isRepeatable) {
        this.calls = calls;
        this.newClient = newClient;
        this.isRepeatable = isRepeatable;
        this.spare = calls.keys.takeProbeKey();
    }

    String spareKey() {
        return spare.name();
    }

    /// Prepares one request after the other at a node, and completes with whether all steps succeeded.
    ///
    /// @param onPrepared takes over a request and its open client, and completes with whether its own step succeeded
    CompletableFuture<Boolean> prepareAt(
            NodeId node, Function<Request, CompletableFuture<Boolean>> onPrepared) {
        return calls.sendAll(node, spare.openings())
                .thenCompose(isOpened -> isOpened ? changeSpareKey(node) : completedFuture(false))
                .thenCompose(
                        serves -> serves ? prepareEach(node, onPrepared) : completedFuture(false));
    }

    /// Completes with whether the node has served the change.
    CompletableFuture<Boolean> changeSpareKey(NodeId node) {
        return calls.sendInTurn(node, List.of(drawSpareChange()));
    }

    private Operation drawSpareChange() {
        return calls.workload.change(spare.name(), calls.takeValue());
    }

    private CompletableFuture<Boolean> prepareEach(
            NodeId node, Function<Request, CompletableFuture<Boolean>> onPrepared) {
        Map<String, List<Operation>> openings = new HashMap<>();
        List<ChangeCase> cases =
                planCases(openings).stream()
                        .filter(each -> isRepeatable.test(each.change().get().f()))
                        .toList();
        // On the keys of the load, one case may have spoilt the key of another.
        return ProbeCalls.allInTurn(
                cases,
                each ->
                        prepare(each, openings, newClient.apply(node), onPrepared)
                                .thenApply(isDone -> isDone || !calls.keys.hasFreshProbeKeys()));
    }

    /// @param openings receives the operations that must come first on each key
    private List<ChangeCase> planCases(Map<String, List<Operation>> openings) {
        return calls.planRound(
                        () -> {
                            RunKeys.ProbeKey key = calls.keys.takeProbeKey();
                            openings.put(key.name(), key.openings());
                            return key.name();
                        })
                .changeCases();
    }

    private CompletableFuture<Boolean> prepare(
            ChangeCase planned,
            Map<String, List<Operation>> openings,
            RetryClient client,
            Function<Request, CompletableFuture<Boolean>> onPrepared) {
        Operation change = planned.change().get();
        String key = calls.workload.keys(change).getFirst();
        List<Operation> earlier = new ArrayList<>(openings.getOrDefault(key, List.of()));
        earlier.addAll(planned.preparation());
        // A first request is not repeated, because it would rightly reopen a session that has
        // expired.
        if (earlier.isEmpty()) {
            earlier.add(drawSpareChange());
        }
        return ProbeCalls.allInTurn(earlier, each -> noteIfDone(each, client.send(each)))
                .thenCompose(isPrepared -> {
                    if (isPrepared) {
                        return onPrepared.apply(new Request(client, change, key));
                    }
                    client.close();
                    return completedFuture(false);
                });
    }

    /// Has the key of a change read at the end of the run if the change succeeds, and completes with whether it did.
    CompletableFuture<Boolean> noteIfDone(Operation change, CompletableFuture<Completion> sent) {
        return sent.thenApply(completion -> {
            if (completion instanceof Completion.Ok) {
                calls.keys.noteProbed(change);
            }
            return completion instanceof Completion.Ok;
        });
    }

    /// Reads a key. A queue has no read, which then succeeds at once, without a value.
    CompletableFuture<Completion> read(NodeId node, String key) {
        return calls.workload
                .read(key)
                .filter(Operation::reads)
                .map(read -> calls.send(node, read))
                .orElseGet(() -> completedFuture(Completion.done()));
    }
}
