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
/// @param mistakes those that the checks of the run exist to catch
/// @param premises those that hold as far as the plan can tell
/// @param nodes all nodes of the cluster
/// @param elects whether the system has declared that another node takes over from an isolated leader
/// @param awaitsFailover whether some strikes last until the other nodes serve
/// @param unjudged those of the mistakes that the run probes although its checks may not notice them
/// @param hasOwnOperations whether the operations are the user's, so that their names say nothing about what they do
/// @param needsFinishedProbes whether a strike gives opportunities only if its probe has [finished][ProbeEvents#finished]. It is false
///     in a record whose runner did not write that event
/// @param snapshotAdvice tells the user which setting or chore would make the system send a snapshot; empty in a run without replicas
public record Probing(
        List<Mistake> mistakes,
        Set<Premise> premises,
        List<String> nodes,
        boolean elects,
        boolean awaitsFailover,
        List<Mistake> unjudged,
        boolean hasOwnOperations,
        boolean needsFinishedProbes,
        String snapshotAdvice) {
    public static final Probing NONE =
            new Probing(List.of(), Set.of(), List.of(), false, false, List.of(), false, false, "");

    public Probing {
        mistakes = List.copyOf(mistakes);
        Set<Premise> ordered = EnumSet.noneOf(Premise.class);
        ordered.addAll(premises);
        premises = Collections.unmodifiableSet(ordered);
        nodes = List.copyOf(nodes);
        unjudged = List.copyOf(unjudged);
    }

    /// Lists the mistakes that a run must test, as far as its plan can tell.
    public List<Mistake> listPlannedMistakes() {
        return mistakes.stream()
                .filter(mistake -> !unjudged.contains(mistake))
                .filter(mistake -> premises.contains(mistake.premiseOfProbe()))
                .filter(mistake -> premises.containsAll(mistake.listPlannedCases()))
                .filter(mistake ->
                        mistake.premises().stream()
                                .filter(Premise::isUsersChoice)
                                .allMatch(premises::contains))
                .toList();
    }

    /// Whether reads may return old values, so that only the final ones show a loss.
    boolean readsMayLag() {
        return !mistakes.contains(Mistake.STALE_READ);
    }

    Map<String, Object> toFields() {
        return new TreeMap<>(
                Map.of(
                        "mistakes",
                        mistakes.stream().map(Mistake::id).toList(),
                        "premises",
                        premises.stream().map(Premise::name).toList(),
                        "nodes",
                        nodes,
                        "elects",
                        elects,
                        "awaitsFailover",
                        awaitsFailover,
                        "unjudged",
                        unjudged.stream().map(Mistake::id).toList(),
                        "hasOwnOperations",
                        hasOwnOperations,
                        "needsFinishedProbes",
                        needsFinishedProbes,
                        "snapshotAdvice",
                        snapshotAdvice));
    }

    /// Reads what [#toFields] has made. A goal without mistakes to test has no such part.
    static Probing read(@Nullable Object stored) {
        if (!(stored instanceof Map<?, ?> fields)) {
            return NONE;
        }
        List<String> premises = texts(fields.get("premises"));
        return new Probing(
                readMistakes(fields.get("mistakes")),
                Set.copyOf(
                        Stream.of(Premise.values())
                                .filter(premise -> premises.contains(premise.name()))
                                .toList()),
                texts(fields.get("nodes")),
                Boolean.TRUE.equals(fields.get("elects")),
                Boolean.TRUE.equals(fields.get("awaitsFailover")),
                readMistakes(fields.get("unjudged")),
                Boolean.TRUE.equals(fields.get("hasOwnOperations")),
                Boolean.TRUE.equals(fields.get("needsFinishedProbes")),
                fields.get("snapshotAdvice") instanceof String advice ? advice : "");
    }

    private static List<Mistake> readMistakes(@Nullable Object ids) {
        return texts(ids).stream().flatMap(id -> Mistake.withId(id).stream()).toList();
    }

    private static List<String> texts(@Nullable Object list) {
        return list instanceof Collection<?> elements
                ? elements.stream().map(String::valueOf).toList()
                : List.of();
    }
}
