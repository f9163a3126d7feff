package dev.ordeal.checker.reach;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Calls in the order of their invocations.
record Calls(List<Call> list) {
    Calls where(Predicate<Call> test) {
        return new Calls(list.stream().filter(test).toList());
    }

    /// Those that were invoked at or after the first time, and before the second.
    Calls between(long fromNanos, long toNanos) {
        return new Calls(list.subList(indexAt(fromNanos), indexAt(Math.max(fromNanos, toNanos))));
    }

    Calls since(long nanos) {
        return between(nanos, Long.MAX_VALUE);
    }

    SortedMap<String, Calls> by(Function<Call, String> name) {
        return list.stream()
                .collect(
                        Collectors.groupingBy(
                                name,
                                TreeMap::new,
                                Collectors.collectingAndThen(Collectors.toList(), Calls::new)));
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
        int first = 0;
        for (int i = 0; i <= list.size(); i++) {
            if (i == list.size() || !test.test(list.get(i))) {
                if (first < i) {
                    runs.add(new Calls(list.subList(first, i)));
                }
                first = i + 1;
            }
        }
        return runs;
    }

    /// The time from the first invocation to the last.
    long spanNanos() {
        return isEmpty() ? 0 : last().fromNanos() - list.getFirst().fromNanos();
    }

    boolean any(Predicate<Call> test) {
        return list.stream().anyMatch(test);
    }

    int size() {
        return list.size();
    }

    boolean isEmpty() {
        return list.isEmpty();
    }

    Call last() {
        return list.getLast();
    }

    private int indexAt(long nanos) {
        int low = 0;
        int high = list.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (list.get(middle).fromNanos() < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
