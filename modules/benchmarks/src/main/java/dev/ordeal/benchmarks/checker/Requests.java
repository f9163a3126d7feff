package dev.ordeal.benchmarks.checker;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Bank;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.EtcdStore;
import dev.ordeal.checker.model.LeaseLock;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.model.OwnedLock;
import dev.ordeal.checker.model.UnorderedQueue;
import dev.ordeal.checker.model.VersionedPut;
import dev.ordeal.checker.model.VersionedRegister;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Draws one typical call of a model.
///
/// @param number of the call in its history, from 1
/// @param polled for each process, the offset up to which it has polled a log
record Requests(
        Shape shape,
        SplittableRandom random,
        long number,
        long process,
        Map<Long, Integer> polled) {
    /// Computes the response to a call from the state that it finds.
    interface Answer {
        @Nullable Object in(Object state);
    }

    /// A call.
    ///
    /// @param key only for a model whose keys are not independent
    /// @param answer null if its response has no value
    record Request(
            String f,
            @Nullable String key,
            @Nullable Object argument,
            @Nullable Answer answer,
            boolean isRead) {
        Result answerIn(Object state) {
            Object value = answer == null ? null : answer.in(state);
            return answer == null ? new Result.Unknown() : new Result.Value(plain(value));
        }
    }

    /// Returns the model that serves the calls of a subject.
    @SuppressWarnings("unchecked") // It gets only its own states.
    static Model<Object> findServer(Subject subject) {
        if (subject.isTransactional()) {
            return TransactionRequests.SERVER;
        }
        String name =
                switch (subject.model()) {
                    case "set-full" -> "set";
                    case "log" -> "append-list";
                    default -> subject.startedModel();
                };
        Model<Object> model = (Model<Object>) Models.named(name).orElseThrow();
        return subject.model().equals("log") ? asLog(model) : model;
    }

    private static Model<Object> asLog(Model<Object> list) {
        return Model.of(
                "log",
                list.initial(),
                (state, call) ->
                        call.f().equals("poll")
                                ? Optional.of(state)
                                : list.step(
                                        state,
                                        new Call(
                                                "append",
                                                call.key(),
                                                call.argument(),
                                                call.result(),
                                                call.outcome())));
    }

    /// @param state the current one, which a client may know from an earlier read
    Request draw(Object state) {
        return switch (shape.subject().model()) {
            case "register", "cas-register" -> register(state);
            case "get-and-set" -> either(readAll("read"), change("write", value(), s -> s));
            case "versioned-register", "revision-register" -> versioned();
            case "watch" -> watched();
            case "versioned-put" -> versionedPut((VersionedPut.Held) state);
            case "upsert" ->
                    either(
                            readAll("read"),
                            change("upsert", null, s -> s == Absent.ABSENT ? number : null));
            case "kv" ->
                    oneIn(10)
                            ? change("delete", null)
                            : either(readAll("get"), change("put", value()));
            case "kv-append" ->
                    either(readAll("get"), change(oneIn(10) ? "put" : "append", value() + ";"));
            case "kv-lists" ->
                    oneIn(20)
                            ? change("delete", null)
                            : either(readAll("read"), change("append", value() + ";"));
            case "etcd" -> etcd();
            case "append-list" -> oneIn(10) ? readAll("read") : change("append", value());
            case "declared-list" -> either(readAll("read"), change("declare", List.of(value())));
            case "multi-register" -> multiRegister();
            case "bank", "overdraft-bank" -> bank();
            case "mutex", "semaphore" -> change(oneIn(2) ? "acquire" : "release", null);
            case "lock" ->
                    change(
                            ((OwnedLock.Held) state).owner().equals(owner())
                                    ? "release"
                                    : "acquire",
                            owner());
            case "lease-lock", "reentrant-lock" -> leaseLock((LeaseLock.Held) state);
            case "counter" -> either(readAll("read"), change("add", amount()));
            case "set" -> set();
            case "set-full" -> oneIn(20) ? readSet() : change("add", number);
            case "queue", "bounded-queue" -> container("enqueue", "dequeue");
            case "stack" -> container("push", "pop");
            case "priority-queue" -> container("insert", "poll");
            case "unordered-queue", "at-least-once-queue" ->
                    either(
                            change("enqueue", value()),
                            change("dequeue", null, Requests::anyWaiting));
            case "unique-ids" -> change("generate", null, s -> ((Collection<?>) s).size() + 1L);
            case "monotonic-ids" ->
                    change("generate", null, s -> s instanceof Long last ? last + 1 : 1L);
            case "log" ->
                    oneIn(20)
                            ? poll((List<?>) state)
                            : change("send", number, s -> (long) ((List<?>) s).size());
            case "list-append", "rw-register" -> TransactionRequests.draw(shape, random, number);
            default ->
                    throw new IllegalArgumentException("no calls are known for " + shape.subject());
        };
    }

    private Request register(Object state) {
        // The weaker levels of registers know no compare-and-set.
        if (!shape.subject().needsUniqueValues() && oneIn(6)) {
            return change("cas", Arrays.asList(plain(state), value()));
        }
        return either(readAll("read"), change("write", value()));
    }

    private Request versioned() {
        Long value = value();
        return either(
                read(
                        "read",
                        null,
                        s ->
                                Arrays.asList(
                                        ((VersionedRegister.Held) s).version(),
                                        plain(((VersionedRegister.Held) s).value()))),
                change(
                        "write",
                        Arrays.asList(null, value),
                        s -> List.of(((VersionedRegister.Held) s).version() + 1, value)));
    }

    private Request watched() {
        return oneIn(50)
                ? readAll("watch")
                : either(
                        read(
                                "get",
                                null,
                                s -> ((List<?>) s).isEmpty() ? null : ((List<?>) s).getLast()),
                        change("put", value()));
    }

    private Request versionedPut(VersionedPut.Held known) {
        return either(
                read(
                        "get",
                        null,
                        s ->
                                s instanceof VersionedPut.Held held && held.version() > 0
                                        ? List.of(held.value(), held.version())
                                        : null),
                change("put", List.of(value(), known.version())));
    }

    private Request etcd() {
        Answer revision = s -> Map.of("revision", ((EtcdStore.Store) s).revision() + 1);
        Answer entries =
                s ->
                        ((EtcdStore.Store) s)
                                .entries().entrySet().stream()
                                        .map(entry ->
                                                List.of(entry.getKey(), entry.getValue().value()))
                                        .toList();
        return either(
                read("range", List.of("a", "z"), entries),
                new Request("put", key(), value(), revision, false));
    }

    private Request multiRegister() {
        Map<String, @Nullable Object> some = new TreeMap<>();
        IntStream.rangeClosed(0, random.nextInt(3)).forEach(k -> some.put(key(), value()));
        return either(
                change("write", some),
                read(
                        "read",
                        null,
                        s -> {
                            Map<String, @Nullable Object> found = new TreeMap<>();
                            some.keySet()
                                    .forEach(
                                            key -> found.put(key, plain(((Map<?, ?>) s).get(key))));
                            return found;
                        }));
    }

    private Request bank() {
        long from = random.nextLong(8);
        long to = (from + 1 + random.nextLong(7)) % 8;
        return either(
                read("read", null, s -> new TreeMap<>(((Bank.Accounts) s).amounts())),
                change(
                        "transfer",
                        Map.of("from", from, "to", to, "amount", 1 + random.nextLong(5))));
    }

    private Request leaseLock(LeaseLock.Held known) {
        return known.owner().equals(owner())
                ? change("release", owner(), s -> ((LeaseLock.Held) s).owner().equals(owner()))
                : change("acquire", owner(), s -> ((LeaseLock.Held) s).times() == 0);
    }

    private Request set() {
        Long element = value();
        if (shape.values() == 0) {
            return oneIn(20) ? readSet() : change("add", element);
        }
        Answer contains = s -> ((Collection<?>) s).contains(element);
        return oneIn(3)
                ? read("contains", element, contains)
                : either(
                        change("add", element, s -> !((Collection<?>) s).contains(element)),
                        change("remove", element, contains));
    }

    private static Request readSet() {
        return read("read", null, s -> ((Collection<?>) s).stream().sorted().toList());
    }

    private Request container(String adds, String takes) {
        // Unique values come in no particular order, which matters to a priority queue.
        long element = shape.values() == 0 ? value() * 7_919 % 1_000_003 : value();
        Answer first = s -> ((List<?>) s).stream().findFirst().orElse(null);
        if (shape.twist() == Twist.PEEKS && oneIn(20)) {
            return read("peek", null, first);
        }
        return either(change(adds, element), change(takes, null, first));
    }

    private static @Nullable Object anyWaiting(Object state) {
        return ((UnorderedQueue.Held) state)
                .waiting().keySet().stream().sorted().findFirst().orElse(null);
    }

    /// Polls what the log has gained since the last poll of this process.
    private Request poll(List<?> log) {
        int from = Objects.requireNonNullElse(polled.put(process, log.size()), 0);
        return read(
                "poll",
                null,
                s ->
                        IntStream.range(from, Math.min(log.size(), ((List<?>) s).size()))
                                .mapToObj(offset -> List.of((long) offset, log.get(offset)))
                                .toList());
    }

    private long amount() {
        if (shape.twist() == Twist.NEGATIVE_AMOUNTS) {
            return random.nextLong(-20, 21);
        }
        long most = shape.twist() == Twist.LARGE_AMOUNTS ? 1_000 : 20;
        return shape.values() == 0 ? 1 + random.nextLong(most) : 1;
    }

    private Long value() {
        if (shape.twist() == Twist.RARE_REPEATS && oneIn(50)) {
            return 1 + random.nextLong(number);
        }
        return shape.values() == 0 ? number : random.nextLong(shape.values());
    }

    private String key() {
        return "k" + random.nextInt(shape.load().keys());
    }

    private String owner() {
        return "c" + process % shape.load().clients();
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private Request either(Request one, Request other) {
        return random.nextBoolean() ? one : other;
    }

    private static Request readAll(String f) {
        return read(f, null, state -> state);
    }

    private static Request read(String f, @Nullable Object argument, Answer answer) {
        return new Request(f, null, argument, answer, true);
    }

    private static Request change(String f, @Nullable Object argument) {
        return new Request(f, null, argument, null, false);
    }

    private static Request change(String f, @Nullable Object argument, Answer answer) {
        return new Request(f, null, argument, answer, false);
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return value == Absent.ABSENT ? null : value;
    }
}
