package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.EpisodeRecord;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where a request can be held or interrupted, as its references show.
///
/// @param holds before these events, the request has read something and not yet acted on it
/// @param crashes after these, a part of its work is done
/// @param writes whether it sends anything that is known to change data
/// @param nanos how long it takes
record RequestTrace(List<Point> holds, List<Point> crashes, boolean writes, long nanos)
        implements Serializable {
    private static final int MAX_HOLDS = 12;
    private static final int MAX_CRASHES = 6;

    /// Without a known protocol, most events are alike.
    private static final int MAX_UNDECODED = 4;

    private static final Pattern HTTP_CALL = Pattern.compile(Event.CALL + " [A-Z]+ /");

    /// An event as a trigger names it.
    ///
    /// @param nth counted in its service, from the invocation of the request
    /// @param peer the service to which a message goes; otherwise empty
    /// @param isForwarding whether a proxy passes the request itself on
    record Point(String service, String event, int nth, String peer, boolean isForwarding)
            implements Serializable {
        boolean isOfDisk() {
            return Event.isOfDisk(event);
        }

        private boolean isNamedCall() {
            return event.startsWith(Event.CALL + " ");
        }

        private boolean isCall() {
            return isNamedCall() && !isForwarding;
        }

        private boolean isToDatabase() {
            return isNamedCall() && !HTTP_CALL.matcher(event).lookingAt();
        }

        private boolean isDurable() {
            return event.matches("(fsync|rename|unlink) .*");
        }

        private List<String> link() {
            return List.of(service, peer);
        }

        private CallEffect effect() {
            return CallEffect.of(event.substring(Event.CALL.length() + 1));
        }
    }

    /// @param references equal ones, whose first request is the one to trace. Only what all of them have counts, since background jobs
    ///     make calls too
    static RequestTrace of(List<EpisodeRecord> references, List<Event> events, Services services) {
        Tracer tracer = new Tracer(references, events, services);
        EpisodeRecord first = references.getFirst();
        return of(
                        tracer.between(EpisodeRecord::requestsNanos, EpisodeRecord::recoveryNanos),
                        tracer.between(EpisodeRecord::requestsNanos, EpisodeRecord::readsNanos),
                        first.recoveryNanos() - first.requestsNanos())
                .withoutBookkeeping(
                        tracer.between(EpisodeRecord::beginNanos, EpisodeRecord::requestsNanos),
                        tracer.between(EpisodeRecord::readsNanos, EpisodeRecord::endNanos));
    }

    /// Many applications begin every request by noting the use of its token or session. Nothing has happened yet at that statement, and a
    /// kill there costs a restart.
    ///
    /// @param ofStarts and `ofReads`: the events of the requests that create and read the key. A read alone may count views in the very
    ///     table that the request changes
    RequestTrace withoutBookkeeping(List<Point> ofStarts, List<Point> ofReads) {
        if (holds.size() < 2
                || !holds.getFirst().event.matches(Event.CALL + " (UPDATE|INSERT) .+")
                || !ofStarts.contains(holds.getFirst())
                || !ofReads.contains(holds.getFirst())) {
            return this;
        }
        return new RequestTrace(
                holds.stream().skip(1).toList(),
                crashes.stream().filter(point -> !point.equals(holds.getFirst())).toList(),
                writes,
                nanos);
    }

    /// @param untilAnswer the events of the request
    /// @param untilReads the same, and those of the work that follows it
    static RequestTrace of(List<Point> untilAnswer, List<Point> untilReads, long nanos) {
        List<Point> messages =
                untilAnswer.stream()
                        .filter(point -> !point.isOfDisk() && !point.isForwarding)
                        .toList();
        List<Point> writes = writes(untilAnswer, true);
        // A database has disk events of its own, but the race is in its caller.
        Set<String> stores =
                messages.stream()
                        .filter(Point::isToDatabase)
                        .map(Point::peer)
                        .collect(Collectors.toSet());
        List<Point> ofDisk =
                untilAnswer.stream()
                        .filter(point -> point.isOfDisk() && !stores.contains(point.service))
                        .toList();
        List<Point> holds =
                new ArrayList<>(spread(writes.isEmpty() ? messages : writes, MAX_HOLDS));
        holds.addAll(diskHolds(ofDisk));
        return new RequestTrace(
                holds,
                crashes(untilAnswer, untilReads, ofDisk),
                !writes.isEmpty() || !ofDisk.isEmpty(),
                nanos);
    }

    /// The first event of each kind, and those that may begin a later transaction of an embedded database.
    private static List<Point> diskHolds(List<Point> ofDisk) {
        List<Point> first = ofDisk.stream().filter(point -> point.nth == 1).toList();
        List<Point> later =
                IntStream.range(1, ofDisk.size())
                        .filter(i -> ofDisk.get(i - 1).isDurable())
                        .mapToObj(ofDisk::get)
                        .filter(point -> point.nth > 1 && !point.isDurable())
                        .toList();
        return Stream.concat(
                        spread(first, MAX_UNDECODED).stream(),
                        spread(later, MAX_UNDECODED).stream())
                .toList();
    }

    /// After the last effect of the request itself, nothing is left to do. A job in the background may still be handed out again.
    private static List<Point> crashes(
            List<Point> untilAnswer, List<Point> untilReads, List<Point> ofDisk) {
        List<Point> effects = new ArrayList<>(writes(untilReads, false));
        writes(untilAnswer, false).reversed().stream().findFirst().ifPresent(effects::remove);
        List<Point> durable = ofDisk.stream().filter(Point::isDurable).toList();
        return Stream.concat(
                        spread(effects, MAX_CRASHES).stream(),
                        spread(durable, MAX_UNDECODED).stream())
                .toList();
    }

    /// Each write outside a transaction, and the commit of each transaction that writes.
    private static List<Point> writes(List<Point> points, boolean includesFirstOfTransaction) {
        List<Point> writes = new ArrayList<>();
        Set<List<String>> inTransaction = new HashSet<>();
        Set<List<String>> haveWritten = new HashSet<>();
        for (Point point : points.stream().filter(Point::isCall).toList()) {
            boolean counts =
                    switch (point.effect()) {
                        case READ -> false;
                        case BEGIN -> {
                            inTransaction.add(point.link());
                            yield false;
                        }
                        case PUBLISH -> true;
                        case WRITE ->
                                !inTransaction.contains(point.link())
                                        || (haveWritten.add(point.link())
                                                && includesFirstOfTransaction);
                        case COMMIT, ROLLBACK -> {
                            boolean wasOpen = inTransaction.remove(point.link());
                            yield (haveWritten.remove(point.link()) || !wasOpen)
                                    && point.effect() == CallEffect.COMMIT;
                        }
                    };
            if (counts) {
                writes.add(point);
            }
        }
        return writes;
    }

    /// At most so many, with the first and the last.
    private static List<Point> spread(List<Point> points, int most) {
        return points.size() <= most
                ? points
                : IntStream.range(0, most)
                        .mapToObj(i -> points.get(i * (points.size() - 1) / (most - 1)))
                        .toList();
    }

    private record Tracer(List<EpisodeRecord> references, List<Event> events, Services services) {
        /// The events that all references have between two of their times.
        List<Point> between(
                ToLongFunction<EpisodeRecord> begin, ToLongFunction<EpisodeRecord> end) {
            return references.stream()
                    .map(one ->
                            points(events, services, begin.applyAsLong(one), end.applyAsLong(one)))
                    .reduce((common, own) ->
                            common.stream().filter(Set.copyOf(own)::contains).toList())
                    .orElseThrow();
        }
    }

    /// The requests that services send, and what they do on their disks.
    private static List<Point> points(
            List<Event> events, Services services, long fromNanos, long toNanos) {
        Map<String, String> serviceOf =
                services.nodes().stream()
                        .collect(Collectors.toMap(NodeId::name, node -> services.of(node).name()));
        Map<List<String>, Integer> counts = new HashMap<>();
        List<Point> points = new ArrayList<>();
        for (Event event : events) {
            String service = serviceOf.get(event.machine());
            if (service != null
                    && event.nanos() >= fromNanos
                    && event.nanos() < toNanos
                    && (event.isFromClient() || Event.isOfDisk(event.kind()))) {
                String name =
                        event.decoded().isEmpty() ? event.kindInApplication() : event.decoded();
                String peer = serviceOf.getOrDefault(event.peer(), "");
                boolean isForwarding =
                        !peer.isEmpty()
                                && HTTP_CALL.matcher(name).lookingAt()
                                && points.stream().noneMatch(Point::isNamedCall);
                points.add(
                        new Point(
                                service,
                                name,
                                counts.merge(List.of(service, name), 1, Integer::sum),
                                peer,
                                isForwarding));
            }
        }
        return points;
    }
}
