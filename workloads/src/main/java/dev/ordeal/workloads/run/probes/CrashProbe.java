package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Makes each kind of change just before all nodes crash or stop, and reads the keys back after they have restarted.
final class CrashProbe implements StrikeProbe {
    private final ProbeTurns.Turn turn;
    private final Cluster cluster;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final long rotation;
    private final List<Operation> sent = new ArrayList<>();

    /// @param rotation selects the kind of change that comes last. A later change may flush an earlier one, so each crash needs another
    CrashProbe(
            ProbeTurns.Turn turn,
            Cluster cluster,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            long rotation) {
        this.turn = turn;
        this.cluster = cluster;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.rotation = rotation;
    }

    @Override
    public CompletableFuture<Void> runBeforeStrike() {
        return turn.takeRounds()
                .thenCompose(taken ->
                        turn.rounds()
                                .map(rounds -> sendChanges(rounds.first().changeCases()))
                                .orElseGet(() -> completedFuture(null)))
                // An unsynced change that survives by chance would hide the mistake.
                .thenRun(() -> cluster.loseAllUnsyncedData(turn.isHeld));
    }

    private CompletableFuture<Void> sendChanges(List<ChangeCase> cases) {
        if (cases.isEmpty()) {
            return completedFuture(null);
        }
        List<ChangeCase> ordered = new ArrayList<>(cases);
        Collections.rotate(ordered, Math.floorMod(rotation, ordered.size()));
        calls.keys.borrowed.pauseLoad(turn.isHeld);
        int[] attempts = {turn.isHeld ? 3 * calls.nodes().size() : 1};
        CompletableFuture<Boolean> changed =
                calls.tryNodes(
                        now -> attempts[0]-- == 0 || load.isOver(),
                        node -> {
                            sent.clear();
                            ordered.forEach(each -> sent.add(each.change().get()));
                            return calls.sendInTurn(node, List.copyOf(sent));
                        });
        return recovery.delayStrikesUntil(changed.thenAccept(turn::recordIfFinished), load);
    }

    @Override
    public void beginDuringStrike() {
        calls.keys.borrowed.pauseLoad(false);
    }

    @Override
    public CompletableFuture<Void> runAfterLift() {
        cluster.loseAllUnsyncedData(false);
        return turn.finish(sent);
    }
}
