package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.applicationchecks.serial.Field.Aspect;
import dev.ordeal.applicationchecks.serial.KeyHistory.Reads;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/// What all references agree on about fields whose values are noise. A [State] gets an entry for each relation, so that it is compared
/// like any other field. Times have none: a hold may make two of them equal, or move them apart.
final class Relations {
    /// A date, a time of day, a fraction, or the seconds since 1970 in any usual unit.
    private static final Pattern TIME =
            Pattern.compile(
                    "\\d\\d:\\d\\d|\\d{4}-\\d\\d-\\d\\d|^\"?(\\d+\\.\\d+|[12]\\d{9}(\\d{3}){0,3})\"?$");

    private final StateReader reader;

    /// The identifiers that no two rows share.
    private final Set<Field> distinct = new TreeSet<>();

    /// For an identifier, the others that always have all its values.
    private final Map<Field, List<Field>> links = new TreeMap<>();

    /// The numbers that all keys share, and that equal requests change by the same amount.
    private final Set<Field> counters = new TreeSet<>();

    /// @param references each group has equal ones
    /// @param round selects the reads that count
    /// @param idle equal references that have none of the tested requests; empty if counters are not to be compared
    Relations(
            Collection<List<KeyHistory>> references,
            Function<KeyHistory, Reads> round,
            List<KeyHistory> idle,
            StateReader reader,
            Noise noise) {
        this.reader = reader;
        List<State> states =
                references.stream()
                        .flatMap(List::stream)
                        .map(episode -> exact(episode, round.apply(episode)))
                        .toList();
        List<Field> identifiers =
                noise.random().stream()
                        .filter(field -> !noise.hides(field) && isIdentifier(field, states))
                        .toList();
        for (Field field : identifiers) {
            if (states.stream().allMatch(state -> state.repetitions(field) == 0)) {
                distinct.add(field);
            }
            links.put(
                    field,
                    identifiers.stream()
                            .filter(other -> !other.equals(field))
                            .filter(other ->
                                    states.stream().allMatch(state -> refers(state, field, other)))
                            .toList());
        }
        idle.stream()
                .limit(1)
                .flatMap(episode ->
                        exact(episode, episode.finalRounds().getFirst()).values().keySet().stream())
                .filter(field ->
                        field.aspect() == Aspect.VALUE && isCounter(field, references, idle))
                .forEach(counters::add);
    }

    private State exact(KeyHistory episode, Reads round) {
        return reader.read(episode.key(), round, Noise.none());
    }

    /// No value of an identifier comes again on another key. A random choice among few values may look distinct by chance.
    private static boolean isIdentifier(Field field, List<State> states) {
        Set<String> seen = new HashSet<>();
        return states.stream()
                .flatMap(state -> state.at(field).stream().distinct())
                .allMatch(value -> !TIME.matcher(value).find() && seen.add(value));
    }

    private static boolean refers(State state, Field field, Field target) {
        return state.at(target).containsAll(state.at(field));
    }

    /// A clock, or the id of each new key, also changes in an episode without the tested requests.
    private static boolean isCounter(
            Field field, Collection<List<KeyHistory>> references, List<KeyHistory> idle) {
        return idle.stream().allMatch(episode -> change(field, episode).equals(Optional.of("0")))
                && references.stream()
                        .anyMatch(equal ->
                                equal.stream()
                                                .map(episode ->
                                                        number(
                                                                field,
                                                                episode.finalRounds().getFirst()))
                                                .distinct()
                                                .count()
                                        > 1)
                && references.stream()
                        .allMatch(equal ->
                                equal.stream()
                                        .map(episode -> change(field, episode))
                                        .allMatch(change ->
                                                change.isPresent()
                                                        && change.equals(
                                                                change(field, equal.getFirst()))));
    }

    /// Since the episode before it. Late reads cannot tell, because they show the same number for every key.
    private static Optional<String> change(Field field, KeyHistory episode) {
        return Optional.ofNullable(episode.circumstances().previous())
                .flatMap(previous -> number(field, previous))
                .flatMap(before ->
                        number(field, episode.finalRounds().getFirst())
                                .map(after -> after.subtract(before)))
                .map(change -> change.stripTrailingZeros().toPlainString());
    }

    private static Optional<BigDecimal> number(Field field, Reads round) {
        return Optional.ofNullable(round.results().get(field.read()))
                .map(result -> result.at(field.path().substring(field.read().length())))
                .filter(value ->
                        value.isNumber()
                                && !(value.isIntegralNumber()
                                        && TIME.matcher(value.asText()).find()))
                .map(JsonNode::decimalValue);
    }

    /// Adds the relations to the state that a round of an episode has shown.
    State addTo(State state, KeyHistory episode, Reads round) {
        NavigableMap<Field, List<String>> values = new TreeMap<>(state.values());
        State exact = links.isEmpty() ? state : exact(episode, round);
        for (Field field : distinct) {
            if (exact.at(field).size() > 1) {
                values.put(
                        new Field(field.path(), Aspect.DISTINCTNESS),
                        List.of(
                                exact.repetitions(field) == 0
                                        ? "distinct"
                                        : "the same in several rows"));
            }
        }
        links.forEach((field, targets) -> {
            if (!targets.isEmpty() && !exact.at(field).isEmpty()) {
                Optional<Field> lacking =
                        targets.stream()
                                .filter(target -> !refers(exact, field, target))
                                .findFirst();
                values.put(
                        new Field(field.path(), Aspect.LINK),
                        List.of(
                                (lacking.isPresent() ? "missing from " : "found in ")
                                        + lacking.orElse(targets.getFirst()).path()));
            }
        });
        for (Field field : counters) {
            change(field, episode)
                    .ifPresent(change ->
                            values.put(
                                    new Field(field.path(), Aspect.CHANGE),
                                    List.of("changed by " + change)));
        }
        return new State(values);
    }
}
