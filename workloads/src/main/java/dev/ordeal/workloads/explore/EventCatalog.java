package dev.ordeal.workloads.explore;

import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The kinds of events that earlier tries have shown. A group is drawn first, so that hundreds of lines of a log do not crowd out five files.
final class EventCatalog {
    /// Half of all draws are among the first sorts of a group, because very many sorts are mostly noise.
    private static final int FIRST_SORTS = 24;

    private final List<String> ofDisk = new ArrayList<>();
    private final List<String> sends = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> ofStart = new ArrayList<>();

    private final List<String> ofFailover = new ArrayList<>();

    private final List<String> ofOperations = new ArrayList<>();

    void addOfOperations(String kind) {
        ofOperations.add(kind);
    }

    void addOfFailover(String kind) {
        ofFailover.add(kind);
    }

    void add(String kind) {
        group(kind).add(kind);
    }

    void addOfStart(String kind) {
        if (Event.isOfDisk(kind)) {
            ofStart.add(kind);
        }
    }

    private List<String> group(String kind) {
        return switch (verb(kind)) {
            case Event.SEND -> sends;
            case Event.ANSWER -> answers;
            case Event.LOG -> lines;
            default -> ofDisk;
        };
    }

    /// A kind without its size.
    private static String sort(String kind) {
        return kind.split(" <", 2)[0];
    }

    static String verb(String kind) {
        return kind.split(" ", 2)[0];
    }

    static boolean isLine(String kind) {
        return kind.startsWith(Event.LOG + " ");
    }

    static boolean writesOrSyncs(String kind) {
        return kind.startsWith("write ") || kind.startsWith("fsync ");
    }

    Optional<String> any(Dice dice) {
        return from(
                List.of(ofDisk, ofDisk, ofDisk, sends, sends, sends, lines, lines, answers), dice);
    }

    Optional<String> message(Dice dice) {
        return from(List.of(sends, sends, sends, sends, answers), dice);
    }

    Optional<String> ofDisk(Dice dice) {
        return from(List.of(ofDisk), dice);
    }

    Optional<String> ofFailover(Dice dice) {
        Set<String> usual =
                ofOperations.stream().map(EventCatalog::sort).collect(Collectors.toSet());
        List<String> unusual = sends.stream().filter(kind -> !usual.contains(sort(kind))).toList();
        return from(
                among(ofFailover, List.of(ofDisk, sends, unusual, unusual, unusual, lines, lines)),
                dice);
    }

    /// Mostly the last, with which the new leader begins its work.
    Optional<String> lateInFailover(Dice dice) {
        int fromEnd = dice.percent(50) ? 1 : (int) dice.logBetween(1, ofFailover.size());
        return ofFailover.reversed().stream().skip(fromEnd - 1L).findFirst();
    }

    private static List<List<String>> among(List<String> kinds, List<List<String>> groups) {
        return groups.stream()
                .map(group -> group.stream().filter(kinds::contains).toList())
                .toList();
    }

    Optional<String> ofOperations(Dice dice) {
        return from(among(ofOperations, List.of(ofDisk, sends)), dice);
    }

    Optional<String> ofOperationsOnDisk(Dice dice) {
        return from(among(ofOperations, List.of(ofDisk)), dice);
    }

    Optional<String> ofStart(Dice dice) {
        return from(List.of(ofStart), dice);
    }

    private static Optional<String> from(List<List<String>> groups, Dice dice) {
        List<List<String>> known = groups.stream().filter(group -> !group.isEmpty()).toList();
        if (known.isEmpty()) {
            return Optional.empty();
        }
        List<List<String>> sorts =
                List.copyOf(
                        dice.oneOf(known).stream()
                                .collect(
                                        Collectors.groupingBy(
                                                EventCatalog::sort,
                                                LinkedHashMap::new,
                                                Collectors.toList()))
                                .values());
        // Of messages that differ in size alone, the first ones seen are the usual ones.
        List<String> sizes =
                dice.oneOf(
                        sorts.subList(
                                0,
                                dice.percent(50)
                                        ? sorts.size()
                                        : Math.min(sorts.size(), FIRST_SORTS)));
        return Optional.of(sizes.get((int) dice.logBetween(1, sizes.size()) - 1));
    }
}
