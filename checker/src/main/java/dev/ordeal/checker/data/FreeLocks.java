package dev.ordeal.checker.data;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tells a fencing token that fell back to 0 from a refusal, which needs somebody else who may hold the lock.
final class FreeLocks {
    private FreeLocks() {}

    /// Whether an acquire failed while its lock was certainly free, and succeeded in another reading of the same history.
    static boolean wereRefused(History history, History granted) {
        Map<Integer, List<Integer>> acquires = new HashMap<>();
        Map<Integer, List<Integer>> releases = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.f(i).matches("acquire|lock") && history.outcome(i) != Outcome.FAILED) {
                acquires.computeIfAbsent(history.keyId(i), key -> new ArrayList<>())
                        .add(history.invokeRank(i));
            } else if (history.f(i).matches("release|unlock") && history.outcome(i) == Outcome.OK) {
                releases.computeIfAbsent(history.keyId(i), key -> new ArrayList<>())
                        .add(history.returnRank(i));
            }
        }
        releases.values().forEach(Collections::sort);
        return IntStream.range(0, history.size())
                .filter(i ->
                        history.outcome(i) == Outcome.FAILED && granted.outcome(i) == Outcome.OK)
                .anyMatch(i ->
                        before(acquires.get(history.keyId(i)), history.returnRank(i))
                                <= before(releases.get(history.keyId(i)), history.invokeRank(i)));
    }

    private static int before(@Nullable List<Integer> ranks, int rank) {
        return ranks == null ? 0 : -Collections.binarySearch(ranks, rank) - 1;
    }
}
