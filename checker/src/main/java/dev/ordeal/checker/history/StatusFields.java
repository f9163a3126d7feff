package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.Status;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the [Fields] of a line say about its outcome, for the readers of formats. Their names are [plain][FieldNames#plain].
public final class StatusFields {
    /// Does nothing, because no line changes the meaning of another. Released code calls it.
    public void look(Map<String, @Nullable Object> fields) {}

    /// What the fields say together.
    ///
    /// @throws HistoryFormatException if a status is no usual word
    public Said said(Map<String, @Nullable Object> fields) {
        Status status = new Fields(fields).status();
        fields.forEach((name, value) -> {
            if (status == Status.UNCLEAR && Fields.status(name, value) == status) {
                throw new HistoryFormatException(
                        "the %s \"%s\" does not say whether the operation happened: write ok, fail, or info if nobody knows"
                                .formatted(name, value));
            }
        });
        return Said.valueOf(status.name());
    }

    public @Nullable Object error(Map<String, @Nullable Object> fields) {
        return new Fields(fields).error();
    }

    public boolean unmet(Map<String, @Nullable Object> fields) {
        return new Fields(fields).unmet();
    }

    public boolean knows(String name, @Nullable Object value) {
        return Fields.isStatus(name, value);
    }
}
