package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.reach.Obstacle;
import dev.ordeal.checker.reach.Reach;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The bounds of a run that has [tested enough][Sufficiency], although much of its plan did not happen.
final class LoadBounds {
    private LoadBounds() {}

    /// Finds whether more than half of the planned operations were skipped.
    static Optional<Bound> findSkippedOperations(LoadEnded load) {
        if (2 * load.missed() <= load.arrivals()) {
            return Optional.empty();
        }
        String sentence =
                String.format(
                        Locale.ROOT,
                        "only %,d of %,d planned operations were tried, because every client was busy: use more clients or a lower rate",
                        load.arrivals() - load.missed(),
                        load.arrivals());
        return Optional.of(new Bound(Bound.Kind.FEWER_OPERATIONS, sentence));
    }

    /// Finds whether the load ended early, or tried less than half of its planned strikes.
    static Optional<Bound> findUntriedStrikes(LoadEnded load, FaultCounts faults) {
        if (load.isEarly()) {
            return Optional.of(new Bound(Bound.Kind.FEWER_STRIKES, load.sentence()));
        }
        if (2 * faults.struck() >= faults.planned()) {
            return Optional.empty();
        }
        String sentence =
                "%s of %s planned faults were skipped (%s)"
                        .formatted(
                                faults.planned() - faults.struck(),
                                faults.planned(),
                                String.join("; ", faults.listSkipReasons()));
        return Optional.of(new Bound(Bound.Kind.FEWER_STRIKES, sentence));
    }

    /// Finds whether the clients could not observe most strikes, although some count.
    static Optional<Bound> findUnobservedStrikes(Reach reach) {
        List<Reach.JudgedStrike> planned =
                reach.strikes().stream()
                        .filter(judged -> !judged.strike().fault().isForProbe())
                        .toList();
        int strikes = planned.size();
        List<Obstacle> unobserved =
                planned.stream()
                        .map(Reach.JudgedStrike::gap)
                        .filter(gap -> gap != null && gap.cause() == Obstacle.Cause.NOT_OBSERVED)
                        .toList();
        if (2 * unobserved.size() <= strikes || unobserved.size() == strikes) {
            return Optional.empty();
        }
        String sentence =
                "%s of %s faults tested nothing: %s"
                        .formatted(unobserved.size(), strikes, unobserved.getFirst().sentence());
        return Optional.of(new Bound(Bound.Kind.FEWER_STRIKES, sentence));
    }
}
