package dev.ordeal.applicationchecks.serial;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The states of keys that got the same requests, on one version each. A field of another such key must have the value on which all of
/// them agree, or at least be there if all have it.
record VersionReferences(List<State> states, VersionHistory run) {
    private static final int MAX_QUOTED = 120;

    /// @param problem what is wrong with the field, in words
    record Deviation(Field field, String problem) {}

    VersionReferences and(VersionReferences others) {
        return new VersionReferences(
                Stream.concat(states.stream(), others.states.stream()).toList(), run);
    }

    /// Whether no reference of so many versions is missing.
    boolean areComplete(int versions) {
        return states.size() == versions * VersionCheck.REFERENCES;
    }

    /// Those of the first reference, the outer ones first.
    List<Field> fields() {
        return states.getFirst().values().keySet().stream()
                .filter(field -> field.aspect() != Field.Aspect.ROWS)
                .sorted(Field.OUTER_FIRST)
                .toList();
    }

    /// The paths of the fields in which a key can deviate.
    Stream<String> comparedPaths() {
        return fields().stream()
                .filter(field ->
                        allHave(field)
                                ? field.aspect() != Field.Aspect.STATUS
                                : !movedValues(field).isEmpty())
                .map(Field::path);
    }

    /// The value in the first reference.
    List<String> at(Field field) {
        return states.getFirst().at(field);
    }

    boolean agreeOn(Field field) {
        return states.stream().allMatch(state -> state.at(field).equals(at(field)))
                && at(field).stream().noneMatch(run::namesNode);
    }

    private boolean allHave(Field field) {
        return states.stream().noneMatch(state -> state.at(field).isEmpty());
    }

    /// The first field in which a state deviates.
    ///
    /// @param isRetried a retry comes minutes late, which may change a value, as when an offer has expired. Its fields only have to be there
    Optional<Deviation> deviationOf(State state, boolean isRetried) {
        return fields().stream()
                .flatMap(field -> deviationIn(field, state, isRetried).stream())
                .findFirst();
    }

    Optional<Deviation> deviationIn(Field field, State state, boolean isRetried) {
        if (!allHave(field)) {
            return movedValues(field).stream()
                    .filter(value -> !has(state, value))
                    .findFirst()
                    .map(value ->
                            new Deviation(
                                    field,
                                    "no field has %s, which was in %s"
                                            .formatted(quoted(List.of(value)), field.path())));
        }
        boolean isFixed = !isRetried && agreeOn(field);
        if (isFixed ? state.at(field).equals(at(field)) : !state.at(field).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Deviation(
                        field,
                        "%s is %s. On each version alone, it is %s"
                                .formatted(
                                        nameOf(field),
                                        inWords(field, state.at(field)),
                                        isFixed ? quoted(at(field)) : "not")));
    }

    /// What a client has written can still be recognized in a field that was renamed.
    private List<String> movedValues(Field field) {
        return at(field).stream()
                .filter(value ->
                        SerialKeys.allIn(value).contains(SerialKeys.COMMON_KEY)
                                && states.stream().allMatch(state -> has(state, value)))
                .toList();
    }

    private static boolean has(State state, String value) {
        return state.values().values().stream().anyMatch(values -> values.contains(value));
    }

    static String nameOf(Field field) {
        return field.isStructural()
                ? "the " + field.aspect().name().toLowerCase(Locale.ROOT) + " of " + field.path()
                : field.path();
    }

    static String inWords(Field field, List<String> values) {
        if (!values.isEmpty()) {
            return quoted(values);
        }
        if (field.aspect() == Field.Aspect.STATUS) {
            return "a success";
        }
        return field.aspect() == Field.Aspect.LENGTH ? "0" : "missing";
    }

    private static String quoted(List<String> values) {
        String text = values.size() == 1 ? values.getFirst() : values.toString();
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "…";
    }
}
