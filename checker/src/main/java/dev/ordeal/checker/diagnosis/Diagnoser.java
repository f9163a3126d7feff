package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.history.History;
import org.jspecify.annotations.Nullable;

/// Diagnoses the violations of one history. It remembers what it has learned about the whole history, so that thousands of
/// violated keys do not each cost a pass over it. Not thread-safe.
public final class Diagnoser {
    private final History history;
    final LossOrLag lossOrLag;

    public Diagnoser(History history) {
        this.history = history;
        this.lossOrLag = new LossOrLag(history);
    }

    /// As [Diagnosis#of(History, int[], String)].
    public Diagnosis diagnose(int[] operations, String found) {
        return diagnose(operations, found, null);
    }

    /// @param fate of the write that these operations have missed; null if it is not known yet
    Diagnosis diagnose(int[] operations, String found, Damage.@Nullable Fate fate) {
        if (operations.length == 0) {
            return new Diagnosis(Diagnosis.NO_ORDER, found);
        }
        Core core = new Core(history, operations, lossOrLag, fate);
        return Diagnosis.of(core).orElseGet(() -> new Diagnosis(OtherKinds.of(core), found));
    }
}
