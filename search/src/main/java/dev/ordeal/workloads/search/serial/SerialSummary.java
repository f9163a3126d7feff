package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the serial check has compared in a search, by the names of the pairs. The files of a search store these components.
///
/// @param notReached the pairs that the budget did not reach, or not at every call
/// @param noise the fields that were not compared, because they differ between equal serial runs
/// @param whyUndecided empty if the search may be valid
public record SerialSummary(
        List<String> passed,
        List<String> violated,
        List<Gap> notCompared,
        List<String> notReached,
        List<String> noise,
        List<String> notes,
        String whyUndecided) {
    private static final int MAX_NAMES = 12;

    public static final SerialSummary OF_REPLICATED_SYSTEM =
            new SerialSummary(
                    List.of(),
                    List.of(),
                    List.of(new Gap("all pairs", "the system is not searched as an application")),
                    List.of(),
                    List.of(),
                    List.of(),
                    "serial needs a single node, or several services without a leader: leave it out, or add  --ignore serial");

    /// A pair or a request that could not be compared, wholly or in part.
    public record Gap(String name, String why) {}

    /// The result of two shards, which have different pairs.
    public SerialSummary plus(SerialSummary other) {
        return new SerialSummary(
                union(passed, other.passed),
                union(violated, other.violated),
                union(notCompared, other.notCompared),
                union(notReached, other.notReached),
                union(noise, other.noise),
                union(notes, other.notes),
                whyUndecided.isEmpty() ? other.whyUndecided : whyUndecided);
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                passed.isEmpty()
                                && violated.isEmpty()
                                && notCompared.isEmpty()
                                && notReached.isEmpty()
                        ? "Serial check: no operation changes anything, so nothing was compared"
                        : "Serial check of races and retries: " + counts());
        sentences.addAll(gapsInWords());
        if (!notReached.isEmpty()) {
            sentences.add("Not reached before the search ended: " + some(notReached));
        }
        if (!noise.isEmpty()) {
            sentences.add(
                    "Ignored, because they differ between equal serial runs: "
                            + String.join(", ", noise));
        }
        notes.forEach(note -> sentences.add("Note: " + note));
        return sentences;
    }

    public String counts() {
        return "%s passed, %s violated, %s not compared, %s not reached"
                .formatted(passed.size(), violated.size(), notCompared.size(), notReached.size());
    }

    /// One sentence for each reason why pairs were not compared.
    public List<String> gapsInWords() {
        Map<String, List<String>> byReason =
                notCompared.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Gap::why,
                                        LinkedHashMap::new,
                                        Collectors.mapping(Gap::name, Collectors.toList())));
        return byReason.entrySet().stream()
                .map(gap -> "Not compared: %s: %s".formatted(some(gap.getValue()), gap.getKey()))
                .toList();
    }

    private static String some(List<String> names) {
        return Descriptions.firstOf(names, MAX_NAMES, ", ");
    }
}
