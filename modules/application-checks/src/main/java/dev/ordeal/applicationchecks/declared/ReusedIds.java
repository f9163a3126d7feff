package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.history.NemesisEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Finds an id that the server gave again after a fault. A server that has lost its rows may have lost its counter too, and a new row then
/// passes for the lost one. An upsert also repeats ids, but it does so without a fault, or for the same key or value.
final class ReusedIds {
    private record Pair(Lookup first, Lookup second) {}

    private ReusedIds() {}

    /// @param acknowledged in the order of their invocations
    static void inspect(List<Lookup> acknowledged, Inspection inspection) {
        List<Pair> repeats = repeats(acknowledged);
        List<Long> faults =
                inspection.history.nemesis().stream()
                        .filter(event ->
                                event instanceof NemesisEvent.FaultInjected
                                        || event instanceof NemesisEvent.FaultLifted
                                        || event instanceof NemesisEvent.NodeFailed)
                        .map(NemesisEvent::timeNanos)
                        .toList();
        if (repeats.isEmpty()
                || !repeats.stream().allMatch(pair -> spansAFault(pair, faults))
                || followsFromASentValue(acknowledged)) {
            return;
        }
        Pair pair = repeats.getFirst();
        inspection.undecided(
                "%s was acknowledged before a fault and again after it, so the second row may hide that the first was lost. Add  %s  to the check. If both operations update one row, look it up by what they sent"
                        .formatted(pair.first.text(), condition(acknowledged, inspection)));
    }

    /// The successive operations with the same identity, if the server chose a part of it.
    private static List<Pair> repeats(List<Lookup> acknowledged) {
        Map<Map<String, Object>, Lookup> latest = new HashMap<>();
        List<Pair> repeats = new ArrayList<>();
        for (Lookup lookup : acknowledged) {
            Lookup before = latest.put(lookup.identity(), lookup);
            if (before != null
                    && !Cells.sentBy(lookup.call())
                            .keySet()
                            .containsAll(lookup.identity().keySet())) {
                repeats.add(new Pair(before, lookup));
            }
        }
        return repeats;
    }

    private static boolean spansAFault(Pair pair, List<Long> faults) {
        long from = pair.first.call().invokedNanos();
        long to = Math.max(pair.first.call().returnedNanos(), pair.second.call().returnedNanos());
        return faults.stream().anyMatch(nanos -> from <= nanos && nanos <= to);
    }

    /// Whether there is a sent value, such as the key, with exactly one id for each of its values, and the other way round.
    private static boolean followsFromASentValue(List<Lookup> acknowledged) {
        long ids = countOf(acknowledged, Lookup::identity);
        return Cells.sentBy(acknowledged.getFirst().call()).keySet().stream()
                .map(name ->
                        (Function<Lookup, String>) lookup -> Cells.text(lookup.values().get(name)))
                .anyMatch(value ->
                        countOf(acknowledged, value) == ids
                                && countOf(
                                                acknowledged,
                                                lookup ->
                                                        List.of(
                                                                value.apply(lookup),
                                                                lookup.identity()))
                                        == ids);
    }

    private static long countOf(List<Lookup> lookups, Function<Lookup, ?> distinction) {
        return lookups.stream().map(distinction).distinct().count();
    }

    /// The `where` that compares the row with what the operation sent.
    private static String condition(List<Lookup> acknowledged, Inspection inspection) {
        return acknowledged.stream()
                .flatMap(lookup -> {
                    Map<String, Object> unique = new LinkedHashMap<>(Cells.sentBy(lookup.call()));
                    unique.keySet().removeIf(name -> !name.equals(Cells.VALUE));
                    return inspection.rowsOf(lookup).stream()
                            .flatMap(row -> Cells.conditionsFor(row, unique).values().stream());
                })
                .findFirst()
                .orElse("where: {/FIELD: \"{value}\"}");
    }
}
