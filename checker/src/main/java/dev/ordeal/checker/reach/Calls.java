package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A selection of the calls of a history, in the order of their invocations. It holds only the indexes of their operations,
/// and creates each [Call] on demand, because a long run has millions.
final class Calls {
    private final CallTable table;

    /// Indexes into the history, ascending. This selection has those from `first` up to, but excluding, `end`.
    private final int[] operations;

    private final int first;
    private final int end;

    private Calls(CallTable table, int[] operations, int first, int end) {
        this.table = table;
        this.operations = operations;
        this.first = first;
        this.end = end;
    }

    private Calls(CallTable table, int[] operations) {
        this(table, operations, 0, operations.length);
    }

    /// The calls of a history. The reads of the user's checks are left out.
    static Calls allIn(History history, Goal goal) {
        CallTable table = new CallTable(history, goal);
        return new Calls(table, IntStream.range(0, table.size()).toArray())
                .where(call -> !call.f().startsWith(Operation.OF_CHECK));
    }

    CallTable table() {
        return table;
    }

    List<Call> list() {
        return new AbstractList<>() {
            @Override
            public Call get(int place) {
                return call(Objects.checkIndex(place, size()));
            }

            @Override
            public int size() {
                return Calls.this.size();
            }
        };
    }

    /// Lists the calls that pass a test of themselves, and of the time at which their client had an answer or gave up.
    List<Call> listWithCompletion(BiPredicate<Call, Long> test) {
        return IntStream.range(0, size())
                .filter(place ->
                        test.test(call(place), table.completedNanos(operations[first + place])))
                .mapToObj(this::call)
                .toList();
    }

    private Call call(int place) {
        return table.call(operations[first + place]);
    }

    /// Applies the test once to each call, in their order.
    Calls where(Predicate<Call> test) {
        BitSet passed = new BitSet();
        for (int place = 0; place < size(); place++) {
            if (test.test(call(place))) {
                passed.set(place);
            }
        }
        return passed.cardinality() == size()
                ? this
                : new Calls(
                        table, passed.stream().map(place -> operations[first + place]).toArray());
    }

    /// The calls that are in any of these selections from the same history.
    Calls inAnyOf(List<Calls> selections) {
        BitSet selected = new BitSet();
        for (Calls selection : selections) {
            for (int i = selection.first; i < selection.end; i++) {
                selected.set(selection.operations[i]);
            }
        }
        return new Calls(table, selected.stream().toArray());
    }

    /// Those from the first call on that fails the test.
    Calls dropWhile(Predicate<Call> test) {
        int place = 0;
        while (place < size() && test.test(call(place))) {
            place++;
        }
        return slice(place, size());
    }

    /// Those that were invoked at or after the first time, and before the second.
    Calls between(long fromNanos, long toNanos) {
        return slice(indexAt(fromNanos), indexAt(Math.max(fromNanos, toNanos)));
    }

    private Calls slice(int fromPlace, int toPlace) {
        return new Calls(table, operations, first + fromPlace, first + toPlace);
    }

    Calls since(long nanos) {
        return between(nanos, Long.MAX_VALUE);
    }

    /// Groups the calls by a name, which must not depend on their times.
    SortedMap<String, Calls> by(Function<Call, String> name) {
        SortedMap<String, Group> byName = new TreeMap<>();
        IdentityHashMap<Call, Group> byShape = new IdentityHashMap<>();
        Function<Call, Group> findGroup =
                shape -> byName.computeIfAbsent(name.apply(shape), _ -> new Group());
        for (int i = first; i < end; i++) {
            byShape.computeIfAbsent(table.shape(operations[i]), findGroup).size++;
        }
        if (byName.size() == 1) {
            return new TreeMap<>(Map.of(byName.firstKey(), this));
        }
        for (int i = first; i < end; i++) {
            byShape.computeIfAbsent(table.shape(operations[i]), findGroup).add(operations[i]);
        }
        SortedMap<String, Calls> groups = new TreeMap<>();
        byName.forEach((key, group) -> groups.put(key, new Calls(table, group.operations)));
        return groups;
    }

    /// The operations of a group. They are counted before they are added, so that the array never has to grow.
    private static final class Group {
        int size;
        int[] operations = {};
        private int added;

        void add(int operation) {
            if (added == 0) {
                operations = new int[size];
            }
            operations[added++] = operation;
        }
    }

    /// One group for each node and kind of call.
    Collection<Calls> byNodeAndKind() {
        return by(Call::node).values().stream()
                .flatMap(ofNode -> ofNode.by(Call::kind).values().stream())
                .toList();
    }

    /// Many systems serve reads before they have recovered. All calls, if none is known to write.
    Calls writes() {
        Calls writes = where(call -> call.kind().equals(Call.WRITE));
        return writes.isEmpty() ? this : writes;
    }

    /// The longest sequences of consecutive calls that pass the test.
    List<Calls> runsOf(Predicate<Call> test) {
        List<Calls> runs = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= size(); i++) {
            if (i == size() || !test.test(call(i))) {
                if (start < i) {
                    runs.add(slice(start, i));
                }
                start = i + 1;
            }
        }
        return runs;
    }

    /// The time from the first invocation to the last.
    long spanNanos() {
        return isEmpty() ? 0 : last().fromNanos() - call(0).fromNanos();
    }

    boolean any(Predicate<Call> test) {
        return !dropWhile(test.negate()).isEmpty();
    }

    int size() {
        return end - first;
    }

    boolean isEmpty() {
        return size() == 0;
    }

    Call last() {
        return list().getLast();
    }

    private int indexAt(long nanos) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (table.fromNanos(operations[first + middle]) < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
