package dev.ordeal.workloads.workload;

import java.util.Optional;
import java.util.Set;

/// How long a key of a built-in workload stays in use in a long run, before a fresh one replaces it.
///
/// @param operations after this number it retires, so that reads stay small and searches short
/// @param longOperations the same for the few keys that live long; it equals `operations` if the check cannot afford any
/// @param blunting the operations that could explain a wrong answer for ever, once their outcome is unknown
/// @param unknownOutcomes after this number of those it retires, unless it lives long
public record KeyLifetime(
        int operations, int longOperations, Set<String> blunting, int unknownOutcomes) {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int KEYS_WITH_LAG = 1_000;
    private static final int MIN_OPERATIONS = 5;

    /// For data that each read returns whole.
    static final KeyLifetime OF_COLLECTION = new KeyLifetime(150, 750);

    /// For a workload that moves on to new keys by itself.
    public static final KeyLifetime PLANNED = new KeyLifetime(UNLIMITED, UNLIMITED);

    /// For a check that unknown outcomes do not weaken.
    KeyLifetime(int operations, int longOperations) {
        this(operations, longOperations, Set.of(), UNLIMITED);
    }

    /// The lifetime in a run with so many operations whose reads may lag. Such reads cannot show that a write was lost;
    /// the final reads can, but only for the last write of a key. So the run uses many keys, each for a few writes.
    public KeyLifetime withLaggingReads(long operationsOfRun) {
        int few = Math.clamp(operationsOfRun / KEYS_WITH_LAG, MIN_OPERATIONS, operations);
        return new KeyLifetime(few, longOperations, blunting, unknownOutcomes);
    }

    /// Empty if the workload keeps its keys.
    public static Optional<KeyLifetime> of(Workload workload) {
        return switch (workload) {
            case OwnWorkload own -> own.keyLifetime();
            case Transactions transactions -> Optional.of(PLANNED);
            default -> Optional.empty();
        };
    }
}
