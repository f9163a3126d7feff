package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The differences between the load of a run and a plain one. Bugs in long values, in other scripts or in hundreds of keys never
/// show in a plain load. Each seed has its own differences, and half of all seeds have none, because one can hide the bugs of
/// another.
///
/// A plan contains the resulting operations, so that it does not depend on this class.
///
/// @param keyCount the number of keys; 0: that of the specification
/// @param retried the percentage of operations that are repeated, if they are changes
public record LoadVariant(Texts values, Texts keys, int keyCount, int retried) {
    public static final LoadVariant PLAIN = new LoadVariant(Texts.PLAIN, Texts.PLAIN, 0, 0);

    private static final int MANY_KEYS = 3_000;

    /// In milliseconds. The longest ones are later than the end of a short session.
    private static final List<Long> DELAYS = List.of(0L, 0L, 20L, 200L, 1_500L, 6_000L);

    /// Distinguishes this stream of random numbers from those of a [RunPlan].
    private static final int CONCERN = 5;

    /// The random numbers for the differences of a seed's run from a plain one. Nothing else uses them.
    public static RandomGenerator random(long seed) {
        return new SplittableRandom(seed * 31 + CONCERN);
    }

    public static LoadVariant drawn(Workload workload, RandomGenerator random) {
        boolean plain = random.nextBoolean();
        int values = random.nextInt(10);
        int keys = random.nextInt(10);
        int count = random.nextInt(100);
        int retried = random.nextInt(3) * random.nextInt(30);
        if (plain || workload.longestText() == 0) {
            return PLAIN;
        }
        return new LoadVariant(
                values < 4
                        ? Texts.SCRIPTS
                        : values < 6 ? Texts.LONG : values < 7 ? Texts.NUMBERS : Texts.PLAIN,
                keys < 3 ? Texts.SCRIPTS : keys < 4 ? Texts.LONG : Texts.PLAIN,
                count < 20
                        ? 20 + count
                        : count < 23 ? 100 * (count - 18) : count < 24 ? MANY_KEYS : 0,
                retried);
    }

    /// Whether some seeds of this run draw long keys or values.
    public static boolean mayDrawLongTexts(RunSpec spec) {
        return spec.system().equals(RunSpec.DEFAULT_SYSTEM) && spec.workload().longestText() > 0;
    }

    public boolean hasLongTexts() {
        return values == Texts.LONG || keys == Texts.LONG;
    }

    /// Draws the repetitions of one operation: at once or late, at any node, up to three times.
    List<Retry> retries(RandomGenerator random, int nodes) {
        if (retried == 0 || random.nextInt(100) >= retried) {
            return List.of();
        }
        int count = 1 + random.nextInt(3);
        List<Retry> retries = new ArrayList<>();
        while (retries.size() < count) {
            long after = DELAYS.get(random.nextInt(DELAYS.size())) * MILLI;
            retries.add(new Retry(after, random.nextInt(nodes)));
        }
        return Collections.unmodifiableList(retries);
    }
}
