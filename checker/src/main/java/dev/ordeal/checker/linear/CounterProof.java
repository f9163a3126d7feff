package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import java.util.Arrays;

/// Verifies a core of a counter that only grows by arithmetic, because trying its orders would count up from the beginning.
/// It shares no code with [CounterBounds].
final class CounterProof {
    private CounterProof() {}

    /// Whether the last operation of a core saw more than was ever added, less than the rest of the core requires, or the same sum as
    /// another addition. False means that these rules do not apply.
    ///
    /// @param core ascending indexes of operations on one key
    static boolean holds(History history, Counter counter, int[] core) {
        int last = core[core.length - 1];
        Call observer = Call.of(history, last);
        Long seen = counter.shownCount(observer).orElse(null);
        if (seen == null || Arrays.stream(core).anyMatch(i -> history.outcome(i) != Outcome.OK)) {
            return false;
        }
        int lastReturn = Arrays.stream(core).map(history::returnRank).max().orElseThrow();
        long most = counter.initial();
        for (int i = 0; i < history.size() && history.invokeRank(i) < lastReturn; i++) {
            if (history.keyId(i) == history.keyId(last) && history.outcome(i) != Outcome.FAILED) {
                long change = counter.change(Call.of(history, i));
                if (most < 0 || change < 0 || most + change < 0) {
                    return false;
                }
                most += change;
            }
        }
        Call first = Call.of(history, core[0]);
        Long base = core.length == 1 ? null : counter.shownCount(first).orElse(null);
        long before = seen - counter.change(observer);
        return seen > most
                || before < counter.initial() + addedBetween(history, counter, core, -1)
                || (base != null
                        && history.returnRank(core[0]) < history.invokeRank(last)
                        && before
                                        - addedBetween(
                                                history, counter, core, history.returnRank(core[0]))
                                < base)
                || (seen.equals(base) && counter.change(first) > 0 && counter.change(observer) > 0);
    }

    /// The sum of the core's additions that began after a rank, and returned before its last operation began.
    private static long addedBetween(History history, Counter counter, int[] core, int rank) {
        int end = history.invokeRank(core[core.length - 1]);
        return Arrays.stream(core)
                .filter(i -> history.invokeRank(i) > rank && history.returnRank(i) < end)
                .mapToLong(i -> counter.change(Call.of(history, i)))
                .sum();
    }
}
