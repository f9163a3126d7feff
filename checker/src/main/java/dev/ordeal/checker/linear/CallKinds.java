package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Call;
import org.jspecify.annotations.Nullable;

/// The operations of a part that look the same to a model are of one kind. Kinds are numbered in the order of their first appearance.
final class CallKinds {
    /// A search needs a call while its operations are open. The calls of a long history would take most of the memory.
    private static final int MOST_KEPT = 1 << 12;

    private static final int BYTES_A_CALL = 250;
    private static final int BYTES_A_KIND = 30;

    private final History history;
    private final boolean byKey;
    private final int[] kindOf;

    /// For each kind, its first operation in the history.
    private final int[] first;

    private final int count;

    /// For each kind, its [#family] plus one; 0 until that is asked for.
    private final int[] families;

    private final LongIntMap familyNumbers;

    /// The calls that were used last, each at the lowest bits of its kind.
    private final @Nullable Call[] kept;

    private final int[] keptKinds;

    /// @param byKey whether all operations of the part have one key, which then tells nothing apart
    CallKinds(Part part, boolean byKey, Budget budget) {
        history = part.history();
        this.byKey = byKey;
        budget.take(2L * Integer.BYTES * part.size());
        kindOf = new int[part.size()];
        first = new int[part.size()];
        Numbering numbering = new Numbering(budget);
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            int operation = part.operation(i);
            int known = numbering.size();
            kindOf[i] = numbering.of(hash(operation), kind -> isSame(first[kind], operation));
            if (kindOf[i] == known) {
                budget.take(known < MOST_KEPT ? BYTES_A_CALL : BYTES_A_KIND);
                first[known] = operation;
            }
        }
        count = numbering.size();
        families = new int[count];
        familyNumbers = new LongIntMap(budget);
        kept = new Call[Math.min(count, MOST_KEPT)];
        keptKinds = new int[kept.length];
    }

    private int hash(int operation) {
        int values = history.argumentId(operation) * 0x85EBCA6B + history.resultId(operation);
        return (values * 0xC2B2AE35 + key(operation)) * 31 + history.fId(operation);
    }

    private int key(int operation) {
        return byKey ? 0 : history.keyId(operation);
    }

    private boolean isSame(int one, int other) {
        return history.fId(one) == history.fId(other)
                && key(one) == key(other)
                && history.argumentId(one) == history.argumentId(other)
                && history.resultId(one) == history.resultId(other)
                && history.outcome(one) == history.outcome(other);
    }

    int count() {
        return count;
    }

    /// The kind of an operation, for its place in the part.
    int of(int i) {
        return kindOf[i];
    }

    /// Returns the family of a kind, as a small number. A family has one operation and outcome, and one result if that is absent or a
    /// boolean. Its calls usually all change the state, or none does: refused withdrawals, say, or dequeues that found nothing.
    int family(int kind) {
        if (families[kind] == 0) {
            int operation = first[kind];
            int result = history.resultId(operation);
            boolean isFlag = result <= Values.ABSENT || history.values().isBoolean(result);
            int outcome =
                    switch (history.outcome(operation)) {
                        case OK -> 0;
                        case FAILED -> 1;
                        case UNKNOWN -> 2;
                    };
            long name = (long) history.fId(operation) << 2 | outcome;
            families[kind] = familyNumbers.number(name << 32 | (isFlag ? result + 2 : 0));
        }
        return families[kind] - 1;
    }

    String f(int kind) {
        return history.f(first[kind]);
    }

    Call call(int kind) {
        int place = kind & (MOST_KEPT - 1);
        Call call = kept[place];
        if (call == null || keptKinds[place] != kind) {
            call = Call.of(history, first[kind]);
            kept[place] = call;
            keptKinds[place] = kind;
        }
        return call;
    }
}
