package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.history.History;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The control of an upgrade: the same plan, with the new version from the start. It has the same load and the same restarts, and its
/// objects get as old. What it does too is no fault of the upgrade, such as a refusal because an offer has expired.
final class CleanStart {
    /// Restarts do not take exactly the same time in two runs.
    private static final long AGE_TOLERANCE_NANOS = 10_000_000_000L;

    /// Ends the sentence about a difference that may only be due to [a slower upgrade][#isAsOld].
    static final String MAY_HAVE_EXPIRED =
            ", but they may have expired, because the upgrade took longer than a restart";

    final VersionHistory run;
    private final VersionHistory upgraded;

    CleanStart(History history, VersionHistory upgraded) {
        this.run = new VersionHistory(history);
        this.upgraded = upgraded;
    }

    /// The place in its batches of the script that the upgraded run has at this place; empty if the new version refuses that script.
    Optional<Integer> placeFor(int upgradedPlace) {
        return IntStream.range(0, run.places())
                .filter(place -> run.scriptAt(place).equals(upgraded.scriptAt(upgradedPlace)))
                .boxed()
                .findFirst();
    }

    /// The key that got the same requests in the same state of the rollout as a key of the upgraded run.
    Optional<String> twinOf(VersionBatch batch, String key) {
        List<VersionBatch> own = inState(run, batch.stage(), batch.state());
        int number =
                inState(upgraded, batch.stage(), batch.state()).stream()
                        .map(VersionBatch::keys)
                        .toList()
                        .indexOf(batch.keys());
        // Fresh batches are repeated until they work, so the upgraded run may have more of them.
        return own.isEmpty()
                ? Optional.empty()
                : placeFor(upgraded.placeOf(key))
                        .map(own.get(Math.min(number, own.size() - 1)).keys()::get);
    }

    private static List<VersionBatch> inState(VersionHistory history, Stage stage, String state) {
        return history.withDistinctKeys(stage).stream()
                .filter(batch -> batch.state().equals(state))
                .toList();
    }

    /// Whether a twin had waited about as long for its last request. If the upgrade was slower, its object may have expired meanwhile.
    boolean isAsOld(String twin, String key) {
        return upgraded.ageNanos(key) <= run.ageNanos(twin) + AGE_TOLERANCE_NANOS;
    }
}
