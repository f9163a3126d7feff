package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.code;

import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.trace.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// For each of some overlapping requests or jobs, what it read that another one wrote. They share much data, so this keeps the few
/// conflicts that are nearest to the damage.
public final class Conflicts {
    private static final int MAX_PER_REQUEST = 2;

    final List<Conflict> all = new ArrayList<>();

    private final RequestTrail trail;

    /// The lanes, or if their jobs race, each request and each job apart.
    private final List<RequestLane> actors = new ArrayList<>();

    private final Set<RequestLane> jobs = new HashSet<>();
    private final List<ServiceCall> marked;

    /// The names in the paths of the wrong fields, in letters only.
    private final List<String> damaged;

    /// @param marked the ends of the window, and the calls that were held back
    Conflicts(RequestTrail trail, List<RequestLane> lanes, List<ServiceCall> marked) {
        this.trail = trail;

        this.marked = marked;
        damaged =
                trail.serialEpisode().stream()
                        .flatMap(episode -> episode.fieldNames().stream())
                        .map(RowValues::stem)
                        .toList();
        if (trail.serialEpisode().filter(SerialEpisode::racesJob).isPresent()) {
            lanes.forEach(this::addWithJobsApart);
        } else if (lanes.size() == 2 && (trail.isRace() || !marked.isEmpty())) {
            actors.addAll(lanes);
        }
        for (RequestLane reader : actors) {
            actors.stream()
                    .filter(writer -> mayRace(reader, writer))
                    .forEach(writer -> add(reader, writer));
        }
        // Two that miss each other in the same way need no further explanation.
        if (nearest().stream()
                .allMatch(conflict -> conflict.hasColumns() && isMirrored(conflict))) {
            all.retainAll(nearest());
        }
    }

    /// The calls of one thread of a worker are taken for one job.
    private void addWithJobsApart(RequestLane lane) {
        Map<Object, List<ServiceCall>> byActor = new LinkedHashMap<>();
        for (ServiceCall call : lane.calls()) {
            byActor.computeIfAbsent(
                            isOfJob(call) ? List.of(call.from(), call.thread()) : lane.name(),
                            first -> new ArrayList<>())
                    .add(call);
        }
        for (List<ServiceCall> calls : byActor.values()) {
            RequestLane actor =
                    new RequestLane(
                            lane.name(), lane.heading(), calls.getFirst().sentNanos(), calls);
            actors.add(actor);
            if (isOfJob(calls.getFirst())) {
                jobs.add(actor);
            }
        }
    }

    private boolean isOfJob(ServiceCall call) {
        Span span = call.span();
        return span != null && (call.operation() < 0 || trail.run().traces().isOfJob(span));
    }

    /// A job that begins when another actor has made its last call only follows it.
    private boolean mayRace(RequestLane reader, RequestLane writer) {
        return !reader.equals(writer)
                && (!jobs.contains(writer)
                        || writer.sinceNanos() < reader.calls().getLast().lastNanos());
    }

    private void add(RequestLane reader, RequestLane writer) {
        List<ServiceCall> reads =
                own(reader).filter(call -> call.is(RecordedExchange::isRead)).toList();
        List<Conflict> found = new ArrayList<>();
        for (ServiceCall write :
                own(writer).filter(call -> call.is(RecordedExchange::isWrite)).toList()) {
            ServiceCall end = endOf(write, writer);
            if (end.is(
                    exchange -> exchange.access().effect() != RecordedExchange.Effect.ROLLBACK)) {
                reads.reversed().stream()
                        .filter(read ->
                                read.lastNanos() < end.arrivedNanos()
                                        && !readsBack(read, write, reader))
                        .flatMap(read -> Conflict.of(read, write).stream())
                        .forEach(found::add);
            }
        }
        Set<String> tables = new HashSet<>();
        found.stream()
                .sorted(
                        Comparator.comparingInt(
                                        (Conflict conflict) -> -relevance(conflict, reader, writer))
                                .thenComparing(conflict ->
                                        !leadsToWrite(conflict.read(), conflict.write(), reader)))
                .filter(conflict ->
                        (tables.isEmpty() || conflict.hasColumns())
                                && tables.add(conflict.write().target()))
                .limit(MAX_PER_REQUEST)
                .forEach(all::add);
    }

    private Stream<ServiceCall> own(RequestLane lane) {
        return lane.calls().stream().filter(call -> !trail.traffic().isPassedOn(call));
    }

    /// The call with which a write takes effect, or is undone.
    private static ServiceCall endOf(ServiceCall write, RequestLane lane) {
        return write.transactionAmong(lane.calls()).getLast();
    }

    private int relevance(Conflict conflict, RequestLane reader, RequestLane writer) {
        ServiceCall write = conflict.write();
        boolean namesDamage =
                Stream.concat(
                                Stream.of(write.table()),
                                conflict.written().stream().map(RowValues.Cell::column))
                        .map(RowValues::stem)
                        .anyMatch(name ->
                                damaged.stream()
                                        .anyMatch(field ->
                                                name.equals(field)
                                                        || (field.length() > 3
                                                                && name.endsWith(field))));
        return (conflict.hasColumns() ? 4 : 0)
                + (namesDamage ? 3 : 0)
                + (marked.stream().anyMatch(mark -> mark.name().equals(write.name())) ? 2 : 0)
                + (leadsToWrite(conflict.read(), write, reader) ? 1 : 0)
                + (marked.contains(endOf(write, writer)) ? 1 : 0);
    }

    /// Whether the reader has done its own writes to that data, and only reads it for its response: it writes no damaged data afterwards.
    private boolean readsBack(ServiceCall read, ServiceCall other, RequestLane reader) {
        List<ServiceCall> writes =
                own(reader).filter(call -> call.is(RecordedExchange::isWrite)).toList();
        return !leadsToWrite(read, other, reader)
                && writes.stream().anyMatch(write -> write.target().equals(other.target()))
                && writes.stream()
                        .noneMatch(write ->
                                write.sentNanos() > read.sentNanos()
                                        && damaged.contains(RowValues.stem(write.table())));
    }

    /// Whether the reader goes on to write the same data itself.
    private boolean leadsToWrite(ServiceCall read, ServiceCall other, RequestLane reader) {
        return ownWrite(read, other, reader).isPresent();
    }

    private Optional<ServiceCall> ownWrite(
            ServiceCall read, ServiceCall other, RequestLane reader) {
        return own(reader)
                .filter(call ->
                        call.is(RecordedExchange::isWrite)
                                && call.target().equals(other.target())
                                && call.sentNanos() > read.sentNanos())
                .min(Comparator.comparing(call -> !call.name().equals(other.name())));
    }

    /// For each request, the one that is nearest to the damage.
    List<Conflict> nearest() {
        Set<RequestLane> readers = new HashSet<>();
        return all.stream().filter(conflict -> readers.add(laneOf(conflict.read()))).toList();
    }

    /// The reads and the writes of some of them.
    Set<ServiceCall> callsOf(List<Conflict> some) {
        Set<ServiceCall> calls = new HashSet<>();
        for (Conflict conflict : some) {
            calls.addAll(List.of(conflict.read(), conflict.write()));
            RequestLane reader = laneOf(conflict.read());
            if (some.stream()
                    .noneMatch(other ->
                            reader.calls().contains(other.write())
                                    && other.write().target().equals(conflict.write().target()))) {
                ownWrite(conflict.read(), conflict.write(), reader).ifPresent(calls::add);
            }
        }
        return calls;
    }

    private RequestLane laneOf(ServiceCall call) {
        return actors.stream()
                .filter(actor -> actor.calls().contains(call))
                .findFirst()
                .orElseThrow();
    }

    /// One for each conflict, and one for two that mirror each other.
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        for (Conflict conflict : Stream.concat(nearest().stream(), all.stream()).toList()) {
            boolean isMirrored = isMirrored(conflict);
            sentences.add(
                    "%s %s before the %s by %s took effect."
                            .formatted(
                                    subjectOf(conflict.read(), isMirrored),
                                    conflict.readInWords(),
                                    conflict.writeInWords(),
                                    isMirrored ? "the other" : nameOf(conflict.write())));
        }
        return sentences.stream().distinct().toList();
    }

    private boolean isMirrored(Conflict conflict) {
        return all.stream()
                .anyMatch(other ->
                        !laneOf(other.read()).equals(laneOf(conflict.read()))
                                && jobs.contains(laneOf(other.read()))
                                        == jobs.contains(laneOf(conflict.read()))
                                && other.readInWords().equals(conflict.readInWords())
                                && other.writeInWords().equals(conflict.writeInWords()));
    }

    /// The call through which the damage came, as far as the conflicts tell: `UPDATE stock_level`.
    public Optional<String> damagingCall() {
        return all.stream()
                .max(
                        Comparator.comparingInt((Conflict conflict) ->
                                        relevance(
                                                conflict,
                                                laneOf(conflict.read()),
                                                laneOf(conflict.write())))
                                .thenComparing(conflict -> conflict.write().name()))
                .map(conflict -> conflict.write().name());
    }

    private String subjectOf(ServiceCall read, boolean isMirrored) {
        if (!jobs.contains(laneOf(read))) {
            return isMirrored ? "Each request" : nameOf(read);
        }
        return isMirrored ? "Each job" : "The job on " + read.from();
    }

    private String nameOf(ServiceCall call) {
        RequestLane lane = laneOf(call);
        if (jobs.contains(lane)) {
            return "the job on " + call.from();
        }
        return call.operation() < 0
                ? lane.name()
                : code(trail.run().history().f(call.operation())) + " (" + lane.name() + ")";
    }
}
