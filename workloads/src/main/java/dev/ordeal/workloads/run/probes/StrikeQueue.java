package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Keeps other strikes from overlapping a held one, which is a strike that stays in force until its probe has finished. Another fault
/// could replace the leader after the held strike has chosen its node, or keep that node from answering the probe.
final class StrikeQueue {
    /// For each strike that has asked for its turn and is not over, by its id, the future that completes at its end.
    private final Map<Integer, CompletableFuture<Void>> open = new HashMap<>();

    /// Completes when the last held strike that has asked for its turn is over.
    private CompletableFuture<Void> lastHeld = completedFuture(null);

    /// Completes when a strike may begin: after all earlier ones if it is held, and else after the earlier held ones.
    CompletableFuture<Void> enter(Strike strike, boolean isHeld) {
        CompletableFuture<Void> turn =
                isHeld
                        ? CompletableFuture.allOf(open.values().toArray(CompletableFuture[]::new))
                        : lastHeld;
        CompletableFuture<Void> over = new CompletableFuture<>();
        open.put(strike.id(), over);
        lastHeld = isHeld ? over : lastHeld;
        return turn;
    }

    void leave(Strike strike) {
        CompletableFuture<Void> over = open.remove(strike.id());
        if (over != null) {
            over.complete(null);
        }
    }
}
