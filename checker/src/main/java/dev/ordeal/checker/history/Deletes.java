package dev.ordeal.checker.history;

import static dev.ordeal.checker.history.BareAnswers.all;
import static dev.ordeal.checker.history.BareAnswers.any;
import static dev.ordeal.checker.history.BareAnswers.those;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/// Finds out whether deletes say what they found. Those that answer whether there was something are `delete-if-present`, and those that
/// answer what it was are `get-and-delete`. The others stay, and fit whatever was there.
final class Deletes {
    private static final String IF_PRESENT = "delete-if-present";
    private static final String GETS = "get-and-delete";

    private final Answered operations;
    private final Columns columns;
    private final int[] deletes;

    Deletes(Answered operations, int[] deletes) {
        this.operations = operations;
        this.columns = operations.columns;
        this.deletes = those(deletes, operations::isOk);
    }

    /// @param returnCodes whether other changes answer 0 for success
    /// @param receipts what writes answer for success
    void read(boolean returnCodes, BitSet receipts) {
        if (columns.plainDeletes || !columns.vocabulary.operations().containsKey(IF_PRESENT)) {
            Arrays.stream(deletes)
                    .filter(i -> operations.answer(i) == operations.no)
                    .forEach(i -> operations.ended(i, HistoryBuilder.FAILED, "absent"));
            return;
        }
        if (answerValues()) {
            Arrays.stream(deletes)
                    .filter(i -> operations.answer(i) != Values.NONE)
                    .forEach(i ->
                            rename(i, operations.answer(i) == operations.no ? IF_PRESENT : GETS));
            return;
        }
        boolean counts = !returnCodes && answerCounts();
        boolean tells = any(deletes, i -> foundNothing(i, counts));
        boolean noted = false;
        for (int i : deletes) {
            int answer = operations.answer(i);
            boolean plain = answer == operations.yes || (counts && answers(i, operations.one));
            boolean silent = answer <= Values.ABSENT || answer == columns.argument[i];
            if (foundNothing(i, counts)) {
                found(i, operations.no);
            } else if (operations.changed.get(i) || (tells && (plain || silent))) {
                found(i, operations.yes);
            } else if (plain && answer == operations.one && !receipts.get(answer)) {
                found(i, operations.yes);
            } else if (returnCodes && answers(i, operations.one)) {
                operations.ambiguous(i, "an error, or that it deleted one key");
            } else if (!silent && !receipts.get(answer) && !noted) {
                noted = true;
                operations.notes.add(
                        "delete answered %s, and nothing shows that this says whether the key was there: it was not judged; if it does, add --operations delete=%s"
                                .formatted(operations.values.get(answer), IF_PRESENT));
            }
        }
    }

    /// Whether 1 and 0 say how many keys were deleted. They may also be revisions, or the only values that were written.
    private boolean answerCounts() {
        Values values = operations.values;
        IntPredicate larger =
                i ->
                        values.isLong(operations.answer(i))
                                && values.asLong(operations.answer(i)) > 1
                                && answers(i, operations.answer(i));
        if (!any(deletes, i -> answers(i, operations.one)) || any(deletes, larger)) {
            return false;
        }
        BitSet written = operations.written();
        return !(written.get(operations.zero)
                && written.get(operations.one)
                && written.cardinality() == 2);
    }

    private boolean foundNothing(int i, boolean counts) {
        return operations.answer(i) == operations.no || (counts && answers(i, operations.zero));
    }

    private boolean answers(int i, int code) {
        return operations.answer(i) == code
                && columns.argument[i] != code
                && !operations.settled.get(i);
    }

    /// Whether some answers can only be values, and all were written to their keys.
    private boolean answerValues() {
        int[] answering =
                those(
                        deletes,
                        i ->
                                operations.answer(i) > Values.ABSENT
                                        && operations.answer(i) != operations.no
                                        && operations.answer(i) != columns.argument[i]);
        List<Integer> codes = List.of(operations.zero, operations.one, operations.yes);
        if (all(answering, i -> codes.contains(operations.answer(i)))) {
            return false;
        }
        Set<List<Integer>> written = new HashSet<>();
        Steps steps = new Steps(operations.values);
        for (int i = 0; i < columns.size; i++) {
            written.add(List.of(columns.key[i], columns.argument[i]));
            steps.written(
                    columns.argument[i], columns.key[i], (v, key) -> written.add(List.of(key, v)));
        }
        return all(answering, i -> written.contains(List.of(columns.key[i], operations.answer(i))));
    }

    private void found(int i, int present) {
        operations.answer(i, present);
        rename(i, IF_PRESENT);
    }

    private void rename(int i, String f) {
        columns.f[i] = columns.names.ofText(f);
    }
}
