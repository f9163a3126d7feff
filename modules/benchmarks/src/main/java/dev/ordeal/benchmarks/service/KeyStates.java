package dev.ordeal.benchmarks.service;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The data of a [MemoryStore]: applies the operations of all built-in workloads. States are immutable, so old ones can be restored.
final class KeyStates {
    private static final Completion REFUSED = new Completion.Refused(Completion.NO_VERSION);

    final Map<String, Object> byKey = new HashMap<>();

    record Lock(String owner, long token, long sinceNanos) {
        static final long LEASE_NANOS = 2_000_000_000L;
    }

    Completion apply(Operation operation, long nowNanos) {
        if (operation.f().equals(Operation.TXN)) {
            return Completion.saw(operation.steps().stream().map(this::applyStep).toList());
        }
        String key = operation.requiredKey();
        Object state = byKey.get(key);
        return switch (operation.f()) {
            case Operation.READ ->
                    Completion.saw(state == null && key.startsWith("bank") ? Map.of() : state);
            case Operation.WATCH -> Completion.saw(list(key));
            case Operation.WRITE ->
                    key.startsWith("watch")
                            ? append(key, operation.text())
                            : set(key, operation.argument());
            case Operation.DELETE -> set(key, null);
            case Operation.CAS ->
                    Objects.equals(state, operation.expected())
                            ? set(key, operation.replacement())
                            : REFUSED;
            case Operation.DECLARE -> state == null ? set(key, operation.texts()) : REFUSED;
            case Operation.APPEND, Operation.ADD, Operation.ENQUEUE ->
                    append(key, operation.text());
            case Operation.DEQUEUE -> dequeue(key);
            case Operation.INCREMENT -> increment(key, operation.number());
            case Operation.GENERATE -> increment(key, 1);
            case Operation.TRANSFER -> transfer(operation);
            case Operation.ACQUIRE, Operation.RELEASE ->
                    lock(
                            operation,
                            state instanceof Lock lock ? lock : new Lock("", 0, 0),
                            nowNanos);
            default -> throw new UnsupportedOperationException(operation.f());
        };
    }

    private List<@Nullable Object> applyStep(Operation.Step step) {
        if (step.f().equals(Operation.APPEND)) {
            append(step.key(), Objects.requireNonNull(step.value()));
        } else if (!step.reads()) {
            set(step.key(), step.value());
        }
        return step.form(byKey.get(step.key()));
    }

    Completion set(String key, @Nullable Object state) {
        byKey.compute(key, (same, old) -> state);
        return Completion.done();
    }

    List<?> list(String key) {
        return byKey.get(key) instanceof List<?> list ? list : List.of();
    }

    private Completion append(String key, String element) {
        return byKey.get(key) instanceof String
                ? new Completion.Failed("not a list")
                : set(key, Stream.concat(list(key).stream(), Stream.of(element)).toList());
    }

    private Completion dequeue(String key) {
        List<?> queue = list(key);
        set(key, queue.size() <= 1 ? null : List.copyOf(queue.subList(1, queue.size())));
        return Completion.saw(queue.isEmpty() ? null : queue.getFirst());
    }

    private Completion increment(String key, long by) {
        try {
            long sum = Math.addExact(Long.parseLong(byKey.getOrDefault(key, 0).toString()), by);
            set(key, key.startsWith("counter") ? (Object) sum : Long.toString(sum));
            return key.startsWith("counter")
                    ? Completion.done()
                    : Completion.saw(Long.toString(sum));
        } catch (NumberFormatException | ArithmeticException e) {
            return new Completion.Failed("no number, or too large a sum");
        }
    }

    private Completion transfer(Operation transfer) {
        String key = transfer.requiredKey();
        Map<String, Long> balances =
                new TreeMap<>(transfer.with(byKey.getOrDefault(key, Map.of())).balances());
        long amount = transfer.number("amount");
        balances.merge(transfer.text("to"), amount, Long::sum);
        return balances.merge(transfer.text("from"), -amount, Long::sum) < 0
                ? new Completion.Failed("not enough money")
                : set(key, balances);
    }

    private Completion lock(Operation operation, Lock lock, long nowNanos) {
        String key = operation.requiredKey();
        if (operation.f().equals(Operation.RELEASE)) {
            return lock.owner.equals(operation.text())
                    ? set(key, new Lock("", lock.token, nowNanos))
                    : REFUSED;
        }
        if (!lock.owner.isEmpty() && nowNanos - lock.sinceNanos < Lock.LEASE_NANOS) {
            return REFUSED;
        }
        set(key, new Lock(operation.text(), lock.token + 1, nowNanos));
        return Completion.saw(lock.token + 1);
    }
}
