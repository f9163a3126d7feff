package dev.ordeal.search;

import java.util.List;
import java.util.SplittableRandom;

/// The draws of a search. They are the same on every machine.
public record Rng(SplittableRandom random) {
    public static Rng of(long seed, long number) {
        return new Rng(
                new SplittableRandom(new SplittableRandom(seed).nextLong() + number).split());
    }

    public long seed() {
        return random.nextLong(1_000_000_000);
    }

    public boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public long between(long least, long most) {
        return random.nextLong(least, Math.max(least, most) + 1);
    }

    /// Log-uniform.
    public long logBetween(long least, long most) {
        return (long)
                (least
                        * StrictMath.pow(
                                (double) Math.max(least, most + 1) / least, random.nextDouble()));
    }
}
