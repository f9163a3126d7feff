package dev.ordeal.checker.reach;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of a [Goal] that concerns [mistakes][Mistake].
///
/// @param mistakes those that the checks of the run exist to catch; empty for a workload of the user
/// @param premises those that hold as far as the plan can tell
/// @param nodes all nodes of the cluster
/// @param elects whether the system has declared that another node takes over from an isolated leader
/// @param awaitsFailover whether some strikes last until the other nodes serve
public record Probing(
        List<Mistake> mistakes,
        Set<Premise> premises,
        List<String> nodes,
        boolean elects,
        boolean awaitsFailover) {
    public static final Probing NONE = new Probing(List.of(), Set.of(), List.of(), false, false);

    public Probing {
        mistakes = List.copyOf(mistakes);
        Set<Premise> ordered = EnumSet.noneOf(Premise.class);
        ordered.addAll(premises);
        premises = Collections.unmodifiableSet(ordered);
        nodes = List.copyOf(nodes);
    }

    /// Whether reads may return old values, so that only the final ones show a loss.
    boolean readsMayLag() {
        return !mistakes.contains(Mistake.STALE_READ);
    }

    Map<String, Object> toFields() {
        return new TreeMap<>(
                Map.of(
                        "mistakes", mistakes.stream().map(Mistake::id).toList(),
                        "premises", premises.stream().map(Premise::name).toList(),
                        "nodes", nodes,
                        "elects", elects,
                        "awaitsFailover", awaitsFailover));
    }

    /// Reads what [#toFields] has made. A goal without mistakes to test has no such part.
    static Probing read(@Nullable Object stored) {
        if (!(stored instanceof Map<?, ?> fields)) {
            return NONE;
        }
        List<String> premises = texts(fields.get("premises"));
        return new Probing(
                texts(fields.get("mistakes")).stream()
                        .flatMap(id -> Mistake.withId(id).stream())
                        .toList(),
                Set.copyOf(
                        Stream.of(Premise.values())
                                .filter(premise -> premises.contains(premise.name()))
                                .toList()),
                texts(fields.get("nodes")),
                Boolean.TRUE.equals(fields.get("elects")),
                Boolean.TRUE.equals(fields.get("awaitsFailover")));
    }

    private static List<String> texts(@Nullable Object list) {
        return list instanceof Collection<?> elements
                ? elements.stream().map(String::valueOf).toList()
                : List.of();
    }
}
