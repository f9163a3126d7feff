package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The steps of the transactions of a history in columns. A transaction has the number of its operation. Keys and versions of keys are
/// small numbers, so that millions fit. A *version* is a key with one of its values (for a list: its last element); version 0 of a key is
/// the initial one.
public final class Transactions {
    static final int APPEND = 0;
    static final int WRITE = 1;
    static final int READ = 2;
    static final int READ_LIST = 3;

    /// A read with an unknown result.
    static final int UNSEEN = 4;

    /// Growing columns. A step may add a version, which needs an entry in a map.
    private static final int BYTES_A_STEP = 140;

    /// The number of elements of a long list in a sentence.
    private static final int SHOWN = 8;

    final History history;
    private final Values values;

    /// The numbers of keys by those of their values, and of versions by key and value.
    private final Map<Integer, Integer> keyNumbers = new HashMap<>();

    private final Map<Long, Integer> versionNumbers = new HashMap<>();
    private final Ints keys = new Ints();
    private final Ints firstStep = new Ints();

    /// By key: its initial version.
    final Ints initial = new Ints();

    /// By version: its key and value, and the transaction and the step that wrote it, or -1.
    final Ints keyOf = new Ints();

    private final Ints valueOf = new Ints();
    final Ints writer = new Ints();
    final Ints writingStep = new Ints();

    /// By step: what it does, its key, and the version that it wrote or read, if that is not a list.
    final Ints kind = new Ints();

    final Ints key = new Ints();
    final Ints version = new Ints();
    private final List<int[]> lists = new ArrayList<>();

    /// Why this history cannot be judged: two transactions wrote the same value to a key.
    @Nullable String ambiguity;

    private @Nullable String changedSteps;

    private Transactions(History history) {
        this.history = history;
        this.values = history.values();
    }

    /// Reads the operations of a history whose values are lists of micro-operations in Jepsen's form: `["append","x",1]`,
    /// `["w","x",1]`, `["r","x",[1,2]]`. The elements or values that are written to a key are unique.
    ///
    /// @throws IllegalArgumentException with the operation that is not, and the reason
    /// @throws Exhausted when the bound is reached
    public static Transactions of(History history, Budget budget) {
        Transactions transactions = new Transactions(history);
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            transactions.add(i, budget);
        }
        return transactions;
    }

    private void add(int t, Budget budget) {
        boolean seen = ok(t) && history.resultId(t) != Values.NONE;
        int forms = seen ? history.resultId(t) : history.argumentId(t);
        if (!values.isList(forms)) {
            throw new IllegalArgumentException(
                    "operation %s is no transaction: its value is %s, not a list of micro-operations"
                            .formatted(t, forms == Values.NONE ? null : values.get(forms)));
        }
        if (seen && changedSteps == null && !hasStepsOf(history.argumentId(t), forms)) {
            changedSteps =
                    "operation %s was invoked as %s, but completed with other steps: %s"
                            .formatted(t, values.get(history.argumentId(t)), values.get(forms));
        }
        firstStep.add(kind.size());
        for (int place = 0; place < values.listSize(forms); place++) {
            int form = values.element(forms, place);
            int size = values.isList(form) ? values.listSize(form) : 0;
            int value = size == 3 ? values.element(form, 2) : Values.ABSENT;
            if (size < 2 || size > 3 || values.element(form, 1) == Values.ABSENT) {
                throw wrong(form);
            }
            budget.take(BYTES_A_STEP + (values.isList(value) ? 4L * values.listSize(value) : 0));
            int key = keyNumber(values.element(form, 1));
            switch (String.valueOf(values.get(values.element(form, 0)))) {
                case "append" -> step(APPEND, key, wrote(t, key, value, form));
                case "w", "write" -> step(WRITE, key, wrote(t, key, value, form));
                case "r", "read" -> {
                    if (!seen) {
                        step(UNSEEN, key, -1);
                    } else if (values.isList(value)) {
                        IntStream places = IntStream.range(0, values.listSize(value));
                        lists.add(
                                places.map(i -> version(key, values.element(value, i))).toArray());
                        step(READ_LIST, key, lists.size() - 1);
                    } else {
                        boolean absent = value == Values.ABSENT;
                        step(READ, key, absent ? initial.get(key) : version(key, value));
                    }
                }
                default -> throw wrong(form);
            }
        }
    }

    /// Describes the first transaction whose completion is not that of its invocation. Only completions are judged, so such a history
    /// cannot be valid.
    public Optional<String> changedSteps() {
        return Optional.ofNullable(changedSteps);
    }

    /// An invocation may leave out its steps, or a value that the server chooses.
    private boolean hasStepsOf(int invoked, int completed) {
        if (!values.isList(invoked) || values.listSize(invoked) == 0) {
            return true;
        }
        int size = values.listSize(invoked);
        return size == values.listSize(completed)
                && IntStream.range(0, size)
                        .allMatch(place ->
                                isSameStep(
                                        values.element(invoked, place),
                                        values.element(completed, place)));
    }

    private boolean isSameStep(int invoked, int completed) {
        if (invoked == completed
                || !values.isList(invoked)
                || !values.isList(completed)
                || Math.min(values.listSize(invoked), values.listSize(completed)) < 2) {
            return true; // A malformed completion gets its own message.
        }
        // "r" and "read", or "w" and "write".
        String function = text(values.element(invoked, 0));
        if (!function.regionMatches(0, text(values.element(completed, 0)), 0, 1)
                || !isSameValue(values.element(invoked, 1), values.element(completed, 1))) {
            return false;
        }
        boolean hasWrittenValue =
                !function.startsWith("r")
                        && values.listSize(invoked) > 2
                        && values.element(invoked, 2) != Values.ABSENT;
        return !hasWrittenValue
                || (values.listSize(completed) > 2
                        && isSameValue(values.element(invoked, 2), values.element(completed, 2)));
    }

    private boolean isSameValue(int one, int other) {
        return one == other || text(one).equals(text(other));
    }

    private String text(int value) {
        return String.valueOf(values.get(value));
    }

    private IllegalArgumentException wrong(int form) {
        return new IllegalArgumentException(
                "micro-operation %s is none of [\"append\",key,element], [\"w\",key,value], [\"r\",key,seen]"
                        .formatted(values.get(form)));
    }

    private void step(int kind, int key, int version) {
        this.kind.add(kind);
        this.key.add(key);
        this.version.add(version);
    }

    private int keyNumber(int value) {
        return keyNumbers.computeIfAbsent(
                value,
                unseen -> {
                    keys.add(value);
                    initial.add(newVersion(keys.size() - 1, Values.NONE));
                    return keys.size() - 1;
                });
    }

    private int version(int key, int value) {
        return versionNumbers.computeIfAbsent(
                ((long) key << 32) | value, pair -> newVersion(key, value));
    }

    private int newVersion(int key, int value) {
        keyOf.add(key);
        valueOf.add(value);
        writer.add(-1);
        writingStep.add(-1);
        return keyOf.size() - 1;
    }

    private int wrote(int t, int key, int value, int form) {
        if (value == Values.ABSENT) {
            throw wrong(form);
        }
        int version = version(key, value);
        int before = writer.get(version);
        if (before >= 0 && ambiguity == null) {
            ambiguity =
                    "%s was written to %s by operation %s and by operation %s: so it is unknown which of them a read saw; let every write have a value of its own"
                            .formatted(values.get(value), keyName(key), before, t);
        }
        writer.set(version, t);
        writingStep.set(version, kind.size());
        return version;
    }

    int size() {
        return firstStep.size();
    }

    int keyCount() {
        return keys.size();
    }

    /// The id of a key among the values of the history.
    int keyId(int key) {
        return keys.get(key);
    }

    int versionCount() {
        return keyOf.size();
    }

    boolean isInitial(int version) {
        return valueOf.get(version) == Values.NONE;
    }

    boolean ok(int t) {
        return history.outcome(t) == Outcome.OK;
    }

    boolean failed(int t) {
        return history.outcome(t) == Outcome.FAILED;
    }

    IntStream steps(int t) {
        return IntStream.range(firstStep(t), endStep(t));
    }

    int firstStep(int t) {
        return firstStep.get(t);
    }

    int endStep(int t) {
        return t + 1 < size() ? firstStep.get(t + 1) : kind.size();
    }

    boolean writes(int step) {
        return kind.get(step) == APPEND || kind.get(step) == WRITE;
    }

    int[] list(int step) {
        return lists.get(version.get(step));
    }

    /// Returns `key 7`, because a bare number in a sentence could be a value too.
    String keyName(int key) {
        return "key " + Descriptions.value(values.get(keys.get(key)));
    }

    String valueName(int version) {
        return isInitial(version)
                ? "the initial state"
                : Descriptions.value(values.get(valueOf.get(version)));
    }

    String show(int[] list) {
        StringJoiner shown = new StringJoiner(" ", "[", "]");
        if (list.length > SHOWN) {
            shown.add("…");
        }
        for (int i = Math.max(0, list.length - SHOWN); i < list.length; i++) {
            shown.add(valueName(list[i]));
        }
        return shown.toString();
    }
}
