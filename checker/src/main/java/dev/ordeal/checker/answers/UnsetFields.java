package dev.ordeal.checker.answers;

import dev.ordeal.checker.answers.SecondReading.Weight;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the fields that an operation may never set. Go writes every field of a struct, so if all operations share one struct for their
/// answers, each `delete` says `"Found": false`. The signs are that the field is always false or 0, and that other operations have it too.
public final class UnsetFields {
    /// By the name of a field, and by the table of an operation: whether all its answers have the zero value there.
    private final Map<String, Map<AnswerTable, Boolean>> alwaysZero = new LinkedHashMap<>();

    /// Records the fields of one answer.
    public void add(AnswerTable table, Fields answer) {
        answer.all()
                .forEach((name, value) -> {
                    if (value != null && saysThatNothingHappened(name)) {
                        boolean isZero = isZero(value) && !answer.isUnusedFlag(name, table.f);
                        alwaysZero
                                .computeIfAbsent(name, first -> new HashMap<>())
                                .merge(table, isZero, Boolean::logicalAnd);
                    }
                });
    }

    private static boolean isZero(@Nullable Object value) {
        return Boolean.FALSE.equals(value) || Long.valueOf(0).equals(value);
    }

    /// Whether the zero value of this field says so.
    private static boolean saysThatNothingHappened(String name) {
        return Fields.matches(name, Fields.CHANGED + "|n|count")
                || Fields.status(name, false) != Status.DONE;
    }

    /// Gives each table the second reading in which its unset fields are ignored.
    public void suggestReadings() {
        alwaysZero.forEach((name, tables) ->
                tables.forEach((table, isZero) -> {
                    if (isZero
                            && tables.size() > 1
                            && !isOwnField(name, table)
                            && !table.rules.names(name)) {
                        // If no write counts as done, a lost one goes unnoticed.
                        table.suggest(
                                table.row == Row.WRITE ? Weight.STRONG : Weight.USUAL,
                                "." + name + "=ignored");
                    }
                }));
    }

    /// Whether an operation cannot do without the field, so that its zero value is an answer.
    private static boolean isOwnField(String name, AnswerTable table) {
        if (Fields.matches(name, Fields.CODE + "|ok")) {
            return true;
        }
        return switch (table.row) {
            case WRITE -> name.matches("n|count");
            case DELETE, SUM -> false;
            case READ, SWAP -> !Fields.matches(name, Fields.FOUND + "|" + Fields.COMPARED);
            case CAS, LOCK, ATTEMPT ->
                    !Fields.matches(name, Fields.FOUND + "|deleted|removed|existed");
            default -> true;
        };
    }
}
