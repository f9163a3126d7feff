package dev.ordeal.workloads.session;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a check program has printed: a sentence in its last line, or a JSON object for each violation.
///
/// ```
/// {"sentence": "piece 7 was sold twice", "kind": "sold twice", "operations": [112, 140]}
/// ```
///
/// An operation is named by the `index` of either of its lines in the history.
final class CheckOutput {
    private static final int MOST_OF_A_KIND = 3;

    /// The usual words for what waiting should not excuse. They may also be part of the user's data.
    private static final Pattern NOT_LATE =
            Pattern.compile(
                    "(?i)stale|duplicate|twice|double|more than once|\\b([2-9]|[1-9]\\d+) times");

    private static final Pattern MISSING = Pattern.compile("(?i)\\b(lost|missing|never|not)\\b");

    /// Whether a violation may be late work: by its `wait`, or else probably, by its words.
    enum Lateness {
        LATE,
        PERMANENT,
        PROBABLY_LATE,
        PROBABLY_PERMANENT;

        static Lateness stated(boolean isLate) {
            return isLate ? LATE : PERMANENT;
        }

        static Lateness guessed(boolean isLate) {
            return isLate ? PROBABLY_LATE : PROBABLY_PERMANENT;
        }
    }

    private final String check;
    private final List<String> lines;
    private final List<JsonNode> violations;

    CheckOutput(String check, String output) {
        this.check = check;
        lines = output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        violations =
                lines.stream()
                        .map(CheckOutput::object)
                        .filter(json -> json.path("sentence").isTextual())
                        .toList();
    }

    /// A missing node if the line is no JSON object.
    static JsonNode object(String line) {
        try {
            return line.startsWith("{")
                    ? StoredJson.JSON.readTree(line)
                    : MissingNode.getInstance();
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    boolean namesOperations() {
        return violations.stream().anyMatch(violation -> !violation.path("operations").isEmpty());
    }

    /// Empty if it printed nothing.
    Optional<String> sentence() {
        return lines.reversed().stream()
                .findFirst()
                .map(last -> named(object(last).path("sentence").asText(last)));
    }

    private String named(String sentence) {
        return "%s: %.1000s".formatted(check, sentence);
    }

    /// The evidence in its order, and for each piece whether later work may excuse it.
    ///
    /// @param file from which the history was read
    Map<Evidence, Lateness> evidence(Path file, History history) throws IOException {
        if (violations.isEmpty()) {
            return Map.of(
                    new Evidence(check, sentence().orElseThrow(), List.of()),
                    Lateness.guessed(!NOT_LATE.matcher(lines.getLast()).find()));
        }
        Map<String, Integer> byIndex = operationsByIndex(file, history);

        Map<List<?>, Integer> counts = new HashMap<>();
        Map<Evidence, Lateness> pieces = new LinkedHashMap<>();
        for (JsonNode violation : violations) {
            Evidence piece = evidence(violation, byIndex);
            boolean isLate = violation.path("wait").asBoolean(mayBeLate(violation, piece, history));
            Lateness lateness =
                    violation.hasNonNull("wait")
                            ? Lateness.stated(isLate)
                            : Lateness.guessed(isLate);
            if (counts.merge(List.of(piece.kind(), lateness), 1, Integer::sum) <= MOST_OF_A_KIND) {
                pieces.put(piece, lateness);
            }
        }
        return Collections.unmodifiableMap(pieces);
    }

    /// Operations of the load that contradict each other stay wrong however long the run waits, unless they are a list of lost ones.
    private static boolean mayBeLate(JsonNode violation, Evidence piece, History history) {
        String words = violation.path("kind").asText() + " " + violation.path("sentence").asText();
        long finalPhase = history.enteredNanos(RunPhase.FINAL);
        boolean isOfLoad =
                piece.operations().size() > 1
                        && piece.operations().stream()
                                .allMatch(
                                        operation -> history.invokedNanos(operation) < finalPhase);
        return !NOT_LATE.matcher(words).find() && (!isOfLoad || MISSING.matcher(words).find());
    }

    private Evidence evidence(JsonNode violation, Map<String, Integer> byIndex) {
        List<String> indexes =
                violation
                        .path("operations")
                        .valueStream()
                        .map(it -> it.isObject() ? it.path("index") : it)
                        .map(JsonNode::asText)
                        .toList();
        List<String> wrong = indexes.stream().filter(index -> !byIndex.containsKey(index)).toList();
        String remark =
                wrong.isEmpty()
                        ? ""
                        : " (no line of an operation has the index " + wrong.getFirst() + ")";
        List<Integer> operations =
                indexes.stream().map(byIndex::get).filter(Objects::nonNull).distinct().toList();
        return new Evidence(
                violation.path("kind").asText(check),
                named(violation.path("sentence").asText()) + remark,
                operations);
    }

    /// No two lines of a run have the same time.
    private static Map<String, Integer> operationsByIndex(Path file, History history)
            throws IOException {
        Map<Long, Integer> byTime = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            byTime.putIfAbsent(history.invokedNanos(i), i);
        }
        Map<String, Long> invokedNanos = new HashMap<>();
        Map<String, Integer> byIndex = new HashMap<>();
        try (Stream<String> events = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            events.map(CheckOutput::object)
                    .forEach(event -> {
                        String process = event.path("process").asText();
                        if (event.path("type").asText().equals("invoke")) {
                            invokedNanos.put(process, event.path("time").asLong());
                        }
                        Optional.ofNullable(invokedNanos.get(process))
                                .map(byTime::get)
                                .ifPresent(operation ->
                                        byIndex.put(event.path("index").asText(), operation));
                    });
        }
        return byIndex;
    }
}
