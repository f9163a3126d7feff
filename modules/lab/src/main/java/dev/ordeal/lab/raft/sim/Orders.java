package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.system.Membership.Change;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts what operators ask of the members, and what was not done. A service that transfers no leadership and removes nobody is
/// safe, and its clients notice nothing.
final class Orders {
    private static final String FAILED = " that failed";

    private final Map<String, Long> counts = new LinkedHashMap<>();

    Orders() {
        for (String order : List.of("transfers", "removals", "additions")) {
            counts.put(order, 0L);
            counts.put(order + FAILED, 0L);
        }
    }

    /// @param done whether the answer confirms the change; otherwise it may still happen
    void answered(Change change, boolean done) {
        String order =
                switch (change) {
                    case Change.Transfer transfer -> "transfers";
                    case Change.Remove remove -> "removals";
                    case Change.Add add -> "additions";
                };
        counts.merge(order, 1L, Long::sum);
        if (!done) {
            counts.merge(order + FAILED, 1L, Long::sum);
        }
    }

    /// The number of answered orders of each kind, and of those that were refused or have an unknown outcome.
    Map<String, Long> counts() {
        return counts;
    }
}
