package dev.ordeal.checker.history;

import static dev.ordeal.checker.history.BareAnswers.all;
import static dev.ordeal.checker.history.BareAnswers.any;
import static dev.ordeal.checker.history.BareAnswers.those;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Decides what the numbers mean that acquisitions of a lock answer: true and false, fencing tokens, or 0 for success. What clients
/// did next tells: who got a lock releases it, and who is refused meets another holder.
final class LockNumbers {
    private record Use(int process, int key) {}

    private final Answered operations;
    private final Columns columns;
    private final int[] acquires;
    private final int[] numbers;

    /// Acquisitions after which their process released the lock, and those during which another one may have held it.
    private final BitSet released = new BitSet();

    private final BitSet contended = new BitSet();

    /// Those after which their process asked to release it, whatever came of that.
    private final BitSet followed = new BitSet();

    /// @param numbers those of the acquisitions that answered a number
    LockNumbers(Answered operations, int[] acquires, int[] numbers) {
        this.operations = operations;
        this.columns = operations.columns;
        this.acquires = acquires;
        this.numbers = numbers;
    }

    /// Returns whether 0 means success.
    ///
    /// @param returnCodes whether it does for other operations
    boolean read(boolean returnCodes) {
        Arrays.stream(numbers)
                .filter(i -> number(i) < 0)
                .forEach(i -> operations.ambiguous(i, "a refusal or any error"));
        int[] valid = those(numbers, operations::isOk);
        int[] zeros = those(valid, i -> number(i) == 0);
        boolean truths = all(valid, i -> number(i) <= 1);
        if (zeros.length == 0) {
            if (truths && valid.length > 0 && releasesAnswerOne()) {
                Arrays.stream(valid).forEach(this::granted);
            }
            return false;
        }
        followHolders();
        String f = operations.f(zeros[0]);
        boolean used = any(zeros, released::get);
        if (zeros.length == valid.length && !any(acquires, operations.affirmed::get)) {
            for (int i : zeros) {
                if (used || returnCodes) {
                    operations.notes.add(f + " always answered 0, which was taken for success");
                    operations.answer(i, Values.NONE);
                } else {
                    operations.ambiguous(i, "success or a refusal");
                }
            }
            return used;
        }
        int[] others = those(valid, i -> number(i) != 0);
        if (areReturnCodes(zeros, others)) {
            operations.notes.add(
                    "clients released only after %s answered 0: that was taken for success, and other numbers for refusals"
                            .formatted(f));
            Arrays.stream(zeros).forEach(i -> operations.answer(i, Values.NONE));
            Arrays.stream(others).forEach(i -> operations.denied(i, Said.MISMATCH));
            return true;
        }
        boolean refuses =
                any(zeros, i -> contended.get(i) && !released.get(i))
                        || (truths && (!used || releasesAnswerOne()));
        if (refuses) {
            operations.notes.add("the answer 0 of " + f + " was taken for a refusal");
            Arrays.stream(valid).filter(i -> truths && number(i) == 1).forEach(this::granted);
            Arrays.stream(zeros).forEach(i -> operations.denied(i, Said.MISMATCH));
        } else {
            operations.notes.add(
                    "the answer 0 of %s was taken for a fencing token; record false for a refusal"
                            .formatted(f));
        }
        return false;
    }

    /// Whether clients released one lock several times after the answer 0, and never after the only other number, such as `EBUSY`.
    private boolean areReturnCodes(int[] zeros, int[] others) {
        int[] used = those(zeros, followed::get);
        return Arrays.stream(used).map(i -> columns.key[i]).distinct().count() < used.length
                && Arrays.stream(others).map(operations::answer).distinct().count() == 1
                && !any(others, followed::get)
                && operations
                        .all(i -> releases(i) && operations.isOk(i))
                        .allMatch(i -> operations.answer(i) == operations.zero);
    }

    private void granted(int i) {
        operations.affirmed.set(i);
        operations.answer(i, Values.NONE);
    }

    private boolean releasesAnswerOne() {
        return operations
                .all(this::releases)
                .anyMatch(i ->
                        operations.answer(i) == operations.one
                                && columns.argument[i] != operations.one);
    }

    private boolean releases(int i) {
        return operations.reply(i) == Reply.SUCCESS
                && (operations.f(i).equals("release") || operations.f(i).equals("unlock"));
    }

    private void followHolders() {
        Map<Use, Integer> last = new HashMap<>();
        Map<Integer, Integer> holders = new HashMap<>();
        for (int i = 0; i < columns.size; i++) {
            Use use = new Use(columns.process[i], columns.key[i]);
            if (operations.reply(i) == Reply.GRANT) {
                contended.set(i, holders.getOrDefault(use.key, 0) > 0);
                Integer before = last.put(use, i);
                boolean held = before != null && holds(before);
                holders.merge(use.key, (holds(i) ? 1 : 0) - (held ? 1 : 0), Integer::sum);
            } else if (releases(i) && last.containsKey(use)) {
                int acquire = last.remove(use);
                followed.set(acquire);
                released.set(acquire, operations.isOk(i) && !deniesRelease(i, acquire));
                holders.merge(use.key, holds(acquire) ? -1 : 0, Integer::sum);
            }
        }
    }

    /// A client may release in any case, and be told that it had nothing.
    private boolean deniesRelease(int release, int acquire) {
        int answer = operations.answer(release);
        return answer == operations.no
                || (answer == operations.zero
                        && operations.answer(acquire) == operations.zero
                        && any(numbers, i -> operations.answer(i) == operations.one));
    }

    private boolean holds(int acquire) {
        int answer = operations.answer(acquire);
        return columns.outcome[acquire] != HistoryBuilder.FAILED
                && answer != operations.zero
                && answer != operations.no;
    }

    private long number(int i) {
        return operations.values.asLong(operations.answer(i));
    }
}
