package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Model;
import java.util.TreeMap;

/// Decides a source of increasing ids whose calls each return one whole number. The ids are the only possible order, so there is one
/// exactly if they differ and follow real time. A call with an unknown outcome cannot help. Exact, O(n log n).
final class IncreasingIds {
    private IncreasingIds() {}

    static Decision decide(Part part, Model<?> model, Budget budget) {
        TreeMap<Long, Integer> byId = new TreeMap<>();
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            if (!part.required(i)) {
                continue;
            }
            if (!(part.call(i).result() instanceof Result.Value(Long id))) {
                return new Decision.Unfit("a call did not return one whole number");
            }
            Integer other = byId.put(id, i);
            if (other != null) {
                return part.violated("", other, i);
            }
        }
        int lastInvoked = -1;
        for (int i : byId.values()) {
            budget.step();
            if (lastInvoked >= 0 && part.returnRank(i) < part.invokeRank(lastInvoked)) {
                return part.violated("", i, lastInvoked);
            }
            // Places are in the order of invocations.
            lastInvoked = Math.max(lastInvoked, i);
        }
        return new Decision.Linearizable(part.operations(Part.array(byId.values())));
    }
}
