package dev.ordeal.search.strategy;

import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.virtual.kernel.places.PlaceName;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kinds of events that earlier tries have shown. A group is drawn first, so that hundreds of lines of a log do not crowd out five files.
public final class EventCatalog {
    /// Half of all draws are among the first sorts of a group, because very many sorts are mostly noise.
    private static final int FIRST_SORTS = 24;

    public final PlaceCatalog places = new PlaceCatalog();

    private final List<String> ofDisk = new ArrayList<>();
    private final List<String> sends = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> ofStart = new ArrayList<>();

    private final List<String> ofFailover = new ArrayList<>();

    private final List<String> ofOperations = new ArrayList<>();

    public void addOfOperations(String kind) {
        ofOperations.add(kind);
    }

    public void addOfFailover(String kind) {
        ofFailover.add(kind);
    }

    /// Adds the kinds of event among these features.
    public void addAll(Collection<Feature> features) {
        for (Feature feature : features) {
            switch (feature.kind()) {
                case EVENT -> add(feature.subject());
                case START_EVENT -> addOfStart(feature.subject());
                case PLACE -> PlaceName.parse(feature.subject()).ifPresent(places::add);
                default -> {}
            }
        }
    }

    public void add(String kind) {
        // A search that has taken over a survey meets its events again.
        if (!group(kind).contains(kind)) {
            group(kind).add(kind);
        }
    }

    public void addOfStart(String kind) {
        if (Event.isOfDisk(kind) && !ofStart.contains(kind)) {
            ofStart.add(kind);
        }
    }

    private List<String> group(String kind) {
        return switch (verb(kind)) {
            case Event.SEND, Event.CALL, Event.REPLY -> sends;
            case Event.ANSWER -> answers;
            case Event.LOG -> lines;
            default -> ofDisk;
        };
    }

    /// A kind without its size.
    private static String sort(String kind) {
        return kind.split(" <", 2)[0];
    }

    public static String verb(String kind) {
        return kind.split(" ", 2)[0];
    }

    static boolean isLine(String kind) {
        return kind.startsWith(Event.LOG + " ");
    }

    /// Whether the nodes were seen to send messages, but never to change the contents of a file.
    public boolean showsNoDiskWrites() {
        return !(sends.isEmpty() && answers.isEmpty())
                && Stream.concat(ofStart.stream(), ofDisk.stream())
                        .map(EventCatalog::verb)
                        .noneMatch(List.of("write", "fsync", "truncate")::contains);
    }

    public Optional<String> any(Rng rng) {
        return from(
                List.of(ofDisk, ofDisk, ofDisk, sends, sends, sends, lines, lines, answers), rng);
    }

    Optional<String> ofDisk(Rng rng) {
        return from(List.of(ofDisk), rng);
    }

    Optional<String> ofFailover(Rng rng) {
        List<String> unusual = unusualSends();
        return from(
                among(ofFailover, List.of(ofDisk, sends, unusual, unusual, unusual, lines, lines)),
                rng);
    }

    /// Those that a healthy cluster does not send, such as votes.
    private List<String> unusualSends() {
        Set<String> usual =
                ofOperations.stream().map(EventCatalog::sort).collect(Collectors.toSet());
        return sends.stream().filter(kind -> !usual.contains(sort(kind))).toList();
    }

    /// A kind of message that nodes send to each other, without the verb and the size: one of a failover as often as one of all.
    Optional<String> kindBetweenNodes(Rng rng) {
        List<String> ofElection = unusualSends().stream().filter(ofFailover::contains).toList();
        String verb = Event.SEND + " ";
        return from(List.of(sends, ofElection), rng)
                .filter(kind -> kind.startsWith(verb))
                .map(kind -> Shapes.withoutSize(kind.substring(verb.length())));
    }

    /// Mostly the last, with which the new leader begins its work.
    Optional<String> lateInFailover(Rng rng) {
        int fromEnd =
                rng.percent(Weights.LAST_FAILOVER_EVENT_PERCENT)
                        ? 1
                        : (int) rng.logBetween(1, ofFailover.size());
        return ofFailover.reversed().stream().skip(fromEnd - 1L).findFirst();
    }

    private static List<List<String>> among(List<String> kinds, List<List<String>> groups) {
        return groups.stream()
                .map(group -> group.stream().filter(kinds::contains).toList())
                .toList();
    }

    Optional<String> ofOperations(Rng rng) {
        return from(among(ofOperations, List.of(ofDisk, sends)), rng);
    }

    Optional<String> ofOperationsOnDisk(Rng rng) {
        return from(among(ofOperations, List.of(ofDisk)), rng);
    }

    Optional<String> ofStart(Rng rng) {
        return from(List.of(ofStart), rng);
    }

    private static Optional<String> from(List<List<String>> groups, Rng rng) {
        List<List<String>> known = groups.stream().filter(group -> !group.isEmpty()).toList();
        if (known.isEmpty()) {
            return Optional.empty();
        }
        List<List<String>> sorts =
                List.copyOf(
                        rng.oneOf(known).stream()
                                .collect(
                                        Collectors.groupingBy(
                                                EventCatalog::sort,
                                                LinkedHashMap::new,
                                                Collectors.toList()))
                                .values());
        // Of messages that differ in size alone, the first ones seen are the usual ones.
        List<String> sizes =
                rng.oneOf(
                        sorts.subList(
                                0,
                                rng.percent(Weights.ALL_SORTS_OF_EVENTS_PERCENT)
                                        ? sorts.size()
                                        : Math.min(sorts.size(), FIRST_SORTS)));
        return Optional.of(sizes.get((int) rng.logBetween(1, sizes.size()) - 1));
    }
}
