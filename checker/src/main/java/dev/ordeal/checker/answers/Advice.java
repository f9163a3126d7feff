package dev.ordeal.checker.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A rule of `--answers` that could explain an answer that the table does not have. The judge tries it before it prints it.
///
/// @param condition under which it is the right one: `if it is the value`
public record Advice(String rule, String condition) {
    /// Each costs a check of the whole history.
    private static final int MAX_FIELDS = 4;

    /// The option as the user types it, with its condition.
    public String option() {
        return "--answers " + rule + " " + condition;
    }

    /// The candidates for an answer, the most likely first.
    static List<Advice> of(String f, Row row, Request request, @Nullable Object answer) {
        List<Advice> candidates =
                new ArrayList<>(
                        Wrapping.isScalar(answer)
                                ? outcomes(f, row, answer)
                                : forParts(f, row, request, UserRules.parts(answer)));
        candidates.add(
                row.shows()
                        ? new Advice(f + "=value", "if it is the value")
                        : new Advice(f + "=ignored", "if every answer means that it was done"));
        return candidates;
    }

    private static List<Advice> outcomes(String subject, Row row, @Nullable Object answer) {
        String rule = subject + "=" + UserRules.spelling(answer);
        return List.of(
                new Advice(rule + ":done", "if it means success"),
                row.looksUp()
                        ? new Advice(rule + ":absent", "if nothing was there")
                        : new Advice(rule + ":refused", "if its condition was not met"),
                new Advice(rule + ":unknown", "if it is an error"));
    }

    private static List<Advice> forParts(
            String f, Row row, Request request, Map<String, @Nullable Object> parts) {
        if (!row.shows() && parts.get("rows") instanceof List) {
            return List.of(new Advice(f + ".rows.0=done", "if a row means done"));
        }
        if (row == Row.CAS && parts.containsKey("header")) {
            return List.of(
                    new Advice(
                            f + ".succeeded=done",
                            "if that field is left out where it is false, as by etcd"));
        }
        for (Map.Entry<String, @Nullable Object> field : parts.entrySet()) {
            if (Wrapping.isScalar(field.getValue())
                    && Fields.status(field.getKey(), field.getValue()) == Status.UNCLEAR) {
                return outcomes(f + "." + field.getKey(), row, field.getValue());
            }
        }
        parts.keySet().removeIf(name -> Fields.isStatus(name, true));
        parts.values()
                .removeIf(part ->
                        row == Row.ELEMENTS
                                ? !(part instanceof List)
                                : !Wrapping.isScalar(part) || (part == null && row == Row.SUM));
        List<String> likely =
                parts.keySet().stream()
                        .filter(path ->
                                row.shows()
                                        ? request.isValue(parts.get(path))
                                        : parts.get(path) instanceof Boolean && row != Row.SUM)
                        .toList();
        return (likely.isEmpty() ? parts.keySet() : likely)
                .stream().limit(MAX_FIELDS).flatMap(path -> forField(f, row, path, parts)).toList();
    }

    private static Stream<Advice> forField(
            String f, Row row, String path, Map<String, @Nullable Object> parts) {
        String field = f + "." + path;
        if (row == Row.READ && parts.get("valid") instanceof Boolean) {
            return Stream.of(
                    new Advice(
                            field + "=value," + f + ".valid=found",
                            "if it is a nullable column of Go"));
        }
        if (parts.get(path) instanceof Boolean && !row.shows()) {
            return Stream.of(
                    new Advice(field + "=done", "if true means done"),
                    new Advice(field + "=refused", "if true means refused"),
                    new Advice(field + "=ignored", "if it says nothing about the outcome"));
        }
        return Stream.of(new Advice(field + "=value", "if that field has the answer"));
    }
}
