package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests whether an `each` check can fail, by looking up values that nobody sent. If their answer counts as a row, an operation with the
/// same answer may be lost. There are two such lookups, so that what differs between their answers is known to mean nothing: an echo of the
/// value, a time, or the id of the request.
final class UnsentLookups {
    /// Marks the argument of such a read.
    static final String MARK = "unsent-value";

    /// Above the ids that a server may have given to operations without a response.
    private static final int DISTANCE = 1_000_000;

    private static final Pattern NUMBERED = Pattern.compile("(\\D*)(\\d{1,18}(\\.\\d+)?)");

    /// A kept URL has its id in the last segment of its path, or at the end of its query.
    private static final Pattern URL =
            Pattern.compile("((?:https?://[^/]+)?/(?:.*[/=])?)([^/=]+?)((?:\\.[a-z]+)?/?)");

    private static final List<String> ALPHABETS =
            List.of(
                    "0123456789",
                    "abcdef",
                    "ghijklmnopqrstuvwxyz",
                    "ABCDEF",
                    "GHIJKLMNOPQRSTUVWXYZ");

    /// Only the end of a text changes, because a server may validate a prefix, or the version of a UUID.
    private static final int CHANGED_CHARACTERS = 6;

    private static final Pattern WORD_BOUNDARY = Pattern.compile("[\\s\"'<>=&?/,:;()\\[\\]{}]+");

    private final List<Lookup> acknowledged;
    private final List<Lookup> unsent;

    /// @param all the lookups of all operations, whose values are taken
    UnsentLookups(DeclaredCheck check, List<Lookup> acknowledged, List<Lookup> all) {
        this.acknowledged = acknowledged;
        Set<String> names = Lookup.identifying(check);
        boolean isOnlyByKey = names.equals(Set.of(Cells.KEY)) && check.source().isPerKey();
        if (!isOnlyByKey) {
            names.remove(Cells.KEY);
        }
        boolean hasValue = isOnlyByKey || !check.source().values().isEmpty();
        unsent =
                acknowledged.isEmpty() || !hasValue
                        ? List.of()
                        : Stream.of(1, 2)
                                .map(number -> unsent(acknowledged.getFirst(), names, all, number))
                                .toList();
    }

    private static Lookup unsent(Lookup model, Set<String> names, List<Lookup> all, int number) {
        Map<String, Object> values = new TreeMap<>(Map.of(MARK, true));
        model.values()
                .forEach((name, value) -> {
                    if (names.contains(name)) {
                        Set<String> taken =
                                all.stream()
                                        .map(lookup -> Cells.text(lookup.values().get(name)))
                                        .collect(Collectors.toSet());
                        values.put(name, unsentValue(value, taken, number));
                    }
                });
        return model.with(values);
    }

    /// A value of the same form that is not taken, and another one for each number.
    static Object unsentValue(Object model, Set<String> taken, int number) {
        String text = Cells.text(model);
        Matcher url = URL.matcher(text);
        if (url.matches()) {
            Set<String> ids =
                    taken.stream()
                            .map(URL::matcher)
                            .filter(Matcher::matches)
                            .map(other -> other.group(2))
                            .collect(Collectors.toSet());
            return url.group(1) + unsentValue(url.group(2), ids, number) + url.group(3);
        }
        Matcher numbered = NUMBERED.matcher(text);
        if (numbered.matches()) {
            BigDecimal next =
                    Stream.concat(taken.stream(), Stream.of(text))
                            .map(NUMBERED::matcher)
                            .filter(Matcher::matches)
                            .map(other -> new BigDecimal(other.group(2)))
                            .reduce(BigDecimal.ZERO, BigDecimal::max)
                            .add(BigDecimal.valueOf(DISTANCE + number));
            if (model instanceof Number) {
                return next.scale() == 0 ? (Object) next.longValue() : (Object) next.doubleValue();
            }
            String digits = next.toPlainString();
            int padding = Math.max(0, numbered.group(2).length() - digits.length());
            return numbered.group(1) + "0".repeat(padding) + digits;
        }
        return IntStream.rangeClosed(1, 5)
                .mapToObj(shift -> shifted(text, shift))
                .filter(other -> !other.equals(text) && !taken.contains(other))
                .skip(number - 1L)
                .findFirst()
                .orElse(text + DISTANCE + number);
    }

    private static String shifted(String text, int shift) {
        char[] characters = text.toCharArray();
        for (int i = Math.max(0, text.length() - CHANGED_CHARACTERS); i < text.length(); i++) {
            for (String alphabet : ALPHABETS) {
                int place = alphabet.indexOf(text.charAt(i));
                if (place >= 0) {
                    characters[i] = alphabet.charAt((place + shift) % alphabet.length());
                }
            }
        }
        return new String(characters);
    }

    Stream<DeclaredCheck.Read> reads() {
        return unsent.stream().map(Lookup::read);
    }

    /// Whether an answer is what the server says about values that it does not know.
    boolean isUsualForUnknown(Inspection.Answer answer, Inspection inspection) {
        return isLike(answer.rows(), answers(inspection, (lookup, usual) -> usual.rows()));
    }

    /// Reports the first acknowledged operation whose row proves nothing.
    void inspect(Inspection inspection) {
        List<List<JsonNode>> falseRows = answers(inspection, Lookup::rowsIn);
        if (falseRows.isEmpty()) {
            return;
        }
        acknowledged.stream()
                .filter(lookup -> isLike(inspection.rowsOf(lookup), falseRows))
                .findFirst()
                .ifPresent(lookup ->
                        inspection.unclear(
                                "%s may be lost: a value that nobody sent gets the same answer, %s, which counts as a row. %s"
                                        .formatted(
                                                lookup.text(),
                                                Cells.shown(falseRows.getFirst().getFirst()),
                                                advice(
                                                        falseRows.getFirst().getFirst(),
                                                        inspection)),
                                lookup.call()));
    }

    /// The rows that the unsent values got, without errors and empty answers.
    private List<List<JsonNode>> answers(
            Inspection inspection, BiFunction<Lookup, Inspection.Answer, List<JsonNode>> rows) {
        return unsent.stream()
                .flatMap(lookup ->
                        inspection
                                .answerIfAny(lookup.read())
                                .map(answer -> rows.apply(lookup, answer))
                                .stream())
                .filter(found -> !found.isEmpty())
                .toList();
    }

    private static boolean isLike(List<JsonNode> rows, List<List<JsonNode>> ofUnsent) {
        if (ofUnsent.isEmpty()) {
            return false;
        }
        Map<String, String> words = words(rows);
        List<Map<String, String>> models = ofUnsent.stream().map(UnsentLookups::words).toList();
        if (models.size() < 2 || !models.getFirst().keySet().equals(models.getLast().keySet())) {
            return models.contains(words);
        }
        Map<String, String> constant = new HashMap<>(models.getFirst());
        constant.entrySet().retainAll(models.getLast().entrySet());
        return words.keySet().equals(models.getFirst().keySet())
                && words.entrySet().containsAll(constant.entrySet());
    }

    /// The words of all fields by their places. A page of HTML is a single field.
    private static Map<String, String> words(List<JsonNode> rows) {
        Map<String, String> words = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            for (var field : Cells.fields(rows.get(row)).entrySet()) {
                String[] parts =
                        field.getValue().isTextual()
                                ? WORD_BOUNDARY.split(field.getValue().asText(), -1)
                                : new String[] {field.getValue().toString()};
                for (int word = 0; word < parts.length; word++) {
                    words.put(row + field.getKey() + " " + word, parts[word]);
                }
            }
        }
        return words;
    }

    /// The line that tells a stored row from this one.
    private String advice(JsonNode falseRow, Inspection inspection) {
        Map<String, JsonNode> falseFields = Cells.fields(falseRow);
        Optional<String> emptyList =
                falseFields.entrySet().stream()
                        .filter(field -> field.getValue().isArray())
                        .map(Map.Entry::getKey)
                        .findFirst();
        if (emptyList.isPresent()) {
            return "Add  result: %s  to the check".formatted(emptyList.get());
        }
        List<String> conditions = new ArrayList<>();
        for (Lookup lookup : acknowledged) {
            for (JsonNode row : inspection.rowsOf(lookup)) {
                Cells.conditionsFor(row, lookup.identity())
                        .forEach((pointer, condition) -> {
                            if (!falseFields.containsKey(pointer)
                                    || falseFields.get(pointer).isNull()) {
                                conditions.add(condition);
                            }
                        });
            }
        }
        return conditions.isEmpty()
                ? "Add  absent: [200 TEXT]  with a text that only this answer has, or  where  with a field that only a stored row has"
                : "Add  %s  to the check".formatted(conditions.getFirst());
    }
}
