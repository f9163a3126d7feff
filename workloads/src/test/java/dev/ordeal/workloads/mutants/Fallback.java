package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.List;

/// A generated mutant whose nodes answer from their own state when they miss their leader or their majority. [#all] is the product of
/// mistake, size of the cluster, size of the quorum with which a leader is content, and delay.
///
/// @param followers how many followers a leader must still reach; 0: it falls back only when it reaches none
record Fallback(Mistake mistake, int nodes, int followers, Period period) implements Flaw {
    static final String PREFIX = "fallback:";
    private static final long SECOND = 1_000_000_000L;

    /// For how long a node has been isolated while it answers alone.
    enum Period {
        AT_ONCE(0, Integer.MAX_VALUE),
        AFTER_5_S(5, Integer.MAX_VALUE),
        AFTER_50_S(50, Integer.MAX_VALUE),
        /// The node gives up again after a while.
        FROM_5_TO_10_S(5, 10);

        private final int fromSeconds;
        private final int toSeconds;

        Period(int fromSeconds, int toSeconds) {
            this.fromSeconds = fromSeconds;
            this.toSeconds = toSeconds;
        }
    }

    static List<Fallback> all() {
        List<Fallback> all = new ArrayList<>();
        for (Period period : Period.values()) {
            for (int nodes : List.of(3, 5, 6, 7)) {
                for (Mistake mistake : List.of(Mistake.DEPOSED_READ, Mistake.UNREPLICATED_WRITE)) {
                    // A quorum of half the nodes still meets every majority, and so is no mistake.
                    for (int followers = 0; 2 * (followers + 1) < nodes; followers++) {
                        all.add(new Fallback(mistake, nodes, followers, period));
                    }
                }
            }
            all.add(new Fallback(Mistake.ISOLATED_READ, 3, 0, period));
            all.add(new Fallback(Mistake.ISOLATED_WRITE, 5, 0, period));
        }
        return all;
    }

    /// Whether a node answers an operation alone.
    ///
    /// @param isolationNanos for how long it has missed its leader or, if it leads, its majority
    /// @param reachedFollowers how many followers still answer it, if it leads
    boolean applies(
            Operation operation, boolean leads, long isolationNanos, long reachedFollowers) {
        boolean isOfLeader =
                mistake == Mistake.DEPOSED_READ || mistake == Mistake.UNREPLICATED_WRITE;
        boolean hasItsQuorum =
                followers == 0 ? reachedFollowers == 0 : reachedFollowers >= followers;
        return leads == isOfLeader
                && operation.reads() == Mistake.OF_READS.contains(mistake)
                && (!leads || hasItsQuorum)
                && isolationNanos >= period.fromSeconds * SECOND
                && isolationNanos < period.toSeconds * SECOND;
    }

    static Fallback named(String name) {
        String[] parts = name.substring(PREFIX.length()).split(":", -1);
        return new Fallback(
                Mistake.valueOf(parts[0]),
                Integer.parseInt(parts[1]),
                Integer.parseInt(parts[2]),
                Period.valueOf(parts[3]));
    }

    @Override
    public String name() {
        return PREFIX + "%s:%s:%s:%s".formatted(mistake, nodes, followers, period);
    }

    @Override
    public String faults() {
        return "partition";
    }

    @Override
    public List<String> workloads() {
        return List.of("register", "append", "counter");
    }
}
