package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The intervals in which values are in a container to which each value is added once and from which it is removed at most once.
/// The engines for queues, stacks and priority queues add the [Rules].
///
/// Both operations of an interval are restricted to what is possible: the removal starts no earlier than the addition, and the
/// addition ends no later than the removal. So between `addTo` and `takeFrom`, if these are in this order, the value is certainly
/// in the container. An addition with an unknown outcome counts if its value was certainly removed; otherwise it cannot help. A
/// removal with an unknown outcome and a known value (in a [Part#weakened] part) may happen at any time. If its value is unknown,
/// it may have removed anything, and [UnknownRemovals] chooses what.
final class ResidencyIntervals {
    /// Decides a part whose intervals are each possible alone.
    interface Rules {
        Decision decide(ResidencyIntervals stays);
    }

    private static final int MAX_TOLD = 4;

    final Part part;
    final Budget budget;

    /// For each interval: its places in the part; -1 without a removal.
    final int[] add;

    final int[] take;

    /// For each interval: the ranks of its events.
    final int[] addFrom;

    final int[] addTo;
    final int[] takeFrom;
    final int[] takeTo;

    /// The number of intervals.
    int count;

    /// Removals that found nothing.
    final List<Integer> empties;

    /// What the rules have found: the values that are in the way of others, and those of a violation.
    final Obstacles obstacles;

    Collection<Integer> blamed = List.of();

    /// @param adds by value, its addition or -1
    /// @param takes by value, its removal or -1
    /// @param spareRemovals by interval, another optional removal that it may have, or -1
    private ResidencyIntervals(
            Part part,
            ContainerOps ops,
            int[] adds,
            int[] takes,
            IntUnaryOperator spareRemovals,
            Budget budget) {
        this.part = part;
        this.budget = budget;
        empties = ops.empties;
        obstacles = new Obstacles(ops.values);
        add = new int[ops.values];
        take = new int[ops.values];
        addFrom = new int[ops.values];
        addTo = new int[ops.values];
        takeFrom = new int[ops.values];
        takeTo = new int[ops.values];
        for (int v = 0; v < ops.values; v++) {
            budget.step();
            if (takes[v] >= 0 && part.required(takes[v])) {
                append(adds[v], takes[v]);
            } else if (adds[v] >= 0 && part.required(adds[v])) {
                int spare = spareRemovals.applyAsInt(count);
                boolean isEarlier = spare >= 0 && (takes[v] < 0 || spare < takes[v]);
                append(adds[v], isEarlier ? spare : takes[v]);
            }
        }
    }

    private void append(int in, int out) {
        int v = count++;
        add[v] = in;
        take[v] = out;
        addFrom[v] = part.invokeRank(in);
        takeTo[v] = out < 0 ? History.NEVER : part.returnRank(out);
        addTo[v] = Math.min(part.returnRank(in), takeTo[v]);
        takeFrom[v] = out < 0 ? History.NEVER : Math.max(part.invokeRank(out), addFrom[v]);
    }

    static Decision decide(Part part, Rules rules, Budget budget) {
        ContainerOps ops = new ContainerOps(part, false, budget);
        if (ops.known != null) {
            return ops.known;
        }
        int[] adds = UniqueValueRegister.filled(ops.values);
        for (int i : ops.adds) {
            if (adds[ops.value[i]] >= 0) {
                return new Decision.Unfit("a value was added twice");
            }
            adds[ops.value[i]] = i;
        }
        int[] takes = UniqueValueRegister.filled(ops.values);
        for (int i : ops.takes) {
            int v = ops.value[i];
            if (v != ContainerOps.ANY && (takes[v] < 0 || part.required(i))) {
                takes[v] = i;
            }
        }
        for (int v = 0; v < ops.values; v++) {
            int out = takes[v];
            if (out >= 0 && part.required(out) && part.returnRank(out) < part.invokeRank(adds[v])) {
                return part.violated(
                        "%s returned before %s began"
                                .formatted(part.words(out), part.words(adds[v])),
                        out);
            }
        }
        Function<IntUnaryOperator, ResidencyIntervals> withRemovals =
                spare -> new ResidencyIntervals(part, ops, adds, takes, spare, budget);
        int[] unknown =
                ops.takes.stream()
                        .mapToInt(i -> i)
                        .filter(i -> ops.value[i] == ContainerOps.ANY)
                        .toArray();
        return unknown.length == 0
                ? rules.decide(withRemovals.apply(interval -> -1))
                : new UnknownRemovals(unknown, withRemovals, rules).decide();
    }

    /// Whether the value of an interval was not certainly removed.
    boolean isLeftover(int v) {
        return takeTo[v] == History.NEVER;
    }

    /// The numbers of all intervals.
    IntStream all() {
        return IntStream.range(0, count);
    }

    /// Puts a value into an order in which it is removed after an event, and in the container as briefly as possible. Removals of
    /// earlier values come first, then what is added and removed at once, then removals that find nothing, then additions.
    void put(int v, int removed, Moments moments) {
        boolean lasts = addTo[v] <= removed;
        moments.put(add[v], lasts ? addTo[v] - 1 : removed, lasts ? 3 : 1);
        if (removed < History.NEVER) {
            moments.put(take[v], removed, lasts ? 0 : 1);
        }
    }

    /// For each removal that found nothing, finds the first event in its time after which the container can be empty, or reports
    /// that there is none. This is sufficient for containers in which all intervals can be as short as possible at all these
    /// moments at once.
    @Nullable Decision emptyMoments(int[] moments) {
        if (empties.isEmpty()) {
            return null;
        }
        FreeMoments free = new FreeMoments(part, budget);
        all().forEach(v -> free.occupy(addTo[v], takeFrom[v]));
        for (int e = 0; e < moments.length; e++) {
            int taking = empties.get(e);
            moments[e] = free.first(part.invokeRank(taking));
            if (moments[e] >= part.returnRank(taking)) {
                List<Integer> there =
                        covering(
                                part.invokeRank(taking),
                                part.returnRank(taking),
                                all().toArray(),
                                takeFrom);
                return violated(
                        part.words(taking)
                                + " found nothing, but there was always something: "
                                + stories(there),
                        there,
                        taking);
            }
            obstacles.requireRemoval(moments[e] + 1, part.returnRank(taking));
        }
        return null;
    }

    /// Some of these values that are in the container one after the other, without a gap between two events.
    ///
    /// @param until when each value is removed
    List<Integer> covering(int from, int to, int[] values, int[] until) {
        List<Integer> covering = new ArrayList<>();
        for (int reached = from; reached < to; reached = until[covering.getLast()]) {
            int longest = -1;
            for (int v : values) {
                budget.step();
                if (addTo[v] <= reached && (longest < 0 || until[v] > until[longest])) {
                    longest = v;
                }
            }
            covering.add(longest);
        }
        return covering;
    }

    /// "p1's enqueue of 3, and p2's dequeue answered 3" or "…, and nobody took it", for the first values.
    String stories(Collection<Integer> values) {
        return values.stream()
                        .limit(MAX_TOLD)
                        .map(v ->
                                part.words(add[v])
                                        + ", and "
                                        + (take[v] < 0 ? "nobody took it" : part.words(take[v])))
                        .collect(Collectors.joining("; "))
                + (values.size() > MAX_TOLD ? "; …" : "");
    }

    /// Makes a violation whose core consists of the certain operations on these values, and others.
    Decision violated(String sentence, Collection<Integer> values, Integer... others) {
        blamed = values;
        List<Integer> core = new ArrayList<>(List.of(others));
        for (int v : values) {
            for (int i : new int[] {add[v], take[v]}) {
                if (i >= 0 && part.required(i)) {
                    core.add(i);
                }
            }
        }
        return part.violated(sentence, core);
    }
}
