package dev.ordeal.search.coverage;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The transfers of a snapshot to a node that was away, in one try. A transfer shows in a line of a log, or in the traffic: the node gets
/// large messages of a sort that nodes never get otherwise, or writes a file that they never write otherwise, and then renames a file.
///
/// @param logged the number of those that a log has shown
/// @param inTraffic the number of the others
/// @param events the kinds of event during one of the transfers, in their order, at which later tries can strike. One that recurs, as that of
///     a chunk does, is listed several times. Without a transfer: the unusual disk calls of a node that has returned
public record Transfers(int logged, int inTraffic, List<String> events) implements Serializable {

    public static final Transfers NONE = new Transfers(0, 0, List.of());

    /// How long after its return a node may still get a snapshot because of its absence.
    private static final long CATCH_UP_NANOS = 10_000_000_000L;

    private static final int MIN_MESSAGE_BYTES = 256;
    private static final int MAX_EVENTS = 40;
    private static final int MAX_REPETITIONS = 4;

    /// A node may be behind from the beginning of a fault until it has had time to catch up.
    private record Lag(String node, long fromNanos, long returnNanos) {

        /// Whether the node did this while it was catching up.
        boolean isAfterReturn(Event event) {
            return event.nanos() >= returnNanos && includes(event.machine(), event.nanos());
        }

        boolean includes(String machine, long nanos) {
            return node.equals(machine)
                    && nanos >= fromNanos
                    && nanos < returnNanos + CATCH_UP_NANOS;
        }
    }

    /// Finds the transfers of a run.
    ///
    /// @param lines the [rules][dev.ordeal.nemesis.system.LogRules] for the lines that show one; empty: the usual lines and the traffic count
    public static Transfers find(History history, List<Event> events, List<String> lines) {
        List<Lag> lags = findLags(history);
        if (lags.isEmpty()) {
            return NONE;
        }
        Pattern pattern = Compaction.compileTransferPattern(lines);
        List<Event> logs =
                events.stream()
                        .filter(event -> !event.line().isEmpty())
                        .filter(event -> pattern.matcher(event.line()).find())
                        .toList();
        List<Event> unusual = findUnusualMessages(events, lags);
        long loadNanos = Features.phaseNanos(history, RunPhase.LOAD);
        List<Event> rareWork = findRareWork(events, findEndOfStart(history, loadNanos));
        // After a fault in the first start, nothing has shown which traffic is usual.
        boolean readsTraffic =
                lines.isEmpty()
                        && logs.isEmpty()
                        && lags.stream().allMatch(lag -> lag.fromNanos >= loadNanos);
        List<Event> partWrites = findWritesOnlyAfterReturns(events, lags);
        // Each transfer is known by the event that shows it, because the lags of a node overlap.
        Set<Event> logged = new HashSet<>();
        Set<Event> inTraffic = new HashSet<>();
        List<String> kinds = List.of();
        for (Lag lag : lags) {
            List<Event> messages =
                    unusual.stream()
                            .filter(it -> it.nanos() >= lag.returnNanos)
                            .filter(it -> lag.includes(it.peer(), it.nanos()))
                            .toList();
            List<Event> work = findWorkOfReceiver(lag, messages, rareWork);
            Optional<Event> line = findLine(lag, logs);
            Optional<Event> renameOfPart = findRenameAfter(partWrites, lag, events);
            Optional<Event> rename = renameOfPart.or(() -> findRename(work.stream()));
            boolean showsInTraffic =
                    renameOfPart.isPresent() || (rename.isPresent() && !messages.isEmpty());
            if (line.isPresent()) {
                logged.add(line.get());
            } else if (showsInTraffic && readsTraffic) {
                inTraffic.add(rename.orElseThrow());
            } else {
                continue;
            }
            List<Event> signs = Stream.concat(line.stream(), rename.stream()).toList();
            List<String> ofThis = listEventKindsOfTransfer(signs, messages, work);
            kinds = ofThis.size() > kinds.size() ? ofThis : kinds;
        }
        if (kinds.isEmpty()) {
            kinds =
                    listKinds(
                            findWorkOfReceiver(lags.getFirst(), List.of(), rareWork).stream()
                                    .filter(event -> Event.isOfDisk(event.kind())));
        }
        return new Transfers(logged.size(), inTraffic.size(), kinds);
    }

    public Transfers masked(HeaderMask mask) {
        return new Transfers(logged, inTraffic, events.stream().map(mask::apply).toList());
    }

    private static List<Lag> findLags(History history) {
        Map<Object, List<FaultInjected>> inForce = new HashMap<>();
        List<Lag> lags = new ArrayList<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof FaultInjected injected) {
                inForce.computeIfAbsent(injected.fault().strike(), id -> new ArrayList<>())
                        .add(injected);
            } else if (event instanceof FaultLifted lifted
                    && !lifted.fault().kind().equals("chore")) {
                for (FaultInjected injected :
                        inForce.getOrDefault(lifted.fault().strike(), List.of())) {
                    long back = lifted.timeNanos();
                    nodesAway(injected)
                            .forEach(node -> lags.add(new Lag(node, injected.timeNanos(), back)));
                }
            }
        }
        return lags;
    }

    /// Those that a fault names, or else those that have lost the most links.
    private static List<String> nodesAway(FaultInjected fault) {
        Map<String, Long> cuts =
                fault.cut().stream()
                        .collect(Collectors.groupingBy(link -> link.to(), Collectors.counting()));
        long most = cuts.values().stream().max(Long::compare).orElse(0L);
        return cuts.isEmpty()
                ? fault.nodes()
                : cuts.keySet().stream()
                        .filter(it -> cuts.getOrDefault(it, 0L) == most)
                        .sorted()
                        .toList();
    }

    private static List<Event> findUnusualMessages(List<Event> events, List<Lag> lags) {
        List<Event> toLaggards = new ArrayList<>();
        Set<String> usualSorts = new HashSet<>();
        for (Event event : events) {
            if (event.kind().startsWith(Event.SEND + " ")) {
                if (lags.stream().noneMatch(lag -> lag.includes(event.peer(), event.nanos()))) {
                    usualSorts.add(Shapes.withoutSize(event.kind()));
                } else if (isLarge(event.kind())) {
                    toLaggards.add(event);
                }
            }
        }
        toLaggards.removeIf(event -> usualSorts.contains(Shapes.withoutSize(event.kind())));
        return toLaggards;
    }

    /// The time of the second successful operation. The load may begin much later, when probes have already caused a snapshot.
    private static long findEndOfStart(History history, long loadNanos) {
        return IntStream.range(0, history.size())
                .takeWhile(i -> history.invokedNanos(i) < loadNanos)
                .filter(i -> history.outcome(i) == Outcome.OK)
                .skip(1)
                .mapToLong(history::returnedNanos)
                .findFirst()
                .orElse(loadNanos);
    }

    /// The lines and disk calls of kinds that did not occur in the first start, with its election and its first writes.
    private static List<Event> findRareWork(List<Event> events, long startedNanos) {
        Set<String> ofStart =
                events.stream()
                        .filter(event -> event.nanos() < startedNanos)
                        .map(Event::recurringKind)
                        .collect(Collectors.toSet());
        return events.stream()
                .filter(event -> !Event.isMessage(event.kind()))
                .filter(event -> !ofStart.contains(event.recurringKind()))
                .toList();
    }

    /// The kind of a message ends with the bound of its size, unless it is a piece of a stream.
    private static boolean isLarge(String kind) {
        String bound = kind.substring(kind.lastIndexOf('<') + 1);
        return !bound.matches("\\d{1,9}") || Integer.parseInt(bound) > MIN_MESSAGE_BYTES;
    }

    /// Prefers a line of the receiver, because one of a sender does not tell whom it is about.
    private static Optional<Event> findLine(Lag lag, List<Event> logs) {
        List<Event> during =
                logs.stream().filter(it -> lag.includes(lag.node, it.nanos())).toList();
        return during.stream()
                .filter(line -> line.machine().equals(lag.node))
                .findFirst()
                .or(() -> during.stream().findFirst());
    }

    /// The writes to files that only one node writes, and only after it has returned, as that for a snapshot which it receives.
    private static List<Event> findWritesOnlyAfterReturns(List<Event> events, List<Lag> lags) {
        Map<Boolean, List<Event>> writes =
                events.stream()
                        .filter(event -> event.kind().startsWith("write "))
                        .collect(
                                Collectors.partitioningBy(event ->
                                        lags.stream().anyMatch(lag -> lag.isAfterReturn(event))));
        Set<String> usualKinds =
                writes.getOrDefault(false, List.of()).stream()
                        .map(Event::recurringKind)
                        .collect(Collectors.toSet());
        return writes.getOrDefault(true, List.of()).stream()
                .filter(event -> !usualKinds.contains(event.recurringKind()))
                .collect(Collectors.groupingBy(Event::recurringKind))
                .values()
                .stream()
                .filter(ofKind -> ofKind.stream().map(Event::machine).distinct().count() == 1)
                .flatMap(List::stream)
                .toList();
    }

    /// The node's first rename after one of these writes. Those before its first message belong to its recovery, and do not count.
    private static Optional<Event> findRenameAfter(
            List<Event> writes, Lag lag, List<Event> events) {
        if (writes.stream().noneMatch(lag::isAfterReturn)) {
            return Optional.empty();
        }
        Set<Event> wanted = new HashSet<>(writes);
        return findRename(
                events.stream()
                        .filter(lag::isAfterReturn)
                        .dropWhile(event -> !event.kind().startsWith(Event.SEND + " "))
                        .dropWhile(event -> !wanted.contains(event)));
    }

    private static Optional<Event> findRename(Stream<Event> events) {
        return events.filter(event -> event.kind().startsWith("rename ")).findFirst();
    }

    /// The rare work of a node from the first unusual message on, or else from its return.
    private static List<Event> findWorkOfReceiver(
            Lag lag, List<Event> messages, List<Event> rareWork) {
        long from = messages.isEmpty() ? lag.returnNanos : messages.getFirst().nanos();
        return rareWork.stream()
                .filter(event -> event.nanos() >= from)
                .filter(event -> lag.includes(event.machine(), event.nanos()))
                .toList();
    }

    /// The kinds of the messages and of the receiver's work, up to the last sign of the transfer.
    private static List<String> listEventKindsOfTransfer(
            List<Event> signs, List<Event> messages, List<Event> work) {
        long to = signs.stream().mapToLong(Event::nanos).max().orElseThrow();
        return listKinds(
                Stream.of(messages, work, signs)
                        .flatMap(List::stream)
                        .distinct()
                        .filter(event -> event.nanos() <= to)
                        .sorted(Comparator.comparingLong(Event::nanos)));
    }

    /// Of a long list, the end is kept, where the snapshot is installed.
    private static List<String> listKinds(Stream<Event> events) {
        Map<String, Integer> counts = new HashMap<>();
        List<String> kinds =
                events.map(Event::recurringKind)
                        .filter(kind -> counts.merge(kind, 1, Integer::sum) <= MAX_REPETITIONS)
                        .toList();
        return List.copyOf(kinds.subList(Math.max(0, kinds.size() - MAX_EVENTS), kinds.size()));
    }
}
