package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Changes a key just before all nodes crash or stop, and reads it back after they have restarted.
final class CrashProbe implements StrikeProbe {
    private final ProbeTurns.Turn turn;
    private final Cluster cluster;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private Optional<Operation> acknowledged = Optional.empty();

    CrashProbe(
            ProbeTurns.Turn turn,
            Cluster cluster,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load) {
        this.turn = turn;
        this.cluster = cluster;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
    }

    @Override
    public CompletableFuture<Void> runBeforeStrike() {
        return turn.takeKeys()
                .thenCompose(taken ->
                        turn.keys()
                                .map(keys -> change(keys.first()))
                                .orElseGet(() -> completedFuture(null)))
                // An unsynced change that survives by chance would hide the mistake.
                .thenRun(() -> cluster.loseAllUnsyncedData(turn.isHeld));
    }

    private CompletableFuture<Void> change(String key) {
        int[] attempts = {turn.isHeld ? 3 * calls.nodes().size() : 1};
        CompletableFuture<Boolean> changed =
                calls.tryNodes(
                        now -> attempts[0]-- == 0 || load.isOver(),
                        node -> {
                            Operation change = calls.newChange(key);
                            return calls.sendAll(node, List.of(change))
                                    .thenApply(ok -> {
                                        acknowledged = ok ? Optional.of(change) : Optional.empty();
                                        return ok;
                                    });
                        });
        return recovery.delayStrikesUntil(changed.thenAccept(any -> {}), load);
    }

    @Override
    public CompletableFuture<Void> runAfterLift() {
        cluster.loseAllUnsyncedData(false);
        return turn.finish(acknowledged.stream().toList());
    }
}
