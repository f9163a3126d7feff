package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.keys.RunKeys;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// A key for the changes of a probe that only show that a node serves, or fill its log.
final class SpareKey {
    /// The most time for the writes that fill the log.
    private static final long FILL_NANOS = 5_000_000_000L;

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

    /// Makes so many changes that a system with small settings compacts its log.
    CompletableFuture<Void> fillLog(NodeId writer, LoadTime load) {
        LongPredicate isLate = calls.polling.patience(FILL_NANOS);
        return fillLog(writer, ProbePlan.CATCH_UP_WRITES, isLate.or(now -> load.isOver()));
    }

    private CompletableFuture<Void> fillLog(NodeId writer, int writes, LongPredicate isOver) {
        if (writes == 0 || isOver.test(calls.polling.scheduler().nanos())) {
            return completedFuture(null);
        }
        return changeAt(writer)
                .thenCompose(completion ->
                        completion instanceof Completion.Unknown
                                ? completedFuture(null)
                                : fillLog(writer, writes - 1, isOver));
    }
}
