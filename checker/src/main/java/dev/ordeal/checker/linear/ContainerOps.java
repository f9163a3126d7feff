package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Queue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The operations of a part as additions to a container and removals from it; values may repeat. Operations that cannot help are
/// left out: additions with an unknown outcome whose value was certainly not removed, and removals with an unknown outcome of a
/// value that was certainly not added. (An uncertain addition matters only for a removal that must be in the order; otherwise both
/// can be left out.)
final class ContainerOps {
    /// The value of a removal that may have removed any element.
    static final int ANY = -1;

    /// Kinds of operation: adds a value, removes one, or found nothing.
    static final int ADD = 0;

    static final int TAKE = 1;
    static final int EMPTY = 2;

    /// For each place in the part: the number of the value, or [#ANY]; and the ranks of the events.
    final int[] value;

    final int[] inv;
    final int[] ret;

    final int[] kind;

    /// Places, ordered by invocation.
    final List<Integer> adds = new ArrayList<>();

    final List<Integer> takes = new ArrayList<>();
    final List<Integer> empties = new ArrayList<>();

    /// The number of values.
    int values;

    /// For each value, the greatest number of additions beyond the certain removals.
    int[] surplus = {};

    /// The decision, if this part is of another kind, or a value was removed more often than it can have been added.
    @Nullable Decision known;

    /// @param repeats whether a value may be removed again
    ContainerOps(Part part, boolean repeats, Budget budget) {
        int n = part.size();
        value = new int[n];
        inv = new int[n];
        ret = new int[n];
        kind = new int[n];
        History history = part.history();
        LongIntMap numbers = new LongIntMap(budget);
        for (int i = 0; i < n; i++) {
            budget.step();
            inv[i] = part.invokeRank(i);
            ret[i] = part.returnRank(i);
            int operation = part.operation(i);
            String f = history.f(operation);
            if (Queue.adds(f) || f.equals("send")) {
                int added = history.argumentId(operation);
                if (added == Values.NONE || added == Values.ABSENT) {
                    known = new Decision.Unfit("something absent was added");
                    return;
                }
                value[i] = numbers.number(added) - 1;
                adds.add(i);
            } else if (Queue.takes(f) || f.equals("receive")) {
                int taken = history.resultId(operation);
                if (taken == Values.NONE && part.required(i)) {
                    known = new Decision.Unfit("a taking does not say what it took");
                    return;
                }
                if (taken != Values.ABSENT) {
                    value[i] = taken == Values.NONE ? ANY : numbers.number(taken) - 1;
                    kind[i] = TAKE;
                    takes.add(i);
                } else if (part.required(i)) {
                    kind[i] = EMPTY;
                    empties.add(i);
                }
            } else {
                known = new Decision.Unfit("there is more than adding and taking");
                return;
            }
        }
        values = numbers.size();
        surplus = new int[values];
        boolean[] added = new boolean[values];
        boolean[] taken = new boolean[values];
        for (int i : adds) {
            surplus[value[i]]++;
            added[value[i]] |= part.required(i);
        }
        for (int i : takes) {
            if (part.required(i)) {
                surplus[value[i]] -= repeats && taken[value[i]] ? 0 : 1;
                taken[value[i]] = true;
            }
        }
        for (int v = 0; v < values; v++) {
            if (surplus[v] < 0) {
                known = tooOften(part, v);
                return;
            }
        }
        adds.removeIf(i -> !part.required(i) && !taken[value[i]]);
        takes.removeIf(i ->
                !part.required(i)
                        && value[i] != ANY
                        && (!added[value[i]] || surplus[value[i]] == 0));
    }

    /// Whether an operation certainly happened.
    boolean required(int i) {
        return ret[i] != History.NEVER;
    }

    private Decision tooOften(Part part, int v) {
        List<Integer> takings =
                takes.stream().filter(i -> value[i] == v && part.required(i)).toList();
        long additions = adds.stream().filter(i -> value[i] == v).count();
        String sentence =
                additions == 0
                        ? part.words(takings.getFirst()) + " took a value that nobody added"
                        : "%s and %s more took the same value, which was added at most %s"
                                .formatted(
                                        part.words(takings.getFirst()),
                                        takings.size() - 1,
                                        Plural.plain(additions, "time"));
        return part.violated(sentence, takings);
    }
}
