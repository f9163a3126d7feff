package dev.ordeal.checker.linear;

import java.util.Arrays;

/// What a [Beam] has learned about the operations of a part by calling the step function. These are statistics, not facts: they only
/// decide what is tried first.
final class LearnedHints {
    /// In place of an enabler: the operation has not fitted yet, or after several changes.
    private static final int NONE = -1;

    private static final int SEVERAL = -2;

    /// The bounds of weights, which are negative logarithms of probabilities.
    private static final double MIN_GAIN = 0.1;

    private static final double MAX_GAIN = 3;
    private static final double MAX_LOSS = 5;

    /// A loss is final, whereas other orders can still make up for a gain.
    private static final double LOSS_FACTOR = 4;

    /// What an operation gains for each dead end at its return.
    private static final double STRESS = 2;

    /// By operation: its [family][CallKinds#family], and the only change after which it has fitted.
    private final int[] families;

    private final int[] enablers;

    /// By operation: the number of dead ends at its return.
    private final int[] deadEnds;

    /// By family: how often its operations were tried and fitted, how many have an enabler, and how many have several.
    private final long[] tries;

    private final long[] fits;
    private final int[] enabled;
    private final int[] enabledBySeveral;

    private final double[] gains;
    private final double[] losses;

    LearnedHints(Part part, Transitions<?> transitions) {
        families = new int[part.size()];
        Arrays.setAll(families, i -> transitions.family(transitions.kind(i)));
        enablers = UniqueValueRegister.filled(part.size());
        int count = Arrays.stream(families).max().orElse(0) + 1;
        tries = new long[count];
        fits = new long[count];
        enabled = new int[count];
        enabledBySeveral = new int[count];
        deadEnds = new int[part.size()];
        gains = new double[count];
        losses = new double[count];
        updateWeights();
    }

    /// Counts that an operation was tried where it could have come next.
    void countTry(int operation, boolean hasFitted) {
        tries[families[operation]]++;
        fits[families[operation]] += hasFitted ? 1 : 0;
    }

    /// Notes that an operation fits right after a change.
    void noteEnabler(int operation, int change) {
        if (enablers[operation] == NONE) {
            enablers[operation] = change;
            enabled[families[operation]]++;
        } else if (enablers[operation] != change && enablers[operation] != SEVERAL) {
            enablers[operation] = SEVERAL;
            enabledBySeveral[families[operation]]++;
        }
    }

    /// Gives more weight to an operation at which the search was stuck.
    void stress(int operation) {
        deadEnds[operation]++;
    }

    boolean hasSeveralEnablers(int operation) {
        return enablers[operation] == SEVERAL;
    }

    /// Returns the only change after which an operation has fitted, or a negative number.
    int soleEnabler(int operation) {
        return enablers[operation];
    }

    /// How much speaks for an order in which this operation fits: the more, the more seldom such operations do.
    double gain(int operation) {
        return gains[families[operation]] + STRESS * deadEnds[operation];
    }

    /// How much speaks against an order that uses up the sole enabler of this operation without it: the more, the more seldom such
    /// operations have a second one.
    double loss(int operation) {
        return losses[families[operation]] * LOSS_FACTOR;
    }

    void updateWeights() {
        for (int f = 0; f < gains.length; f++) {
            gains[f] = Math.clamp(Math.log((tries[f] + 2.0) / (fits[f] + 1)), MIN_GAIN, MAX_GAIN);
            losses[f] =
                    Math.min(Math.log((enabled[f] + 2.0) / (enabledBySeveral[f] + 1)), MAX_LOSS);
        }
    }
}
