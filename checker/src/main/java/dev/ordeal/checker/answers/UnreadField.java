package dev.ordeal.checker.answers;

import java.util.Set;

/// A field of requests that the model does not read, and that may matter: a condition, a token, or a part of the key.
///
/// @param path as `--fields` names it: `Input.IfMatch`
/// @param f the operation whose requests have it
/// @param line of the first such request
/// @param mayHideViolation whether a valid verdict is in doubt
/// @param excusedKeys the keys, as texts, on which the field may explain a violation
/// @param mayBeExpected whether the format and the model allow it to be the value that a conditional write expects
public record UnreadField(
        String path,
        String f,
        long line,
        boolean mayHideViolation,
        Set<String> excusedKeys,
        boolean mayBeExpected) {
    public UnreadField {
        excusedKeys = Set.copyOf(excusedKeys);
    }

    /// The [plain][Fields#plainName] name of the field at the end of a path.
    public static String nameOf(String path) {
        return Fields.plainName(path.substring(path.lastIndexOf('.') + 1));
    }

    public String name() {
        return nameOf(path);
    }
}
