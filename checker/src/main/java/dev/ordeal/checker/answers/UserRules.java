package dev.ordeal.checker.answers;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What the user says about the answers of one operation, with `--answers`.
public final class UserRules {
    private static final Pattern RULE =
            Pattern.compile("([^.=]+)(?:\\.([^=]+))?=(?:(.*):)?\\s*(\\w+)");
    static final List<String> CONVENTIONS =
            List.of(
                    "default",
                    "ignored",
                    "value",
                    "new",
                    "old",
                    "count",
                    "errno",
                    "http",
                    "found",
                    "sqlstate",
                    "bytes",
                    "printed",
                    "reversed",
                    "number");
    private static final List<String> ROLES =
            List.of(
                    "value", "found", "done", "refused", "status", "ignored", "token", "old", "new",
                    "actual");
    private static final Map<String, Status> OUTCOMES =
            new TreeMap<>(
                    Map.of(
                            "done",
                            Status.DONE,
                            "refused",
                            Status.MISMATCH,
                            "failed",
                            Status.REFUSED,
                            "absent",
                            Status.ABSENT,
                            "unknown",
                            Status.UNKNOWN));

    static final String UNSET = "unset";

    /// Whether a zero value in the argument means that the client did not set it.
    boolean zeroIsUnset;

    /// How all bare answers are read; empty if the user does not say.
    String convention = "";

    /// What each field is, by its path.
    final Map<String, String> roles = new LinkedHashMap<>();

    /// The same for [SideField]s, which add to what the rest of the answer says.
    final Map<String, String> sides = new LinkedHashMap<>();

    /// What single answers mean, by the path of their field, which may be empty, and by their [#spelling].
    final Map<String, Map<String, Status>> outcomes = new LinkedHashMap<>();

    /// The fields with which these paths begin.
    final Set<String> fields = new HashSet<>();

    /// Reads rules such as `cas=0:done`, and returns them by operation.
    ///
    /// @param names gives an operation its name in the model
    /// @throws IllegalArgumentException if one is no rule
    public static Map<String, UserRules> of(List<String> rules, UnaryOperator<String> names) {
        Map<String, UserRules> byOperation = new LinkedHashMap<>();
        for (String rule : rules) {
            Matcher parts = RULE.matcher(rule.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "--answers "
                                + rule
                                + " is not a rule such as put=ignored, cas=0:done or get.ok=found");
            }
            byOperation
                    .computeIfAbsent(names.apply(parts.group(1).strip()), f -> new UserRules())
                    .add(parts);
        }
        return byOperation;
    }

    private void add(Matcher rule) {
        String path = rule.group(2) == null ? "" : Fields.plainName(rule.group(2).strip());
        if (rule.group(3) != null) {
            outcomes.computeIfAbsent(path, first -> new HashMap<>())
                    .put(
                            spelling(rule.group(3).strip()),
                            OUTCOMES.get(lastWord(rule, OUTCOMES.keySet())));
        } else if (path.isEmpty() && rule.group(4).equals(UNSET)) {
            zeroIsUnset = true;
        } else if (path.isEmpty()) {
            convention = lastWord(rule, CONVENTIONS);
        } else if (rule.group(4).matches("token|old|new|actual")) {
            sides.put(path, rule.group(4));
            return;
        } else {
            roles.put(path, lastWord(rule, ROLES));
        }
        if (!path.isEmpty()) {
            fields.add(path.split("\\.", 2)[0]);
        }
    }

    private static String lastWord(Matcher rule, Collection<String> choices) {
        if (!choices.contains(rule.group(4))) {
            throw new IllegalArgumentException(
                    "--answers %s must end with one of %s"
                            .formatted(rule.group(), String.join(", ", choices)));
        }
        return rule.group(4);
    }

    /// Whether a rule is about this field.
    public boolean names(String field) {
        return fields.contains(field) || sides.containsKey(field);
    }

    /// Whether the user says that a bare answer is the value, or which field has it.
    public boolean namesTheValue() {
        return convention.equals("value") || roles.containsValue("value");
    }

    @Nullable Status outcome(String path, @Nullable Object answer) {
        Map<String, Status> named = outcomes.get(path);
        return named == null || !Wrapping.isScalar(answer) ? null : named.get(spelling(answer));
    }

    /// An answer as a rule names it, so that no shell needs quotes.
    static String spelling(@Nullable Object answer) {
        String text = String.valueOf(answer);
        if (text.isEmpty()) {
            return "blank";
        }
        String word = Status.plain(text);
        return word.isEmpty() || text.matches("-?[\\d.]+") ? text : word;
    }

    /// The parts of an answer by their paths: `kvs.0.value`.
    static Map<String, @Nullable Object> parts(@Nullable Object answer) {
        Map<String, @Nullable Object> inner = new LinkedHashMap<>();
        if (answer instanceof Map<?, ?> map) {
            map.forEach((name, part) -> inner.put(Fields.plainName("" + name), part));
        } else if (answer instanceof List<?> list) {
            list.forEach(part -> inner.put("" + inner.size(), part));
        }
        Map<String, @Nullable Object> parts = new LinkedHashMap<>(inner);
        inner.forEach((name, part) ->
                parts(part).forEach((path, leaf) -> parts.put(name + "." + path, leaf)));
        return parts;
    }
}
