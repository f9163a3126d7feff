package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JsonObjects;
import dev.ordeal.checker.history.RequestFields;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.TimeUnits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The `operations.json` that etcd's own robustness tests write, also of several clients, for the model `etcd`.
record EtcdFormat(String name) implements HistoryFormat {
    /// An operation of the file, with times in nanoseconds, and no answer if nobody knows whether it happened.
    record Request(
            long line,
            Object client,
            long called,
            long returned,
            String f,
            @Nullable Object argument,
            @Nullable Map<String, Object> answer,
            @Nullable String error)
            implements Whole {
        long revision() {
            return answer != null && answer.get("Revision") instanceof Long number ? number : 0;
        }

        Request answered(Map<String, Object> other, long when) {
            return new Request(line, client, called, when, f, argument, other, null);
        }
    }

    @Override
    public boolean recognizes(Beginning file) {
        return file.fits(
                "\\[?\\s*\\{.*\"Input\"\\s*:\\s*\\{\\s*\"Type\"\\s*:\\s*\"(range|txn|leaseGrant|leaseRevoke|defragment|compact)\".*");
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        HistoryBuilder builder = new HistoryBuilder();
        List<Request> requests = new ArrayList<>();
        long unit =
                (how.times().unit() == null ? TimeUnits.NANOSECONDS : how.times().unit()).nanos();
        RequestFields unread = new RequestFields(how.vocabulary());
        JsonObjects.read(
                file,
                builder::noteOmission,
                (line, object) -> {
                    Request request = request(line, object, unit);
                    requests.add(request);
                    if (!how.vocabulary().wholeCalls()) {
                        EtcdFields.findUnknown(
                                object.get("Input"),
                                (path, value) -> unread.add(line, request.f, null, path, value));
                    }
                });
        if (!unread.paths().isEmpty()) {
            builder.note("fields that were not used: " + String.join(", ", unread.paths()));
        }
        List<Request> explicit = EtcdRevisions.explicit(requests, builder::note);
        for (Whole.Moment<Request> moment : Whole.inOrder(explicit, () -> {})) {
            HistoryFormatException.within(moment.whole().line, () -> add(moment, builder));
        }
        return unread.attachTo(builder.build());
    }

    private static void add(Whole.Moment<Request> moment, HistoryBuilder builder) {
        Request request = moment.whole();
        Object process = moment.process();
        long now = moment.atNanos();
        if (!moment.returns()) {
            Object argument = request.argument;
            Result given = argument == null ? new Result.Unknown() : new Result.Value(argument);
            builder.invoke(now, process, request.f, null, given, null, null);
        } else if (request.answer == null) {
            builder.unknown(now, process, request.error);
        } else {
            builder.ok(now, process, new Result.Value(request.answer));
        }
    }

    private static Request request(long line, Map<String, @Nullable Object> object, long unit) {
        if (!(object.get("Input") instanceof Map<?, ?> input)
                || !(input.get("Type") instanceof String f)
                || f.isEmpty()
                || !(object.get("Call") instanceof Long called)
                || !(object.get("Return") instanceof Long returned)) {
            throw new HistoryFormatException(
                    "is not an operation of etcd's tests: it needs Input.Type, Call and Return");
        }
        Map<String, Object> answer = new LinkedHashMap<>();
        if (object.get("Output") instanceof Map<?, ?> output) {
            output.forEach((name, value) -> {
                if (value != null && !value.equals("") && !value.equals(false)) {
                    answer.put(String.valueOf(name), value);
                }
            });
        }
        boolean unknown =
                answer.isEmpty()
                        || !Collections.disjoint(
                                answer.keySet(), Set.of("Error", "Persisted", "PartialResponse"));
        // Older tests wrote -1 as the return of a write that failed.
        if (returned < called && !unknown) {
            throw new HistoryFormatException("returns before it was called");
        }
        String error = String.valueOf(answer.getOrDefault("Error", "no answer"));
        // Which member answered, and a revision of no moment, are not part of the store's answer.
        answer.keySet().removeAll(Set.of("member-id", "MemberID"));
        answer.values().removeIf(value -> value instanceof Long number && number <= 0);
        Object client = Objects.requireNonNullElse(object.get("ClientId"), "client");
        Object asked = input.get(Operations.capital(f));
        return unknown
                ? new Request(line, client, called * unit, Whole.PENDING, f, asked, null, error)
                : new Request(line, client, called * unit, returned * unit, f, asked, answer, null);
    }
}
