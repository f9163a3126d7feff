package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The state machine of the [MutantStore]: it applies the operations of all built-in workloads. The states of keys are immutable.
final class StoreData {
    private static final Completion REFUSED = new Completion.Refused(Completion.NO_VERSION);
    static final long LEASE_NANOS = 2_000_000_000L;

    private record Lock(String owner, long token, long sinceNanos) {}

    private final Mutant mutant;
    private final Map<String, @Nullable Object> states = new HashMap<>();
    private final Map<String, @Nullable Object> previousStates = new HashMap<>();

    StoreData(Mutant mutant) {
        this.mutant = mutant;
    }

    StoreData copy() {
        StoreData copy = new StoreData(mutant);
        copy.states.putAll(states);
        return copy;
    }

    void install(StoreData snapshot) {
        snapshot.states.forEach((key, state) -> {
            boolean keepsOwn =
                    (mutant == Mutant.SNAPSHOT_KEEPS_DELETED_KEYS && state == null)
                            || (mutant == Mutant.SNAPSHOT_ONLY_ADDS_KEYS && states.containsKey(key))
                            || (mutant == Mutant.SNAPSHOT_OMITS_NEW_KEYS
                                    && !states.containsKey(key));
            if (!keepsOwn) {
                states.put(key, state);
            }
        });
    }

    /// Replaces all states by those of the other data.
    void restore(StoreData other) {
        states.clear();
        states.putAll(other.states);
    }

    /// Lists the keys with a state, by name. The key of the trial before the load is left out, because the history does not have it.
    List<String> listKeys() {
        return states.keySet().stream()
                .filter(key -> has(key) && !String.valueOf(states.get(key)).contains("99999999"))
                .sorted()
                .toList();
    }

    boolean has(String key) {
        return states.get(key) != null;
    }

    boolean agreesOn(String key, StoreData other) {
        return Objects.equals(states.get(key), other.states.get(key));
    }

    void remove(String key) {
        states.remove(key);
    }

    Completion apply(Operation operation, long nowNanos) {
        if (operation.f().equals(Operation.TXN)) {
            StoreData before = mutant == Mutant.TRANSACTION_READS_BEFORE_ITS_WRITES ? copy() : this;
            boolean onlyReads = operation.reads();
            return Completion.saw(
                    operation.steps().stream()
                            .map(step -> applyStep(step, before, onlyReads))
                            .toList());
        }
        String key = operation.requiredKey();
        Object state = states.get(key);
        return switch (operation.f()) {
            case Operation.READ -> Completion.saw(read(key));
            case Operation.WATCH -> Completion.saw(list(key));
            case Operation.WRITE -> write(key, operation);
            case Operation.DELETE -> set(key, mutant == Mutant.DELETE_DOES_NOTHING ? state : null);
            case Operation.CAS -> compareAndSet(key, operation);
            case Operation.DECLARE -> declare(key, operation.texts());
            case Operation.APPEND, Operation.ADD, Operation.ENQUEUE ->
                    append(key, operation.text());
            case Operation.DEQUEUE -> dequeue(key);
            case Operation.INCREMENT -> increment(key, operation.number());
            case Operation.GENERATE -> increment(key, mutant == Mutant.GENERATE_REPEATS ? 0 : 1);
            case Operation.TRANSFER -> transfer(key, operation);
            case Operation.ACQUIRE, Operation.RELEASE ->
                    lock(
                            operation,
                            state instanceof Lock lock ? lock : new Lock("", 0, 0),
                            nowNanos);
            default -> throw new UnsupportedOperationException(operation.f());
        };
    }

    private List<@Nullable Object> applyStep(
            Operation.Step step, StoreData source, boolean onlyReads) {
        if (step.f().equals(Operation.APPEND)) {
            append(step.key(), Objects.requireNonNull(step.value()));
        } else if (!step.reads()) {
            set(step.key(), step.value());
        }
        return step.form(onlyReads ? read(step.key()) : source.states.get(step.key()));
    }

    private @Nullable Object read(String key) {
        Object state = (mutant == Mutant.READ_RETURNS_PREVIOUS ? previousStates : states).get(key);
        if (state == null && key.startsWith("bank")) {
            return Map.of();
        }
        return state == null && mutant == Mutant.READ_OF_ABSENT_KEY_INVENTS_VALUE ? "0" : state;
    }

    private Completion set(String key, @Nullable Object state) {
        previousStates.put(key, states.put(key, state));
        return Completion.done();
    }

    private Completion write(String key, Operation write) {
        if (key.startsWith("watch")) {
            return append(key, write.text());
        }
        boolean keepsOld = mutant == Mutant.WRITE_KEEPS_OLD_VALUE && states.get(key) != null;
        return keepsOld ? Completion.done() : set(key, write.argument());
    }

    private Completion compareAndSet(String key, Operation cas) {
        Object state = states.get(key);
        boolean matches =
                switch (mutant) {
                    case CAS_NEVER_COMPARES ->
                            state == null ? cas.expected() == null : cas.expected() != null;
                    case CAS_OF_ABSENT_KEY_SUCCEEDS ->
                            state == null || state.equals(cas.expected());
                    case CAS_FOR_ABSENT_REPLACES ->
                            cas.expected() == null || cas.expected().equals(state);
                    case CAS_ALWAYS_REFUSES -> state == null && cas.expected() == null;
                    default -> Objects.equals(state, cas.expected());
                };
        if (matches
                ? mutant != Mutant.ACCEPTED_CAS_WRITES_NOTHING
                : mutant == Mutant.REFUSED_CAS_WRITES) {
            set(key, cas.replacement());
        }
        return matches ? Completion.done() : REFUSED;
    }

    private Completion declare(String key, List<String> names) {
        if (states.get(key) == null || mutant == Mutant.DECLARE_REPLACES) {
            return set(key, names);
        }
        return mutant == Mutant.DECLARE_ALWAYS_SUCCEEDS ? Completion.done() : REFUSED;
    }

    private List<?> list(String key) {
        return states.get(key) instanceof List<?> list ? list : List.of();
    }

    private Completion append(String key, String element) {
        if (states.get(key) instanceof String && mutant != Mutant.APPEND_REPLACES_TEXT) {
            return new Completion.Failed("not a list");
        }
        List<Object> list =
                new ArrayList<>(
                        mutant == Mutant.APPEND_DROPS_OLDER_ELEMENTS ? List.of() : list(key));
        list.add(mutant == Mutant.APPEND_PREPENDS ? 0 : list.size(), element);
        if (mutant == Mutant.APPEND_REPEATS_ELEMENT) {
            list.add(element);
        }
        return set(key, List.copyOf(list));
    }

    private Completion dequeue(String key) {
        List<?> queue = list(key);
        if (queue.isEmpty()) {
            boolean repeats = mutant == Mutant.DEQUEUE_OF_EMPTY_QUEUE_REPEATS;
            return Completion.saw(
                    repeats && previousStates.remove(key) instanceof List<?> last
                            ? last.getFirst()
                            : null);
        }
        // It keeps an element only once, or the final reads would never empty the queue.
        if (mutant != Mutant.DEQUEUE_KEEPS_ELEMENT || queue.equals(previousStates.get(key))) {
            set(key, List.copyOf(queue.subList(1, queue.size())));
        } else {
            set(key, queue);
        }
        return Completion.saw(queue.getFirst());
    }

    private Completion increment(String key, long by) {
        try {
            long number = Long.parseLong(Objects.toString(states.get(key), "0"));
            long sum =
                    mutant == Mutant.INCREMENT_WRAPS_AROUND
                            ? number + by
                            : Math.addExact(number, by);
            long stored = mutant == Mutant.INCREMENT_ADDS_TWICE ? sum + by : sum;
            boolean isCounter = key.startsWith("counter");
            set(key, isCounter ? (Object) stored : Long.toString(stored));
            return isCounter ? Completion.done() : Completion.saw(Long.toString(sum));
        } catch (NumberFormatException | ArithmeticException e) {
            return new Completion.Failed("no number, or too large a sum");
        }
    }

    private Completion transfer(String key, Operation transfer) {
        Map<String, Long> balances =
                new TreeMap<>(
                        transfer.with(Objects.requireNonNullElse(states.get(key), Map.of()))
                                .balances());
        long amount = transfer.number("amount");
        balances.merge(
                transfer.text("to"), mutant == Mutant.TRANSFER_ONLY_DEBITS ? 0 : amount, Long::sum);
        if (balances.getOrDefault(transfer.text("from"), 0L) < amount
                && mutant != Mutant.TRANSFER_OVERDRAWS) {
            if (mutant == Mutant.REFUSED_TRANSFER_CREDITS) {
                set(key, balances);
            }
            return REFUSED;
        }
        balances.merge(transfer.text("from"), -amount, Long::sum);
        return set(key, balances);
    }

    private Completion lock(Operation operation, Lock lock, long nowNanos) {
        String key = operation.requiredKey();
        if (operation.f().equals(Operation.RELEASE)) {
            return lock.owner.equals(operation.text())
                            || mutant == Mutant.RELEASE_NEVER_COMPARES
                            || mutant == Mutant.ACQUIRE_ALWAYS_GRANTS
                    ? set(key, new Lock("", lock.token, nowNanos))
                    : REFUSED;
        }
        boolean isHeld = !lock.owner.isEmpty() && nowNanos - lock.sinceNanos < LEASE_NANOS;
        if (isHeld && mutant != Mutant.ACQUIRE_ALWAYS_GRANTS && mutant != Mutant.ACQUIRE_STEALS) {
            return REFUSED;
        }
        long token = mutant == Mutant.ACQUIRE_REPEATS_TOKEN ? 1 : lock.token + 1;
        set(key, new Lock(operation.text(), token, nowNanos));
        return Completion.saw(token);
    }
}
