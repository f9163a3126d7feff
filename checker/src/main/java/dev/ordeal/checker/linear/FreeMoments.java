package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.Map;
import java.util.TreeMap;

/// The events after which a container can be empty. Its size follows that of the part, because a history may have thousands of parts.
final class FreeMoments {
    private final Budget budget;
    private final int ranks;

    /// From the first event of each occupied period to the free one after it. The periods do not touch.
    private final TreeMap<Integer, Integer> occupied = new TreeMap<>();

    FreeMoments(Part part, Budget budget) {
        this.budget = budget;
        ranks = part.history().ranks();
    }

    /// The first one from this event on, or [History#NEVER].
    int first(int from) {
        Map.Entry<Integer, Integer> period = occupied.floorEntry(from);
        int found = period == null ? from : Math.max(from, period.getValue());
        return found >= ranks ? History.NEVER : found;
    }

    /// Something is in the container from one event to another.
    void occupy(int from, int to) {
        budget.step();
        if (first(from) >= to) {
            return;
        }
        int begin = from;
        int end = to;
        for (var period = occupied.floorEntry(to);
                period != null && period.getValue() >= from;
                period = occupied.floorEntry(to)) {
            begin = Math.min(begin, period.getKey());
            end = Math.max(end, period.getValue());
            occupied.remove(period.getKey());
        }
        occupied.put(begin, end);
    }
}
