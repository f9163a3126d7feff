package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.ArrayList;
import java.util.List;

/// A generated mutant in which only the leader, or only the followers, count an entry before it is written or synced. The other role
/// has it on disk, and hides the mistake as long as all nodes return together.
record LateCopy(Mistake mistake, boolean isOfLeader, int nodes) implements Flaw {
    static final String PREFIX = "late-copy:";

    static List<LateCopy> all() {
        List<LateCopy> all = new ArrayList<>();
        for (Mistake mistake : List.of(Mistake.UNWRITTEN_WRITE, Mistake.UNSYNCED_WRITE)) {
            for (int nodes : List.of(3, 4, 5, 7)) {
                all.add(new LateCopy(mistake, false, nodes));
                // Two majorities of an even cluster share two nodes, so the leader's copy is spare.
                if (nodes % 2 == 1) {
                    all.add(new LateCopy(mistake, true, nodes));
                }
            }
        }
        return all;
    }

    static LateCopy named(String name) {
        String[] parts = name.substring(PREFIX.length()).split(":", -1);
        return new LateCopy(
                Mistake.valueOf(parts[0]), parts[1].equals("leader"), Integer.parseInt(parts[2]));
    }

    @Override
    public String name() {
        return PREFIX + "%s:%s:%s".formatted(mistake, isOfLeader ? "leader" : "followers", nodes);
    }

    @Override
    public String faults() {
        return mistake == Mistake.UNSYNCED_WRITE ? "power" : "kill";
    }

    @Override
    public List<String> workloads() {
        return List.of("register", "append", "queue");
    }
}
