package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The rules of `--fields` for one file. They rename the user's fields to the names that every reader knows.
final class FieldRoles {
    private static final Pattern KEYWORD = Pattern.compile("(?<=:)[A-Za-z][\\w/-]*");
    private static final String IGNORED = "ignored";
    private static final List<String> TIMES = List.of("time", "start", "end", "duration");

    /// A file of a run without errors or without a `cas` may lack these.
    private static final List<String> OPTIONAL =
            List.of("error", "expected", "new", "version", "node", IGNORED);

    private static final List<String> ROLES =
            List.of(
                    "client process op f type key value expected new result status error time start end duration version node index ignored"
                            .split(" "));

    /// Our name for each of the user's fields.
    private final Map<String, String> names = new LinkedHashMap<>();

    private final Set<String> seen = new HashSet<>();
    private final Map<String, Boolean> replaced = new HashMap<>();

    /// @throws IllegalArgumentException if one is no rule
    FieldRoles(List<String> rules) {
        for (String rule : rules) {
            String[] sides = rule.strip().split("\\s*=\\s*", -1);
            if (sides.length != 2 || !ROLES.contains(sides[1])) {
                throw new IllegalArgumentException(
                        "--fields %s is not FIELD=ROLE, such as op_type=op: the roles are %s"
                                .formatted(rule, String.join(", ", ROLES)));
            }
            if (names.put(sides[0], ourName(sides[0], sides[1])) != null) {
                throw new IllegalArgumentException("--fields names " + sides[0] + " twice");
            }
        }
    }

    /// A time keeps the unit at the end of its name.
    private static String ourName(String field, String role) {
        if (TIMES.contains(role)) {
            String lastWord = Fields.plainName(field.replaceFirst(".*([-_ .]|[a-z](?=[A-Z]))", ""));
            return lastWord.matches(TimeUnits.SUFFIX) && !lastWord.isEmpty()
                    ? role + "_" + lastWord
                    : role;
        }
        return switch (role) {
            case "client" -> "process";
            case "op" -> "f";
            default -> role;
        };
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /// The name of a field after the renaming. One whose role the user gave to another field gets a name that no reader knows.
    String name(String field) {
        String name = names.get(field);
        if (name != null) {
            return name.equals(IGNORED) ? field + " (ignored)" : name;
        }
        boolean isReplaced =
                replaced.computeIfAbsent(
                        field,
                        first ->
                                names.values().stream()
                                        .anyMatch(ours ->
                                                ours.equals("type")
                                                        ? field.equals(ours)
                                                        : Formats.FOREIGN.haveSameRole(
                                                                Fields.plainName(field),
                                                                Fields.plainName(ours))));
        return isReplaced ? field + " (replaced)" : field;
    }

    /// An object with its fields renamed.
    Map<String, @Nullable Object> apply(Map<?, ?> object) {
        Map<String, @Nullable Object> renamed = new LinkedHashMap<>();
        object.forEach((key, value) -> {
            String field = String.valueOf(key);
            if (!take(field, value, renamed)) {
                // In a line with a whole operation, `type` would name the operation.
                boolean isEventType =
                        field.equals("type")
                                && !names.containsValue("type")
                                && Fields.matches(
                                        JepsenEvents.type(String.valueOf(value)),
                                        "invoke|ok|fail|info");
                renamed.put(isEventType ? field : name(field), value);
            }
        });
        return renamed;
    }

    /// Adds what the rules take from a field or from the objects in it, and returns whether there is such a rule.
    private boolean take(
            String path, @Nullable Object value, Map<String, @Nullable Object> renamed) {
        if (names.containsKey(path)) {
            seen.add(path);
            Object other = renamed.putIfAbsent(name(path), value);
            if (other != null && value != null && !other.equals(value)) {
                throw new HistoryFormatException(
                        "--fields gives %s the role of another field in this line, and they differ: %s and %s"
                                .formatted(path, value, other));
            }
            return true;
        }
        if (!(value instanceof Map<?, ?> inner)
                || names.keySet().stream().noneMatch(field -> field.startsWith(path + "."))) {
            return false;
        }
        // The other parts may have usual names, such as `error`.
        inner.forEach((key, part) -> {
            if (!take(path + "." + key, part, renamed) && !names.containsKey(String.valueOf(key))) {
                renamed.putIfAbsent(name(String.valueOf(key)), part);
            }
        });
        return true;
    }

    /// Renames the keywords in a text of EDN, exactly enough to find its times.
    String inEdn(String text) {
        return KEYWORD.matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(name(word.group())));
    }

    /// The name of a table's column after the renaming.
    String column(String name) {
        seen.add(name);
        return name(name);
    }

    /// Notes about the rules that no line has used.
    ///
    /// @throws HistoryFormatException if the history needs such a field
    List<String> unusedRules() {
        List<String> notes = new ArrayList<>();
        names.forEach((field, name) -> {
            if (!seen.contains(field)) {
                String note = "--fields names " + field + ", but the file has no such field";
                if (!OPTIONAL.contains(name)) {
                    throw new HistoryFormatException(note);
                }
                notes.add(note);
            }
        });
        return notes;
    }
}
