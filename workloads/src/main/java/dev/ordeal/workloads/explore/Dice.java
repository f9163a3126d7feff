package dev.ordeal.workloads.explore;

import java.util.List;
import java.util.SplittableRandom;

/// The draws of a search. They are the same on every machine.
record Dice(SplittableRandom random) {
    static Dice of(long seed, long number) {
        return new Dice(
                new SplittableRandom(new SplittableRandom(seed).nextLong() + number).split());
    }

    long seed() {
        return random.nextLong(1_000_000_000);
    }

    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    long between(long least, long most) {
        return random.nextLong(least, Math.max(least, most) + 1);
    }

    /// Even in its logarithm.
    long logBetween(long least, long most) {
        return (long)
                (least
                        * StrictMath.pow(
                                (double) Math.max(least, most + 1) / least, random.nextDouble()));
    }
}
