package dev.ordeal.checker.formats;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.formats.Operations.Request;
import dev.ordeal.checker.formats.Operations.Response;
import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JepsenEvents;
import dev.ordeal.checker.history.JsonObjects;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.TimeUnits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One JSON object for each operation, with the times of its call and its return, in any order, such as Porcupine's operations.
/// [Porcupine's events][PorcupineEvents] are joined into such objects first.
record OperationsFormat(String name) implements HistoryFormat {
    private static final String USED = Operations.CONTENT;

    private record Found(long line, Map<String, @Nullable Object> fields) {}

    private record Answered(
            long line,
            Object client,
            long called,
            long returned,
            Request asked,
            Response answer,
            Map<String, @Nullable Object> fields)
            implements Whole {}

    @Override
    public boolean recognizes(Beginning file) {
        return Envelope.recognized(file) || PorcupineEvents.recognizes(file);
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        Envelope envelope = new Envelope();
        Operations words = new Operations(how);
        JepsenEvents events =
                new JepsenEvents(how.withSorted(false), FileClock.of(List.of(), null));
        events.verbatim();
        List<Found> all = new ArrayList<>();
        List<Found> remarks = new ArrayList<>();
        boolean timed =
                readObjects(
                        file,
                        events,
                        (line, object) -> {
                            Found one =
                                    new Found(line, Envelope.withResult(words.readFields(object)));
                            // A remark or a fault between the operations.
                            boolean isRemark =
                                    !envelope.hasTimes(one.fields) && words.asksNothing(one.fields);
                            (isRemark ? remarks : all).add(one);
                        });
        if (all.isEmpty() && !remarks.isEmpty()) {
            all.add(remarks.removeFirst());
        }
        if (!remarks.isEmpty()) {
            events.note(
                    remarks.size()
                            + " objects in the file are not operations, and were left out; the first is in line "
                            + remarks.getFirst().line);
        }
        List<Found> found = withoutRepeated(all, envelope);
        FileClock clock = clock(found, timed ? how : how.withUnit(TimeUnits.NANOSECONDS), envelope);
        found.forEach(one -> words.preview(one.fields));
        // What others wrote may explain an answer.
        List<Request> requests = new ArrayList<>();
        for (Found one : found) {
            HistoryFormatException.within(one.line, () -> requests.add(words.request(one.fields)));
        }
        boolean watched = how.model().equals("watch");
        List<Answered> operations = new ArrayList<>();
        for (Found one : found) {
            Request request = requests.get(operations.size());
            HistoryFormatException.within(
                    one.line, () -> operations.add(whole(one, request, words, envelope, clock)));
            if (!how.vocabulary().wholeCalls()) {
                words.findUnused(
                        one.fields,
                        watched ? USED + "|" + Fields.REVISION : USED,
                        name -> {
                            if (!request.unread().containsKey(name)) {
                                events.noteUnused(name);
                            }
                        });
            }
        }
        clock.notes().forEach(events::note);
        words.notes().forEach(events::note);
        if (words.hasUncheckedVersion()) {
            events.noteOmission("a put names a version, which only --model versioned-put checks");
        }
        if (found.stream().anyMatch(one -> envelope.stamp(one.fields) != null)) {
            events.note(
                    "each operation has one time, and how long it took: it may have begun or ended then, so it counts as open from that long before to that long after");
        }
        int repeated = all.size() - found.size();
        if (repeated > 0) {
            String were = repeated == 1 ? " operation was" : " operations were";
            events.note(
                    repeated + were + " in the file twice, with the same times, and counted once");
        }
        String overlap = "calls of one client overlap, and were given to processes of their own";
        boolean areConditions =
                !how.model().equals("versioned-put") && areVersionsConditions(operations);
        for (Whole.Moment<Answered> moment :
                Whole.inOrder(operations, () -> events.note(overlap))) {
            Answered one = moment.whole();
            Response answer = moment.returns() ? one.answer : null;
            Map<String, @Nullable Object> event =
                    Operations.event(moment.process(), one.asked, answer);
            if (moment.returns() && one.returned == Whole.PENDING) {
                event.put("type", "info");
            }
            if (areConditions && !moment.returns() && one.asked.value() != null) {
                event.put("version", one.fields.get("version"));
            } else if (!areConditions && "ok".equals(event.get("type"))) {
                event.put("version", words.findVersion(one.fields, one.asked));
            }
            if (timed) {
                event.put("time", moment.atNanos());
            }
            events.add(one.line, event);
        }
        return events.history();
    }

    /// Passes on an object for each operation of a file, and returns whether their times are real.
    private static boolean readObjects(Path file, JepsenEvents events, JsonObjects.Sink sink)
            throws IOException {
        PorcupineEvents pairs = new PorcupineEvents();
        JsonObjects.read(
                file,
                events::noteOmission,
                (line, object) -> {
                    if (pairs.isEmpty() && !PorcupineEvents.isEvent(object)) {
                        sink.take(line, object);
                    } else {
                        pairs.add(line, object);
                    }
                });
        pairs.forEachOperation(sink);
        return pairs.isEmpty();
    }

    /// Whether the `version` in the line of a write is the one that it expects, as for the model `versioned-put`, and not the one that
    /// it made. Then a write has the version 0, and each read shows a value with the version after that of its write.
    private static boolean areVersionsConditions(List<Answered> operations) {
        Map<List<@Nullable Object>, Long> written = new HashMap<>();
        List<Boolean> areNext = new ArrayList<>();
        for (Answered one : operations) {
            if (one.asked.value() != null && one.fields.get("version") instanceof Long version) {
                written.put(Arrays.asList(one.asked.key(), one.asked.value()), version);
            }
        }
        for (Answered one : operations) {
            if (one.asked.value() == null
                    && one.answer.value() instanceof Result.Value(Object seen)
                    && one.fields.get("version") instanceof Long version) {
                Long expected = written.get(Arrays.asList(one.asked.key(), seen));
                if (expected != null) {
                    areNext.add(version == expected + 1);
                }
            }
        }
        return written.containsValue(0L) && areNext.contains(true) && !areNext.contains(false);
    }

    private static FileClock clock(List<Found> found, Import how, Envelope envelope) {
        List<Object> times = new ArrayList<>();
        for (Found one : found) {
            Object called = envelope.call(one.fields);
            if (called == null && envelope.duration(one.fields).isPresent()) {
                called = envelope.returned(one.fields);
            }
            called = called == null ? envelope.stamp(one.fields) : called;
            if (called == null) {
                throw new HistoryFormatException(
                        one.line,
                        "has no time of its call: it needs a field \"call\", or --fields NAME=start");
            }
            times.add(called instanceof String text ? FileClock.number(text) : called);
        }
        if (times.stream().allMatch(Long.class::isInstance)) {
            times.sort(Comparator.comparing(Long.class::cast));
        }
        TimeUnits named = found.isEmpty() ? null : envelope.unit(found.getFirst().fields);
        try {
            return FileClock.of(times, how.times().unit() == null ? named : how.times().unit());
        } catch (HistoryFormatException e) {
            // The first time says what kind they are.
            throw e.in(found.getFirst().line);
        }
    }

    /// Removes what log shippers delivered again. Unless its clock stands still, a client has only one call with these times.
    private static List<Found> withoutRepeated(List<Found> all, Envelope envelope) {
        Set<Map<String, @Nullable Object>> seen = new HashSet<>();
        return all.stream()
                .filter(one -> {
                    Map<String, @Nullable Object> itself = new HashMap<>(one.fields);
                    itself.keySet().removeIf(name -> Fields.matches(name, Envelope.DELIVERY));
                    Object returned = envelope.returned(one.fields);
                    return envelope.client(one.fields) == null
                            || returned == null
                            || returned.equals(envelope.call(one.fields))
                            || seen.add(itself);
                })
                .toList();
    }

    private static Answered whole(
            Found found, Request request, Operations words, Envelope envelope, FileClock clock) {
        Response response = words.response(found.line, found.fields, request);
        Object stamp = envelope.stamp(found.fields);
        Object call = envelope.call(found.fields);
        Object said = stamp == null ? envelope.returned(found.fields) : stamp;
        Object returned = said instanceof String text ? FileClock.number(text) : said;
        var took = envelope.duration(found.fields).map(clock::duration);
        long called =
                call != null
                        ? clock.at(call)
                        : clock.at(Objects.requireNonNull(said)) - took.orElseThrow();
        long ended = Whole.PENDING;
        if (!response.type().equals("info") && !(returned instanceof Long time && time <= 0)) {
            long late = stamp == null ? 0 : took.orElseThrow();
            ended =
                    returned != null
                            ? clock.at(returned) + late
                            : took.map(nanos -> called + nanos).orElse(ended);
        }
        if (ended < called) {
            throw new HistoryFormatException("returns before it was called");
        }
        Object client = envelope.client(found.fields);
        return new Answered(
                found.line,
                client == null ? "client" : client,
                called,
                ended,
                request,
                response,
                found.fields);
    }
}
