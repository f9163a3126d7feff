package dev.ordeal.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds to a history what its keys held before the first operation.
public final class Before extends HistoryCopy {
    private static final String PROCESS = "initial";

    /// What a transaction reads from a key that lost what it held. Nobody wrote it.
    private static final String LOST = "absent";

    private final Map<String, @Nullable Object> values;

    private Before(History history, Map<String, @Nullable Object> values) {
        super(history);
        this.values = values;
    }

    /// Whether any of these names is a key of the history.
    public static boolean hasKey(History history, Set<String> names) {
        return keys(history).stream().anyMatch(key -> names.contains(key.toString()));
    }

    /// The keys of all operations and of their steps.
    public static List<Object> keys(History history) {
        Steps steps = new Steps(history.values());
        BitSet keys = new BitSet();
        for (int i = 0; i < history.size(); i++) {
            if (history.keyId(i) >= 0) {
                keys.set(history.keyId(i));
            }
            steps.keys(history.argumentId(i), keys);
            if (history.columns.how.model().equals("multi-register")) {
                steps.keys(history.resultId(i), keys);
            }
        }
        return keys.stream().mapToObj(key -> history.values().get(key, "null")).toList();
    }

    /// The name of an operation's key in a map of values; `absent` if the history has only one object.
    public static String nameOfKey(History history, int i) {
        return Objects.toString(history.key(i), "absent");
    }

    /// The same history, in which a first client wrote these values.
    ///
    /// @param f the operation that writes; one that adds is repeated for each element of a list
    public static History written(
            History history, Map<String, @Nullable Object> values, String f, boolean adds) {
        Before before = new Before(history, values);
        Map<String, @Nullable Object> keys = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            keys.putIfAbsent(nameOfKey(history, i), history.key(i));
        }
        long now = history.size() == 0 ? 0 : history.invokedNanos(0);
        values.forEach((name, value) -> {
            List<?> each = adds && value instanceof List<?> list ? list : Arrays.asList(value);
            for (Object one : each) {
                Object key = keys.getOrDefault(name, name);
                before.copy.invoke(now, PROCESS, f, key, new Result.Value(one), null, null);
                before.copy.ok(now, PROCESS, new Result.Unknown());
                before.copy.separate();
            }
        });
        before.copyAll();
        Spellings.unify(before.copy.columns).forEach(before.copy::note);
        return before.finished("what --initial says was written first, by the process " + PROCESS)
                .with(history.doubts().after(other -> written(other, values, f, adds)));
    }

    /// The same transactions, for which a key that nobody wrote is absent: where they read what it held at first, they read nothing.
    public static History hidden(History history, Map<String, @Nullable Object> values) {
        Before before = new Before(history, values);
        for (int i = 0; i < history.size(); i++) {
            before.requireOwn(history.argument(i));
        }
        before.copyAll();
        return before.finished(
                        "a key that --initial names was not written yet where a transaction read that value")
                .with(history.doubts().after(other -> hidden(other, values)));
    }

    /// Otherwise nobody knows which of the two a transaction read.
    private void requireOwn(@Nullable Object argument) {
        for (Object each : argument instanceof List<?> steps ? steps : List.of()) {
            if (each instanceof List<?> step
                    && step.size() == 3
                    && Set.of("w", "write").contains(String.valueOf(step.get(0)))
                    && values.containsKey(String.valueOf(step.get(1)))
                    && same(values.get(String.valueOf(step.get(1))), step.get(2))) {
                throw new IllegalArgumentException(
                        "%s held %s at the beginning, and a transaction wrote the same: so it is unknown which of them a read saw; let every write have a value of its own"
                                .formatted(step.get(1), step.get(2)));
            }
        }
    }

    private void copyAll() {
        int[] operationAt = history.operationByRank();
        for (int rank = 0; rank < operationAt.length; rank++) {
            event(rank, operationAt[rank]);
        }
    }

    @Override
    void complete(int i, String process, Result answer, long now) {
        boolean steps = history.f(i).equals("txn") && answer instanceof Result.Value;
        super.complete(i, process, steps ? hidden(answer) : answer, now);
    }

    private Result hidden(Result answer) {
        if (!(answer instanceof Result.Value(Object value)) || !(value instanceof List<?> steps)) {
            return answer;
        }
        List<@Nullable Object> hidden = new ArrayList<>();
        Set<String> own = new HashSet<>();
        for (Object each : steps) {
            if (!(each instanceof List<?> step) || step.size() != 3) {
                hidden.add(each);
                continue;
            }
            String key = String.valueOf(step.get(1));
            boolean reads = Set.of("r", "read").contains(String.valueOf(step.get(0)));
            boolean register = !(values.get(key) instanceof List);
            if (reads && values.containsKey(key) && !(register && own.contains(key))) {
                hidden.add(Arrays.asList(step.get(0), step.get(1), seen(key, step.get(2))));
            } else {
                own.add(key);
                hidden.add(each);
            }
        }
        return new Result.Value(hidden);
    }

    private @Nullable Object seen(String key, @Nullable Object value) {
        Object first = values.get(key);
        if (first instanceof List<?> begin) {
            List<?> list = value instanceof List<?> elements ? elements : List.of();
            boolean begins =
                    list.size() >= begin.size() && same(list.subList(0, begin.size()), begin);
            return begins ? list.subList(begin.size(), list.size()) : List.of(LOST);
        }
        return value == null && first != null ? LOST : same(value, first) ? null : value;
    }

    /// Databases answer numbers as texts.
    private boolean same(@Nullable Object a, @Nullable Object b) {
        return history.hasStrictTypes()
                ? copy.values().of(a) == copy.values().of(b)
                : Objects.toString(a).equals(Objects.toString(b));
    }
}
