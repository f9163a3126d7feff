package dev.ordeal.workloads.sim;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Pause;
import dev.ordeal.nemesis.fault.Replacement;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.workloads.plan.FaultPace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Selects the faults that are frequent in a run. Most bugs need a few faults of any kind. Some bugs need the same few faults
/// several times in a row, which is too improbable if all faults are equally frequent.
public enum FaultMix {
    /// Each kind with a probability of 2/5, and half of its variants. A run may have no faults.
    ANY,

    /// Leaders fail one after the other, soon after their election, and return soon. So entries of a leader remain on a few nodes
    /// while others are overwritten. The bug of Figure 8 in the Raft paper needs four such failures in a row.
    FAILING_LEADERS,

    /// The membership changes again and again while the network is partitioned and leaders fail. So changes begin that are never
    /// answered, and several nodes begin changes at the same time.
    CHANGING_MEMBERS,

    /// One node after the other is away until it is far behind. So nodes need snapshots all the time, every majority needs a node
    /// that is behind, and nodes lead again soon after they have led.
    ROLLING_LAGGARD;

    private static final int SPECIAL_PERCENT = 15;

    /// One of this many seeds has a rolling laggard.
    private static final int SEEDS_PER_LAGGARD = 8;

    /// Makes the random numbers differ from those of the run's plan.
    private static final int LAGGARD = 13;

    /// One of this many seeds has members that return with an empty disk.
    private static final int SEEDS_PER_REPLACED = 10;

    private static final int REPLACED = 19;

    private static final List<Fault> FAULTS = Faults.all().stream().filter(Fault::isDrawn).toList();

    /// Draws a mix.
    ///
    /// @param seed of the run. The rolling laggard has random numbers of its own, so that the other seeds keep their runs
    public static FaultMix drawn(long seed, RandomGenerator random) {
        int draw = random.nextInt(100);
        if (new SplittableRandom(seed * 31 + LAGGARD).nextInt(SEEDS_PER_LAGGARD) == 0) {
            return ROLLING_LAGGARD;
        }
        FaultMix other = draw < 2 * SPECIAL_PERCENT ? CHANGING_MEMBERS : ANY;
        return draw < SPECIAL_PERCENT ? FAILING_LEADERS : other;
    }

    /// Draws the number of nodes: at least as many as the mix needs, at most 5.
    int nodes(RandomGenerator random) {
        return this == ANY ? 2 + random.nextInt(4) : 3 + random.nextInt(3);
    }

    List<Fault> faults(RandomGenerator random) {
        return faults(FAULTS, random);
    }

    public List<Fault> faults(List<Fault> candidates, RandomGenerator random) {
        List<Fault> faults = new ArrayList<>();
        Map<String, Boolean> kinds = new TreeMap<>();
        for (Fault fault : candidates) {
            int percent =
                    switch (this) {
                        case ANY -> 0;
                        case FAILING_LEADERS -> deposesLeader(fault) ? 75 : 5;
                        case CHANGING_MEMBERS -> separatesMembers(fault) ? 60 : 5;
                        case ROLLING_LAGGARD ->
                                deposesLeader(fault) ? 60 : fault.isBackground() ? 15 : 5;
                    };
            boolean drawn =
                    this == ANY
                            ? kinds.computeIfAbsent(fault.kind(), kind -> random.nextInt(5) < 2)
                                    && random.nextBoolean()
                            : random.nextInt(100) < percent;
            if (drawn) {
                faults.add(fault);
            }
        }
        return faults;
    }

    /// The faults of this seed that [#faults] does not draw, so that the other seeds keep their runs.
    static List<Fault> others(long seed) {
        return new SplittableRandom(seed * 31 + REPLACED).nextInt(SEEDS_PER_REPLACED) == 0
                ? List.of(new Replacement())
                : List.of();
    }

    private static boolean deposesLeader(Fault fault) {
        return fault.aimsAtTheLeader() && !fault.isBackground();
    }

    private static boolean separatesMembers(Fault fault) {
        return fault instanceof Membership
                || fault instanceof Partition
                || fault.equals(new Kill(Target.LEADER))
                || fault.equals(new Pause(Target.LEADER));
    }

    /// Draws the pace: from a fifth to twice the usual durations, mostly short ones, so that a run has many strikes. In a special
    /// mix, strikes are even shorter: about as long as an election. A laggard is away for longer, and the next one follows at once.
    public FaultPace pace(RandomGenerator random) {
        return switch (this) {
            case ANY -> new FaultPace(factor(random, 0.2), factor(random, 0.2));
            case FAILING_LEADERS, CHANGING_MEMBERS ->
                    new FaultPace(factor(random, 0.08), factor(random, 0.02));
            case ROLLING_LAGGARD -> new FaultPace(factor(random, 0.2), factor(random, 0.02), true);
        };
    }

    /// Draws a number from `min` to `10 * min`, small ones more often.
    private static double factor(RandomGenerator random, double min) {
        return min * StrictMath.pow(10, random.nextDouble());
    }
}
