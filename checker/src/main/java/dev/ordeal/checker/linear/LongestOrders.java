package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.model.Model;
import java.util.IdentityHashMap;

/// Remembers the [longest orders][Linearizability#furthest] of the violated parts of one check, because each costs as much as deciding,
/// and both the name and the evidence of a violation need it. Not thread-safe.
public final class LongestOrders {
    private final Model<?> model;
    private final IdentityHashMap<Part, Decision.Progress> found = new IdentityHashMap<>();

    public LongestOrders(Model<?> model) {
        this.model = model;
    }

    /// Returns the longest order of a violated part. If the budget does not suffice, it is empty, and a later request tries again.
    public Decision.Progress find(PartResult violated, Budget budget) {
        try {
            return found.computeIfAbsent(
                    violated.part(),
                    _ -> Linearizability.findLongestOrder(model, violated, budget));
        } catch (Exhausted e) {
            return Decision.Progress.NONE;
        }
    }
}
