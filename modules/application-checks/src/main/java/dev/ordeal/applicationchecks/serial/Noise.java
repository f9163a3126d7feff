package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.Field.Aspect;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The fields that differ between equal references.
///
/// @param random those that all of them have, with different values. Only their presence is compared
/// @param hidden those that are not compared at all. A status or a length hides everything inside it
record Noise(NavigableSet<Field> random, NavigableSet<Field> hidden) {
    static Noise none() {
        return new Noise(new TreeSet<>(), new TreeSet<>());
    }

    /// @param groups each with the states of equal references
    static Noise of(Collection<List<State>> groups) {
        Noise noise = none();
        for (List<State> group : groups) {
            State first = group.getFirst();
            for (State other : group) {
                for (Field field : first.differences(other)) {
                    boolean isAlwaysThere =
                            field.aspect() == Aspect.VALUE
                                    && first.at(field).size() == other.at(field).size();
                    if (field.aspect() != Aspect.ROWS) {
                        (isAlwaysThere ? noise.random : noise.hidden).add(field);
                    }
                }
            }
        }
        return noise;
    }

    /// Adds the lists in which only the combination of values differs.
    ///
    /// @param groups read with this noise
    Noise withRows(Collection<List<State>> groups) {
        NavigableSet<Field> more = new TreeSet<>(hidden);
        groups.forEach(
                group -> group.forEach(other -> more.addAll(group.getFirst().differences(other))));
        return new Noise(random, more);
    }

    boolean hasRandomValue(Field field) {
        return random.contains(field);
    }

    boolean hides(Field field) {
        return hidden.contains(field) || unstable().anyMatch(outer -> field.isWithin(outer.path()));
    }

    /// The statuses and lengths. A lost or duplicate row could hide behind them.
    Stream<Field> unstable() {
        return hidden.stream().takeWhile(Field::isStructural);
    }

    /// For the user, without those inside others.
    List<String> paths() {
        return Stream.concat(random.stream(), hidden.stream())
                .filter(field -> field.aspect() != Aspect.ROWS)
                .map(Field::path)
                .filter(path ->
                        unstable()
                                .noneMatch(outer ->
                                        !path.equals(outer.path())
                                                && Field.isWithin(path, outer.path())))
                .distinct()
                .sorted()
                .toList();
    }
}
