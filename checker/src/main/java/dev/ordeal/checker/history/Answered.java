package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The operations of a history while their [Answers] are read: what is known of them, and the ways to change what came of one.
final class Answered {
    final Columns columns;
    final Values values;
    final int yes;
    final int no;
    final int zero;
    final int one;

    /// Operations whose answer says in so many words that they were done, and those of them that also changed something.
    final BitSet affirmed = new BitSet();

    final BitSet changed = new BitSet();

    /// Operations whose answer is a value, and no code.
    final BitSet settled = new BitSet();

    final Set<String> notes = new LinkedHashSet<>();

    private final HistoryBuilder builder;

    /// By the number of a name.
    private final @Nullable Reply[] replies;

    private final Denial[] denials;

    /// The values that changes wrote or expected; null until somebody asks.
    private @Nullable BitSet written;

    Answered(HistoryBuilder builder) {
        this.builder = builder;
        columns = builder.columns;
        values = columns.values;
        yes = values.of(true);
        no = values.of(false);
        zero = values.ofLong(0);
        one = values.ofLong(1);
        int names = Arrays.stream(columns.f, 0, columns.size).max().orElse(0) + 1;
        replies = new Reply[names];
        denials = new Denial[names];
        for (int i = 0; i < columns.size; i++) {
            int f = columns.f[i];
            if (denials[f] == null) {
                Reply own = columns.vocabulary.replies().get(f(i));
                replies[f] = own == null && columns.verbatim ? Reply.usual(f(i)) : own;
                denials[f] = columns.vocabulary.denial(f(i));
            }
        }
    }

    String f(int i) {
        return String.valueOf(columns.names.get(columns.f[i]));
    }

    /// Null if the answers of this operation are left to its model.
    @Nullable Reply reply(int i) {
        return columns.f[i] < replies.length ? replies[columns.f[i]] : null;
    }

    Denial denial(int i) {
        return denials[columns.f[i]];
    }

    boolean isOk(int i) {
        return columns.outcome[i] == HistoryBuilder.OK;
    }

    int answer(int i) {
        return columns.result[i];
    }

    void answer(int i, int value) {
        columns.result[i] = value;
    }

    IntStream all(IntPredicate which) {
        return IntStream.range(0, columns.size).filter(which);
    }

    BitSet written() {
        if (written == null) {
            written = writtenBy(i -> true);
        }
        return written;
    }

    BitSet writtenBy(IntPredicate which) {
        BitSet all = new BitSet();
        Steps steps = new Steps(values);
        for (int i = 0; i < columns.size; i++) {
            if (columns.argument[i] > Values.ABSENT && reply(i) != Reply.SUM && which.test(i)) {
                if (denial(i) != Denial.MISMATCH || !values.isList(columns.argument[i])) {
                    all.set(columns.argument[i]);
                }
                steps.written(columns.argument[i], 0, (value, key) -> all.set(value));
            }
        }
        return all;
    }

    /// Records what came of an operation that was not done, as its model understands it.
    void denied(int i, Said why) {
        Reply reply = reply(i);
        boolean absent = why == Said.ABSENT;
        boolean observed = absent || why == Said.MISMATCH;
        Denial denial = denial(i);
        if (absent && (reply == Reply.TRUTH || reply == Reply.REMOVAL)) {
            done(i, no);
        } else if (absent && (denial == Denial.NOTHING || asksUnknown(i))) {
            done(i, values.of(columns.nothing));
        } else if (observed && denial == Denial.FALSE) {
            done(i, no);
        } else if (observed && denial == Denial.MISMATCH) {
            ended(i, HistoryBuilder.OBSERVED, "mismatch");
        } else if (isOk(i)) {
            noteRefusedLock(i);
            ended(i, HistoryBuilder.FAILED, absent ? "absent" : "refused");
        }
    }

    void noteRefusedLock(int i) {
        if (reply(i) == Reply.GRANT && denial(i) == Denial.NOT_DONE) {
            notes.add(
                    "refusals of a lock were not judged, because a client may give up while it is free; --model lease-lock judges them");
        }
    }

    private boolean asksUnknown(int i) {
        return denial(i) == Denial.UNKNOWN && columns.argument[i] <= Values.ABSENT;
    }

    private void done(int i, int answer) {
        columns.outcome[i] = HistoryBuilder.OK;
        columns.result[i] = answer;
        settled.set(i);
        if (i < columns.error.length) {
            columns.error[i] = 0;
        }
    }

    /// Nobody knows whether the operation happened.
    void open(int i, String why) {
        ended(i, HistoryBuilder.UNKNOWN, why);
    }

    /// The same because its answer has two usual meanings.
    void ambiguous(int i, String meanings) {
        Object answer = answer(i) == Values.NONE ? "nothing" : values.get(answer(i));
        notes.add(
                "%s answered %s, which may mean %s: its outcome was left open; record true where it was done, and a failure where it was not"
                        .formatted(f(i), answer, meanings));
        open(i, "answered " + answer);
    }

    void ended(int i, byte outcome, String why) {
        columns.outcome[i] = outcome;
        columns.result[i] = Values.NONE;
        builder.error(i, columns.names.ofText(why));
    }
}
