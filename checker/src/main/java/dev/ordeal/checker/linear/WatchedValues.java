package dev.ordeal.checker.linear;

import static dev.ordeal.checker.linear.RegisterTranslation.EMPTY;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.WatchedRegister;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Decides a watched register with `put`, `get` and `watch`, if no value is written twice. It [translates][RegisterTranslation] the
/// history into one without watches: a put that a watch shows after another one is a compare-and-set, and the last put that a watch
/// shows must take effect before that watch returns.
///
/// The revision from which a watch begins is left out, which can only excuse. If the order that is found breaks such a limit, or values
/// repeat, [LongestWatch] takes over.
final class WatchedValues {
    private final Part part;
    private final Budget budget;
    private final RegisterTranslation register;

    /// By value: the put that writes it.
    private final Map<Object, Integer> puts = new HashMap<>();

    /// By watch: the last put that it shows, or [RegisterTranslation#EMPTY].
    private final Map<Integer, Integer> lastPuts = new TreeMap<>();

    private WatchedValues(Part part, Budget budget) {
        this.part = part;
        this.budget = budget;
        register = new RegisterTranslation(part);
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        Decision decision = new WatchedValues(part, budget).decideWithoutRevisions();
        boolean isDecided =
                decision instanceof Decision.Linearizable(int[] order)
                        ? Verifier.refute(part, model, order, budget).isEmpty()
                        : decision instanceof Decision.NotLinearizable;
        return isDecided ? decision : LongestWatch.decide(part, (WatchedRegister) model, budget);
    }

    private Decision decideWithoutRevisions() {
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            boolean isRefused = part.history().outcome(part.operation(i)) == Outcome.FAILED;
            if (isRefused || !(isRead(i) || addPut(i))) {
                return new Decision.Unfit("there is more than reading, and writing unique values");
            }
        }
        for (int i = 0; i < part.size(); i++) {
            Decision decision = isRead(i) && part.required(i) ? addRead(i) : null;
            if (decision != null) {
                return decision;
            }
        }
        Decision decision = register.decide(budget);
        return decision instanceof Decision.Linearizable(int[] order)
                ? new Decision.Linearizable(insertWatches(order))
                : decision;
    }

    private String f(int i) {
        return part.history().f(part.operation(i));
    }

    private boolean isRead(int i) {
        return f(i).equals("get") || f(i).equals("read") || f(i).equals("watch");
    }

    /// Returns false if the operation is not a put of a new value.
    private boolean addPut(int i) {
        Object value = part.call(i).argument();
        register.setWrite(i, i);
        return (f(i).equals("put") || f(i).equals("write"))
                && value != Absent.ABSENT
                && puts.put(value, i) == null;
    }

    /// Adds a get or a watch to the equivalent history of a register. Returns null if that succeeds, and otherwise a violation, or the
    /// reason why another algorithm must decide.
    private @Nullable Decision addRead(int read) {
        if (!(part.call(read).result() instanceof Result.Value(Object seen))) {
            return new Decision.Unfit("a read does not say what it saw");
        }
        if (f(read).equals("watch")) {
            return seen instanceof List<?> values
                    ? addWatch(read, values)
                    : new Decision.Unfit("a watch did not return a list");
        }
        Integer put = seen == Absent.ABSENT ? Integer.valueOf(EMPTY) : puts.get(seen);
        if (put == null) {
            return part.violated("", read);
        }
        register.setRead(read, put);
        return null;
    }

    private @Nullable Decision addWatch(int watch, List<?> values) {
        budget.steps(values.size());
        int last = EMPTY;
        for (Object value : values) {
            Integer put = puts.get(value);
            if (put == null || put == last || part.invokeRank(put) > part.returnRank(watch)) {
                return part.violated("", watch);
            }
            int rival = last == EMPTY ? -1 : register.setPredecessor(put, last, watch);
            if (rival >= 0) {
                return part.violated("", IntStream.of(rival, watch).distinct().toArray());
            }
            last = put;
        }
        lastPuts.put(watch, last);
        if (last != EMPTY) {
            register.requireBefore(last, watch);
        }
        return null;
    }

    /// Places each watch as early as its invocation and its last put allow.
    private int[] insertWatches(int[] order) {
        // By place: the earliest rank at which the operation can take effect in this order.
        int[] ranks = new int[part.size()];
        int[] places = Arrays.stream(order).map(part::place).toArray();
        int rank = 0;
        for (int place : places) {
            rank = Math.max(rank, part.invokeRank(place));
            ranks[place] = rank;
        }
        lastPuts.forEach((watch, put) ->
                ranks[watch] = Math.max(part.invokeRank(watch), put == EMPTY ? 0 : ranks[put]));
        int[] all =
                IntStream.concat(
                                Arrays.stream(places), Arrays.stream(Part.array(lastPuts.keySet())))
                        .toArray();
        return Arrays.stream(Part.sorted(IntStream.range(0, all.length), k -> ranks[all[k]]))
                .map(k -> part.operation(all[k]))
                .toArray();
    }
}
