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
    private static final String KEY_PART = "key-part";

    /// Unlike a field that happens to be called `expected`, this one is known to hold a value, and so makes a write conditional.
    private static final String EXPECTED = "expected_value";

    /// What is added to the name of a field, so that no reader knows it.
    private static final String AS_IGNORED = " (ignored)";

    private static final String AS_REPLACED = " (replaced)";
    private static final String AS_KEY_PART = " (key part)";

    /// The names of an object that holds a request, and our names for what belongs into it.
    private static final String REQUEST = "input|request|data";

    private static final String OF_REQUEST =
            "f|key|key-part|value|expected_value|new|version|ttl_.*|ignored";

    private static final List<String> TIMES = List.of("time", "start", "end", "duration");

    /// A file of a run without errors or without a `cas` may lack these.
    private static final List<String> OPTIONAL =
            List.of("error", EXPECTED, "new", "version", "node", IGNORED);

    private static final List<String> ROLES =
            List.of(
                    "client process op f type key key-part value expected new result status error time start end duration ttl_s ttl_ms ttl_ns version node index ignored"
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
            case "expected" -> EXPECTED;
            default -> role;
        };
    }

    /// Whether the user has said that the field at this path is to be ignored, or has given its role to another one.
    static boolean isExplained(String path) {
        return path.endsWith(AS_IGNORED) || path.endsWith(AS_REPLACED);
    }

    static boolean isKeyPart(String path) {
        return path.endsWith(AS_KEY_PART);
    }

    private static boolean isMarked(String name) {
        return isExplained(name) || isKeyPart(name);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /// The name of a field after the renaming. One whose role the user gave to another field gets a name that no reader knows.
    String name(String field) {
        String name = names.get(field);
        if (name != null) {
            return rename(field, name);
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
        return isReplaced ? field + AS_REPLACED : field;
    }

    private static String rename(String field, String ourName) {
        return switch (ourName) {
            case IGNORED -> field + AS_IGNORED;
            case KEY_PART -> field + AS_KEY_PART;
            default -> ourName;
        };
    }

    /// An object with its fields renamed.
    Map<String, @Nullable Object> apply(Map<?, ?> object) {
        Map<String, @Nullable Object> renamed = new LinkedHashMap<>();
        // In a line with a whole operation, `type` would name the operation.
        boolean hasEventType =
                Fields.matches(
                        JepsenEvents.type(String.valueOf(object.get("type"))),
                        "invoke|ok|fail|info");
        boolean isEvent = hasEventType || names.containsValue("type");
        boolean isPorcupineEvent =
                object.keySet().containsAll(List.of("Kind", "Value", "Id"))
                        && object.keySet().stream()
                                .allMatch(name ->
                                        Fields.matches(
                                                "" + name, "Kind|Value|Id|ClientId|Metadata"));
        object.forEach((key, value) -> {
            String field = String.valueOf(key);
            if (isPorcupineEvent) {
                boolean isReturn = Fields.matches("" + object.get("Kind"), "(?i)true|1|return.*");
                String side = isReturn ? "Output" : "Input";
                renamed.put(
                        field,
                        field.equals("Value")
                                ? renameInside(field, renameInside(side, value))
                                : value);
            } else if (keepsItsParts(field, isEvent)) {
                renamed.put(field, renameInside(field, value));
            } else if (!take(field, value, renamed)) {
                boolean isEventType =
                        field.equals("type") && hasEventType && !names.containsValue("type");
                renamed.put(isEventType ? field : name(field), value);
            }
        });
        return renamed;
    }

    /// Whether rules name parts of a field, and all of these can stay where they are. The parts of a request and of a response must not
    /// meet in one object, because both may have a `value`.
    private boolean keepsItsParts(String field, boolean isEvent) {
        String name = Fields.plainName(field);
        String staying = IGNORED;
        if (!isEvent && Fields.matches(name, REQUEST)) {
            staying = OF_REQUEST;
        } else if (!isEvent && Fields.matches(name, Fields.OUTPUT)) {
            staying = "version|ignored";
        }
        boolean isNamed = false;
        for (Map.Entry<String, String> rule : names.entrySet()) {
            if (rule.getKey().startsWith(field + ".")) {
                boolean isDeep = rule.getKey().indexOf('.', field.length() + 1) >= 0;
                if (!Fields.matches(rule.getValue(), isDeep ? IGNORED : staying)) {
                    return false;
                }
                isNamed = true;
            }
        }
        return isNamed && !names.containsKey(field);
    }

    /// Renames the parts of the value at a path, also in the elements of a list, and leaves out those that are ignored.
    private @Nullable Object renameInside(String path, @Nullable Object value) {
        if (names.keySet().stream().noneMatch(field -> field.startsWith(path + "."))) {
            return value;
        }
        if (value instanceof List<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            list.forEach(element -> elements.add(renameInside(path, element)));
            return elements;
        }
        if (!(value instanceof Map<?, ?> parts)) {
            return value;
        }
        Map<String, @Nullable Object> mapped = new LinkedHashMap<>();
        Map<String, @Nullable Object> renamed = new LinkedHashMap<>();
        parts.forEach((key, part) -> {
            String inner = path + "." + key;
            String ourName = names.get(inner);
            if (ourName == null) {
                renamed.put(String.valueOf(key), renameInside(inner, part));
                return;
            }
            seen.add(inner);
            String name = rename(String.valueOf(key), ourName);
            if (!ourName.equals(IGNORED) && RequestFields.isZero(mapped.get(name))) {
                mapped.put(name, part);
            } else if (!ourName.equals(IGNORED) && !RequestFields.isZero(part)) {
                putOnce(mapped, name, part, inner);
            }
        });
        mapped.forEach((name, part) -> replace(renamed, name, part));
        return renamed;
    }

    /// Puts a mapped part in the place of those with the same role. In a Go struct, each operation may have a field of its own for a role,
    /// so a zero value does not replace one that was set.
    private static void replace(
            Map<String, @Nullable Object> parts, String name, @Nullable Object part) {
        List<String> rivals =
                parts.keySet().stream()
                        .filter(other ->
                                Formats.FOREIGN.haveSameRole(
                                        Fields.plainName(other), Fields.plainName(name)))
                        .toList();
        if (!RequestFields.isZero(part)
                || rivals.stream().map(parts::get).allMatch(RequestFields::isZero)) {
            rivals.forEach(parts::remove);
            parts.put(name, part);
        }
    }

    private static void putOnce(
            Map<String, @Nullable Object> renamed,
            String name,
            @Nullable Object value,
            String path) {
        Object other = renamed.putIfAbsent(name, value);
        if (other != null && value != null && !other.equals(value)) {
            throw new HistoryFormatException(
                    "--fields gives %s the role of another field in this line, and they differ: %s and %s"
                            .formatted(path, value, other));
        }
    }

    /// Adds what the rules take from a field or from the objects in it, and returns whether there is such a rule.
    private boolean take(
            String path, @Nullable Object value, Map<String, @Nullable Object> renamed) {
        if (names.containsKey(path)) {
            seen.add(path);
            putOnce(renamed, name(path), value, path);
            return true;
        }
        if (!(value instanceof Map<?, ?> inner)
                || names.keySet().stream().noneMatch(field -> field.startsWith(path + "."))) {
            return false;
        }
        // The other parts may have usual names, such as `error`.
        inner.forEach((key, part) -> {
            String name = String.valueOf(key);
            boolean isForOuterField = names.containsKey(name) && !isMarked(name(name));
            if (!take(path + "." + key, part, renamed)
                    && !isForOuterField
                    && !take(name, part, renamed)) {
                renamed.putIfAbsent(name(name), part);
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
