package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.workload.Mistakes;
import dev.ordeal.workloads.workload.ProbeStep;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The probe before the load. It sends the [steps of the workload][Mistakes#probe] to the healthy cluster, above all conditions that
/// are known to be false. The load hardly ever sends those, because it expects the newest value.
final class StartProbe {
    /// A step without an answer spoils an attempt. A refusal that the user has not declared does so every time.
    private static final int ATTEMPTS = 3;

    private final ProbeCalls calls;
    private final Set<String> lacking;
    private int spoiledAttempts;
    private int attempts;

    /// @param lacking the operations that the system does not have
    StartProbe(ProbeCalls calls, Set<String> lacking) {
        this.calls = calls;
        this.lacking = lacking;
    }

    CompletableFuture<Void> run() {
        int maxAttempts = ATTEMPTS * calls.nodes().size();
        return calls.tryNodes(
                        now -> spoiledAttempts >= ATTEMPTS || attempts++ >= maxAttempts,
                        this::runAt)
                .thenAccept(succeeded -> {});
    }

    private CompletableFuture<Boolean> runAt(NodeId node) {
        RunKeys.ProbeKey key = calls.keys.takeProbeKey();
        List<ProbeStep> steps =
                Mistakes.probe(calls.workload, key.name(), calls::takeValue).stream()
                        .filter(step -> !lacking.contains(step.operation().get().f()))
                        .toList();
        return calls.sendAll(node, key.openings())
                .thenCompose(opened ->
                        opened
                                ? ProbeCalls.allInTurn(steps, step -> send(step, node))
                                : completedFuture(false));
    }

    private CompletableFuture<Boolean> send(ProbeStep step, NodeId node) {
        Operation operation = step.operation().get();
        calls.keys.noteProbed(operation);
        CompletableFuture<Completion> ended = calls.send(node, operation);
        return switch (step.delivery()) {
            case MUST_SUCCEED -> ended.thenApply(Completion.Ok.class::isInstance);
            case ONCE -> ended.thenApply(any -> true);
            case TO_EVERY_NODE ->
                    ended.thenCompose(completion -> {
                        if (completion instanceof Completion.Unknown) {
                            spoiledAttempts++;
                            return completedFuture(false);
                        }
                        return sendToOthers(node, step.operation());
                    });
            case TWICE_AT_ONCE ->
                    ended.thenCombine(
                            calls.send(node, step.operation().get()), (first, second) -> true);
        };
    }

    private CompletableFuture<Boolean> sendToOthers(NodeId node, Supplier<Operation> operation) {
        return CompletableFuture.allOf(
                        calls.nodes().stream()
                                .filter(other -> !other.equals(node))
                                .map(other -> calls.send(other, operation.get()))
                                .toArray(CompletableFuture[]::new))
                .thenApply(ended -> true);
    }
}
