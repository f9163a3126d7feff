package dev.ordeal.search.coverage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.reach.LeaderTransfers;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Extracts the [coverage features][Feature] of a run.
public final class Features {

    /// The time of what did not happen in the load.
    public static final long NO_TIME = -1;

    private final Map<Feature, Long> firstNanos = new LinkedHashMap<>();
    private final long loadNanos;
    private final long healNanos;

    private Features(History history) {
        loadNanos = phaseNanos(history, RunPhase.LOAD);
        healNanos = phaseNanos(history, RunPhase.HEAL);
    }

    /// When a phase began; the end of the history if it never did.
    public static long phaseNanos(History history, RunPhase phase) {
        return history.nemesis(NemesisEvent.PhaseEntered.class)
                .filter(entered -> entered.phase() == phase)
                .mapToLong(NemesisEvent::timeNanos)
                .findFirst()
                .orElse(history.endNanos());
    }

    /// Each with the time of the load at which it first showed.
    public static Map<Feature, Long> of(Scenario plan, Outcome outcome) {
        History history = outcome.history();
        Features seen = new Features(history);
        seen.addEvents(
                outcome.trace().events(),
                plan.isApplicationTry() ? Event::kindInApplication : Event::recurringKind);
        seen.addTwins(outcome.trace().events());
        seen.addPairs(outcome.trace().events(), kind -> kind.startsWith(Event.LOG + " "));
        seen.addPairs(outcome.trace().events(), Event::isOfDisk);
        for (Event event : outcome.trace().places()) {
            seen.add(
                    Event.isPlace(event.kind())
                            ? Feature.Kind.PLACE.of(event.kind())
                            : Feature.Kind.NO_PLACES.of(event.line()),
                    NO_TIME);
        }
        EffectiveStrikes.listIn(outcome)
                .forEach(
                        fault -> seen.add(Feature.ofFault(fault.kind(), fault.variant()), NO_TIME));
        if (history.nemesis(NemesisEvent.LeaderSeen.class)
                        .map(NemesisEvent.LeaderSeen::leader)
                        .filter(Objects::nonNull)
                        .distinct()
                        .count()
                > 1) {
            seen.add(Feature.NEW_LEADER, NO_TIME);
        }
        seen.addTransfers(LeaderTransfers.in(history));
        outcome.trace()
                .expected()
                .forEach((what, happened) -> {
                    seen.add(Feature.Kind.EXPECTED.of(what), NO_TIME);
                    if (happened) {
                        seen.add(Feature.Kind.REACHED.of(what), seen.healNanos - 1);
                    }
                });
        return seen.firstNanos;
    }

    /// Makes the search expect a transfer of leadership that works, once one has had a fair chance.
    private void addTransfers(LeaderTransfers transfers) {
        String expectation = "a transfer of leadership that changed the leader";
        if (!transfers.undisturbed().isEmpty()) {
            add(Feature.Kind.EXPECTED.of(expectation), NO_TIME);
        }
        if (transfers.hasAnyChangedLeader()) {
            add(Feature.Kind.REACHED.of(expectation), NO_TIME);
        }
    }

    private void addEvents(List<Event> events, Function<Event, String> kindOf) {
        Set<String> inStart = new HashSet<>();
        Set<String> later = new HashSet<>();
        for (Event event : events) {
            String kind = kindOf.apply(event);
            boolean isInStart = event.nanos() < loadNanos;
            if ((isInStart ? inStart : later).add(kind)) {
                add(
                        (isInStart ? Feature.Kind.START_EVENT : Feature.Kind.EVENT).of(kind),
                        event.nanos());
            }
        }
    }

    /// What follows what on one node.
    private void addPairs(List<Event> events, Predicate<String> group) {
        Map<String, String> lastByNode = new HashMap<>();
        Set<List<String>> pairs = new HashSet<>();
        for (Event event : events) {
            String kind = event.recurringKind();
            String before = group.test(kind) ? lastByNode.put(event.machine(), kind) : null;
            if (before != null && pairs.add(List.of(before, kind))) {
                add(new Feature(Feature.Kind.PAIR, kind, before), event.nanos());
            }
        }
    }

    /// Lines of one kind that end with the same number, on one node or on two. Where that is rare, something happens twice that should not.
    private void addTwins(List<Event> events) {
        Map<List<String>, Set<String>> nodesByLine = new HashMap<>();
        for (Event event : events) {
            String number = lastNumber(event.line());
            if (!number.isEmpty()) {
                Set<String> nodes =
                        nodesByLine.computeIfAbsent(
                                List.of(event.kind(), number), first -> new HashSet<>());
                if (!nodes.add(event.machine())) {
                    add(Feature.Kind.REPEATED_ON_ONE_NODE.of(event.kind()), event.nanos());
                } else if (nodes.size() > 1) {
                    add(Feature.Kind.REPEATED_ON_TWO_NODES.of(event.kind()), event.nanos());
                }
            }
        }
    }

    private static String lastNumber(String line) {
        int end = line.length();
        while (end > 0 && !Character.isDigit(line.charAt(end - 1))) {
            end--;
        }
        int start = end;
        while (start > 0 && Character.isLetterOrDigit(line.charAt(start - 1))) {
            start--;
        }
        return line.substring(start, end);
    }

    private void add(Feature feature, long nanos) {
        firstNanos.putIfAbsent(
                feature, nanos >= loadNanos && nanos < healNanos ? nanos - loadNanos : NO_TIME);
    }
}
