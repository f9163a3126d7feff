package dev.ordeal.applicationchecks.serial;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The numbers in which a correct program may differ from its references, although these agree with each other.
record HarmlessNumbers(Pair pair, References references) {
    /// Other names, such as `status_id`, may refer to something.
    private static final Pattern ROW_NUMBER =
            Pattern.compile("(?i).*/\\*/(_?id|number|seq|sequence)");

    private static final Pattern WHOLE = Pattern.compile("\\d{1,18}");
    private static final Pattern NUMBER = Pattern.compile("\\[\"?\\d+(\\.\\d+)? ?m?s?\"?(, .*)?]");

    /// The fields that number the rows of a list, and have skipped a number. A sequence does that whenever a request takes a number and
    /// does not use it.
    List<String> gapsIn(State state) {
        return state.values().keySet().stream()
                .filter(field ->
                        field.aspect() == Field.Aspect.VALUE
                                && ROW_NUMBER.matcher(field.path()).matches())
                .filter(field -> hasGap(state, field))
                .map(Field::path)
                .toList();
    }

    private boolean hasGap(State state, Field field) {
        List<List<String>> serial =
                pair.sequences().stream()
                        .map(sequence -> references.after(sequence).at(field))
                        .filter(values -> !values.isEmpty())
                        .toList();
        if (serial.isEmpty()
                || serial.contains(state.at(field))
                || state.repetitions(field) > 0
                || !Stream.concat(serial.stream().flatMap(List::stream), state.at(field).stream())
                        .allMatch(WHOLE.asMatchPredicate())) {
            return false;
        }
        long first = range(serial.getFirst()).getMin();
        return range(state.at(field)).getMin() >= first
                && serial.stream()
                        .map(HarmlessNumbers::range)
                        .allMatch(range ->
                                range.getMin() == first
                                        && range.getMax() - first + 1 == range.getCount());
    }

    private static LongSummaryStatistics range(List<String> numbers) {
        return numbers.stream().mapToLong(Long::parseLong).summaryStatistics();
    }

    /// The fields that measure a hold. A confirmation repeats it with different lengths, and damage does not depend on these.
    List<String> durationsIn(List<KeyHistory> tests) {
        Map<String, List<State>> byFault =
                tests.stream()
                        .collect(
                                Collectors.groupingBy(
                                        KeyHistory::fault,
                                        Collectors.mapping(
                                                references::stateOf, Collectors.toList())));
        return references.after(pair.then(pair.a())).values().keySet().stream()
                .filter(field -> field.aspect() == Field.Aspect.VALUE)
                .filter(field ->
                        byFault.values().stream()
                                .anyMatch(states ->
                                        states.stream()
                                                        .map(state -> state.at(field).toString())
                                                        .filter(NUMBER.asMatchPredicate())
                                                        .distinct()
                                                        .count()
                                                >= SerialCheck.CONFIRMING_CONTROLS))
                .map(Field::path)
                .toList();
    }
}
