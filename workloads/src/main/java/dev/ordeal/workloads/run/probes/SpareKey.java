package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.keys.RunKeys;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A key for the changes of a probe that only show that a node serves, or fill its log.
final class SpareKey {
    private final ProbeCalls calls;

    /// Null until a node has acknowledged the operations that must come first on it.
    private @Nullable String name;

    SpareKey(ProbeCalls calls) {
        this.calls = calls;
    }

    CompletableFuture<Completion> changeAt(NodeId node) {
        if (name != null) {
            Operation change = calls.workload.change(name, calls.takeValue());
            calls.keys.noteProbed(change);
            return calls.send(node, change);
        }
        // An opening of unknown outcome may take effect later, so each attempt has another key.
        RunKeys.ProbeKey key = calls.keys.takeProbeKey();
        return calls.sendAll(node, key.openings())
                .thenCompose(isOpened -> {
                    name = isOpened ? key.name() : null;
                    return isOpened
                            ? changeAt(node)
                            : completedFuture(new Completion.Failed("not sent"));
                });
    }
}
