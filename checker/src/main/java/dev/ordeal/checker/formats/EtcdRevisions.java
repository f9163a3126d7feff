package dev.ordeal.checker.formats;

import dev.ordeal.checker.formats.EtcdFormat.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Says what the revisions in etcd's responses tell about other operations.
///
/// A read of an older revision answers two questions: what the store's revision is now, and what it held then. The second is a read
/// of its own, at some moment between the last call that saw an earlier revision and the first return that saw a later one.
///
/// A write without an answer happened if a read shows its value, which nobody else wrote. The read says at which revision, so no
/// search has to try all orders of such writes.
final class EtcdRevisions {
    private record Written(Object key, Object value) {}

    /// When a write was first seen, and with which revision.
    private record Seen(long returned, long revision) {}

    static List<Request> explicit(List<Request> requests, Consumer<String> note) {
        return withOlderReads(withSeenWrites(requests, note), note);
    }

    private static List<Request> withSeenWrites(List<Request> requests, Consumer<String> note) {
        Map<Written, Integer> times = new HashMap<>();
        Map<Written, Seen> seen = new HashMap<>();
        for (Request request : requests) {
            writes(request).forEach(written -> times.merge(written, 1, Integer::sum));
            for (Map<?, ?> pair : shown(request)) {
                if (pair.get("Value") != null && pair.get("ModRevision") instanceof Long revision) {
                    seen.merge(
                            new Written(Objects.toString(pair.get("Key"), ""), pair.get("Value")),
                            new Seen(request.returned(), revision),
                            (a, b) -> a.returned <= b.returned ? a : b);
                }
            }
        }
        List<Request> all = new ArrayList<>();
        int found = 0;
        for (Request request : requests) {
            List<Written> writes = request.answer() == null ? writes(request) : List.of();
            Seen when =
                    writes.stream()
                            .filter(written -> times.getOrDefault(written, 0) == 1)
                            .map(seen::get)
                            .filter(known -> known != null && known.returned >= request.called())
                            .findFirst()
                            .orElse(null);
            if (when == null) {
                all.add(request);
            } else {
                all.add(request.answered(Map.of("Revision", when.revision), when.returned));
                found++;
            }
        }
        if (found > 0) {
            String writes = found == 1 ? " write" : " writes";
            note.accept(
                    found + writes + " without an answer happened, because a read shows the value");
        }
        return all;
    }

    private static List<Written> writes(Request request) {
        List<Written> writes = new ArrayList<>();
        if (request.argument() instanceof Map<?, ?> txn) {
            for (String branch : List.of("OperationsOnSuccess", "OperationsOnFailure")) {
                for (Map<?, ?> step : maps(txn.get(branch))) {
                    if ("put-operation".equals(step.get("Type"))
                            && step.get("Put") instanceof Map<?, ?> put
                            && put.get("Value") != null) {
                        writes.add(
                                new Written(
                                        Objects.toString(put.get("Key"), ""), put.get("Value")));
                    }
                }
            }
        }
        return writes;
    }

    /// The keys that a response shows, with their values.
    private static List<Map<?, ?>> shown(Request request) {
        Map<String, Object> answer = request.answer();
        if (answer == null) {
            return List.of();
        }
        List<Map<?, ?>> shown = new ArrayList<>();
        if (answer.get("Range") instanceof Map<?, ?> range) {
            shown.addAll(maps(range.get("KVs")));
        }
        if (answer.get("Txn") instanceof Map<?, ?> txn) {
            maps(txn.get("Results")).forEach(result -> shown.addAll(maps(result.get("KVs"))));
        }
        return Collections.unmodifiableList(shown);
    }

    private static List<Request> withOlderReads(List<Request> requests, Consumer<String> note) {
        Bounds bounds = new Bounds(requests);
        List<Request> all = new ArrayList<>();
        int older = 0;
        for (Request request : requests) {
            Map<String, Object> answer = request.answer();
            if (answer == null
                    || !(request.argument() instanceof Map<?, ?> range)
                    || !(range.get("Revision") instanceof Long asked)
                    || asked <= 0
                    || asked >= request.revision()
                    || answer.get("Range") == null) {
                all.add(request);
                continue;
            }
            older++;
            all.add(request.answered(Map.of("Revision", request.revision()), request.returned()));
            Map<Object, Object> then = new HashMap<>(range);
            then.remove("Revision");
            long ended = Math.min(request.returned(), bounds.firstReturnAfter(asked));
            long called = Math.min(ended, bounds.lastCallBefore(asked));
            Object client = request.client() + " at an older revision";
            Map<String, Object> seen = Map.of("Range", answer.get("Range"), "Revision", asked);
            all.add(
                    new Request(
                            request.line(), client, called, ended, request.f(), then, seen, null));
        }
        if (older > 0) {
            String reads = older == 1 ? " read" : " reads";
            String twice =
                    " of an older revision count twice: when they were made, and when the store had that revision";
            note.accept(older + reads + twice);
        }
        return all;
    }

    /// Between which times the store can have had a revision.
    private static final class Bounds {
        private final NavigableMap<Long, Long> lastCall = new TreeMap<>();
        private final NavigableMap<Long, Long> firstReturn = new TreeMap<>();

        Bounds(List<Request> requests) {
            for (Request request : requests) {
                if (request.revision() > 0) {
                    lastCall.merge(request.revision(), request.called(), Math::max);
                    firstReturn.merge(request.revision(), request.returned(), Math::min);
                }
            }
            long last = 0;
            for (Map.Entry<Long, Long> entry : lastCall.entrySet()) {
                last = Math.max(last, entry.getValue());
                entry.setValue(last);
            }
            long first = Long.MAX_VALUE;
            for (Map.Entry<Long, Long> entry : firstReturn.descendingMap().entrySet()) {
                first = Math.min(first, entry.getValue());
                entry.setValue(first);
            }
        }

        long lastCallBefore(long revision) {
            Map.Entry<Long, Long> before = lastCall.lowerEntry(revision);
            return before == null ? 0 : before.getValue();
        }

        long firstReturnAfter(long revision) {
            Map.Entry<Long, Long> after = firstReturn.higherEntry(revision);
            return after == null ? Long.MAX_VALUE : after.getValue();
        }
    }

    private static List<Map<?, ?>> maps(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .<Map<?, ?>>map(Map.class::cast)
                        .toList()
                : List.of();
    }
}
