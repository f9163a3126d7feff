package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The operations of one independent object, or of several that some operations join, in the order of their invocations: what an [Engine]
/// decides.
///
/// Operations that certainly had no effect and are no observation are left out. The others are *required* if their client knows
/// that they happened (or made an observation), or *optional* if they may have happened. [#weakened] makes a part with fewer
/// required operations than its history.
public final class Part {
    private final History history;
    private final @Nullable Object key;
    private final int[] operations;
    private final @Nullable BitSet weakened;

    private Part(
            History history, @Nullable Object key, int[] operations, @Nullable BitSet weakened) {
        this.history = history;
        this.key = key;
        this.operations = operations;
        this.weakened = weakened;
    }

    /// Splits a history by key, or by what its operations join where they name several. Parts come in the order of their first operations.
    public static Part[] split(History history, Model<?> model) {
        return split(history, model, Bounds.defaults().start());
    }

    /// @throws Exhausted if that exceeds the budget
    static Part[] split(History history, Model<?> model, Budget budget) {
        int n = history.size();
        @Nullable Components components =
                model.byKey() ? null : Components.of(history, model, budget);
        int keys = components == null ? history.values().size() + 1 : components.size();
        budget.take(12L * keys + 4L * n);
        int[] count = new int[keys];
        for (int i = 0; i < n; i++) {
            budget.step();
            if (takesPart(history, i)) {
                count[slot(history, components, i)]++;
            }
        }
        int[][] operations = new int[keys][];
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            budget.step();
            if (!takesPart(history, i)) {
                continue;
            }
            int slot = slot(history, components, i);
            if (operations[slot] == null) {
                operations[slot] = new int[count[slot]];
                Object key =
                        components != null
                                ? components.name(slot).orElse(null)
                                : slot - 1 == Values.NONE ? null : history.values().get(slot - 1);
                parts.add(new Part(history, key, operations[slot], null));
            }
            // From now on the count is that of the missing ones.
            operations[slot][operations[slot].length - count[slot]--] = i;
        }
        return parts.toArray(Part[]::new);
    }

    /// All operations of a history that was not split.
    static Part whole(History history) {
        return new Part(history, null, IntStream.range(0, history.size()).toArray(), null);
    }

    private static int slot(History history, @Nullable Components components, int i) {
        return components == null ? history.keyId(i) + 1 : components.of(i);
    }

    static boolean takesPart(History history, int i) {
        return history.outcome(i) != Outcome.FAILED || history.observed(i);
    }

    /// The number of operations.
    public int size() {
        return operations.length;
    }

    public History history() {
        return history;
    }

    /// The index in the history of an operation in this part.
    public int operation(int i) {
        return operations[i];
    }

    /// The place in this part of an operation in the history.
    int place(int operation) {
        return Arrays.binarySearch(operations, operation);
    }

    /// The key that all operations share, a list of those that they join, or null where there is nothing to tell apart.
    public @Nullable Object key() {
        return key;
    }

    public int invokeRank(int i) {
        return history.invokeRank(operations[i]);
    }

    /// [History#NEVER] for an optional operation.
    public int returnRank(int i) {
        return required(i) ? history.returnRank(operations[i]) : History.NEVER;
    }

    /// Whether every order must contain the operation.
    public boolean required(int i) {
        return history.outcome(operations[i]) != Outcome.UNKNOWN
                && (weakened == null || !weakened.get(i));
    }

    Call call(int i) {
        return Call.of(history, operations[i]);
    }

    /// Describes an operation in words.
    String words(int i) {
        return Descriptions.operation(history, operations[i]);
    }

    /// The indexes in the history of operations in this part.
    int[] operations(int... places) {
        int[] some = new int[places.length];
        Arrays.setAll(some, k -> operations[places[k]]);
        return some;
    }

    /// Makes a violation whose core consists of operations in this part.
    Decision violated(String sentence, int... places) {
        return new Decision.NotLinearizable(sentence, operations(places));
    }

    Decision violated(String sentence, Collection<Integer> places) {
        return violated(sentence, array(places));
    }

    static int[] array(Collection<Integer> places) {
        return places.stream().mapToInt(Integer::intValue).toArray();
    }

    /// These places, the smallest key first; of equal ones, the smallest place.
    static int[] sorted(IntStream places, IntUnaryOperator key) {
        return places.mapToLong(i -> ((long) key.applyAsInt(i) << 32) | i)
                .sorted()
                .mapToInt(keyAndPlace -> (int) keyAndPlace)
                .toArray();
    }

    /// The place of the operation among these that returns last; of any one if none is required.
    ///
    /// @param some indexes in the history, at least one
    int findLastToReturn(int[] some) {
        return Arrays.stream(some)
                .mapToObj(this::place)
                .max(Comparator.comparingInt(i -> required(i) ? returnRank(i) : -1))
                .orElseThrow();
    }

    /// This part as it was after the event with a rank: the operations that were still open are optional.
    Part until(int rank) {
        int[] invoked = IntStream.range(0, size()).filter(i -> invokeRank(i) <= rank).toArray();
        BitSet returned = new BitSet(size());
        Arrays.stream(invoked).filter(i -> returnRank(i) <= rank).forEach(returned::set);
        return weakened(invoked, returned);
    }

    /// A part with some operations of this one, in which no others than some are required.
    ///
    /// @param kept places in this part, ascending
    /// @param required the places that remain required if they are
    Part weakened(int[] kept, BitSet required) {
        int[] some = new int[kept.length];
        BitSet weak = new BitSet(kept.length);
        for (int i = 0; i < kept.length; i++) {
            some[i] = operations[kept[i]];
            weak.set(i, !(required.get(kept[i]) && required(kept[i])));
        }
        return new Part(history, key, some, weak);
    }
}
