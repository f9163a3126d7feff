package dev.ordeal.workloads.search.coverage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.session.Attempt;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Names what a try has shown, without nodes, numbers and times: so another try can show the same.
public final class Features {
    // The beginnings of the names
    public static final String EVENT = "event ";
    public static final String IN_START = "start ";
    static final String PAIR = "pair ";
    static final String TWICE = "twice ";
    public static final String FAULT = "fault ";
    public static final String EXPECTED = "expected ";
    public static final String REACHED = "reached ";

    public static final String NEW_LEADER = "another node became leader";

    /// The time of what did not happen in the load.
    public static final long NO_TIME = -1;

    private final Map<String, Long> firstNanos = new LinkedHashMap<>();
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
    public static Map<String, Long> of(Attempt attempt) {
        History history = attempt.history();
        Features seen = new Features(history);
        seen.addEvents(attempt.events());
        seen.addTwins(attempt.events());
        seen.addPairs(attempt.events(), kind -> kind.startsWith(Event.LOG + " "));
        seen.addPairs(attempt.events(), Event::isOfDisk);
        history.nemesis(NemesisEvent.FaultProbed.class)
                .filter(NemesisEvent.FaultProbed::effective)
                .forEach(probe -> seen.add(FAULT + faultName(probe.fault().fault()), NO_TIME));
        if (history.nemesis(NemesisEvent.LeaderSeen.class)
                        .map(NemesisEvent.LeaderSeen::leader)
                        .filter(Objects::nonNull)
                        .distinct()
                        .count()
                > 1) {
            seen.add(REACHED + NEW_LEADER, NO_TIME);
        }
        attempt.expected()
                .forEach((what, happened) -> {
                    seen.add(EXPECTED + what, NO_TIME);
                    if (happened) {
                        seen.add(REACHED + what, seen.healNanos - 1);
                    }
                });
        return seen.firstNanos;
    }

    /// The kind of the event with which a behaviour shows; empty if it has none.
    public static Optional<String> lastEvent(String name) {
        if (name.startsWith(PAIR)) {
            return Optional.of(name.substring(name.lastIndexOf(" > ") + 3));
        }
        return name.startsWith(EVENT)
                ? Optional.of(name.substring(EVENT.length()))
                : Optional.empty();
    }

    public static boolean isMessage(String name) {
        return (name.startsWith(EVENT) || name.startsWith(IN_START))
                && Event.isMessage(name.substring(name.indexOf(' ') + 1));
    }

    public static boolean isAssertion(String name) {
        return name.startsWith(EXPECTED) || name.startsWith(REACHED);
    }

    /// The kind of a fault, or the whole name of a chore.
    public static String faultName(String text) {
        return text.startsWith("chore ") ? text : text.split(" ", 2)[0];
    }

    private void addEvents(List<Event> events) {
        Set<String> inStart = new HashSet<>();
        Set<String> later = new HashSet<>();
        for (Event event : events) {
            boolean isInStart = event.nanos() < loadNanos;
            if ((isInStart ? inStart : later).add(event.kind())) {
                add((isInStart ? IN_START : EVENT) + event.kind(), event.nanos());
            }
        }
    }

    /// What follows what on one node.
    private void addPairs(List<Event> events, Predicate<String> group) {
        Map<String, String> lastByNode = new HashMap<>();
        Set<List<String>> pairs = new HashSet<>();
        for (Event event : events) {
            String before =
                    group.test(event.kind()) ? lastByNode.put(event.machine(), event.kind()) : null;
            if (before != null && pairs.add(List.of(before, event.kind()))) {
                add(PAIR + before + " > " + event.kind(), event.nanos());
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
                    add(TWICE + "on one node " + event.kind(), event.nanos());
                } else if (nodes.size() > 1) {
                    add(TWICE + "on two nodes " + event.kind(), event.nanos());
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

    private void add(String name, long nanos) {
        firstNanos.putIfAbsent(
                name, nanos >= loadNanos && nanos < healNanos ? nanos - loadNanos : NO_TIME);
    }
}
