package dev.ordeal.results.report.html;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.sufficiency.Assumptions;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.MistakeTable;
import dev.ordeal.results.report.words.Descriptions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts those figures of a check into words that are no plain numbers. Checks of users may have any figures, so it goes by their shape.
final class CheckDetails {
    private static final int MAX_LINES = 60;
    private static final int MAX_LINE = 400;

    /// The fields in which our checks store the name of a constant.
    private static final Set<String> CONSTANTS = Set.of("kind", "purpose");

    record Detail(String name, List<String> lines) {}

    private CheckDetails() {}

    static List<Detail> of(Finding finding, Judgement judgement) {
        JsonNode figures = StoredJson.JSON.valueToTree(Findings.rest(finding));
        return figures.propertyStream()
                .map(figure ->
                        new Detail(
                                Findings.toWords(figure.getKey()),
                                shorten(
                                        isTableOfMistakes(finding, figure.getKey())
                                                ? MistakeTable.describe(judgement.mistakes())
                                                : listLines(figure.getValue()))))
                .filter(detail -> !detail.lines.isEmpty())
                .toList();
    }

    private static boolean isTableOfMistakes(Finding finding, String figure) {
        return !finding.isAboutAPromise() && figure.equals(Assumptions.MISTAKES);
    }

    private static List<String> listLines(JsonNode value) {
        if (value.isObject()) {
            return describeFields(value).toList();
        }
        return value.isArray()
                ? value.valueStream().map(CheckDetails::describe).toList()
                : List.of(describe(value));
    }

    private static String describe(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> describeFields(value).collect(Collectors.joining("; "));
            case ARRAY ->
                    value.valueStream()
                            .map(CheckDetails::describeNested)
                            .collect(Collectors.joining(", "));
            case BOOLEAN -> value.asBoolean() ? "yes" : "no";
            case NULL -> "none";
            default -> value.asText();
        };
    }

    private static String describeNested(JsonNode value) {
        return value.isContainerNode() ? "(" + describe(value) + ")" : describe(value);
    }

    private static Stream<String> describeFields(JsonNode object) {
        return object.propertyStream()
                .filter(field -> !describe(field.getValue()).isEmpty())
                .map(CheckDetails::describeField);
    }

    private static String describeField(Map.Entry<String, JsonNode> field) {
        JsonNode value = field.getValue();
        String text = value.isObject() ? describeNested(value) : describe(value);
        if (value.isNumber() && field.getKey().endsWith("Nanos")) {
            text = Descriptions.span(value.asLong());
        } else if (CONSTANTS.contains(field.getKey()) && text.matches("[A-Z_]+")) {
            text = text.toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        return Findings.toWords(field.getKey()) + ": " + text;
    }

    private static List<String> shorten(List<String> lines) {
        Stream<String> shown =
                lines.stream().limit(MAX_LINES).map(line -> Descriptions.cut(line, MAX_LINE));
        return lines.size() <= MAX_LINES
                ? shown.toList()
                : Stream.concat(
                                shown,
                                Stream.of(
                                        "and %s more, in verdict.json"
                                                .formatted(lines.size() - MAX_LINES)))
                        .toList();
    }
}
