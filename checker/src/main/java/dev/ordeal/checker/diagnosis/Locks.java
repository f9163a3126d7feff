package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Recognizes violations of locks with a single holder.
final class Locks {
    private static final Set<String> ACQUIRES = Set.of("acquire", "lock");
    private static final Set<String> RELEASES = Set.of("release", "unlock");

    private Locks() {}

    /// A process that holds the lock, or begins to release it.
    private record Event(long atNanos, boolean acquired, Operation operation) {}

    static Optional<Diagnosis> diagnose(Core core) {
        boolean fits = core.all(it -> ACQUIRES.contains(it.f()) || RELEASES.contains(it.f()));
        return fits ? tokenWentBack(core).or(() -> tooMany(core)) : Optional.empty();
    }

    /// A fencing token that does not exceed one that had been given out before.
    private static Optional<Diagnosis> tokenWentBack(Core core) {
        for (Operation later : core.operations()) {
            Optional<Long> token = token(later);
            if (token.isEmpty()) {
                continue;
            }
            Optional<Operation> earlier =
                    core.ofTheSameObject()
                            .filter(operation -> core.before(operation, later))
                            .filter(operation -> token(operation).orElse(-1L) >= token.get())
                            .findFirst();
            if (earlier.isPresent()) {
                return Diagnosis.found(
                        "fencing token not greater: %s got %s, %s after %s had got %s",
                        later,
                        token.get(),
                        core.gap(earlier.get(), later),
                        earlier.get(),
                        token(earlier.get()).orElseThrow());
            }
        }
        return Optional.empty();
    }

    /// An answer that is a number and not the owner, or what a map calls the fence or the token.
    private static Optional<Long> token(Operation operation) {
        if (!ACQUIRES.contains(operation.f())) {
            return Optional.empty();
        }
        Object answer = Core.seen(operation).orElse("");
        Object token = answer;
        if (answer instanceof Map<?, ?> map) {
            token = map.containsKey("fence") ? map.get("fence") : map.get("token");
        }
        return token instanceof Long number && !number.equals(operation.argument())
                ? Optional.of(number)
                : Optional.empty();
    }

    /// Whether a lock that answers so was not given, or not given back.
    private static boolean refused(Operation operation) {
        return String.valueOf(Core.seen(operation).orElse("")).equals("false");
    }

    /// Two holders prove that a lock was broken. Where it takes more of them, it is a semaphore.
    private static Optional<Diagnosis> tooMany(Core core) {
        List<Operation> acquires =
                core.operations().stream()
                        .filter(it -> ACQUIRES.contains(it.f()) && !refused(it))
                        .toList();
        return acquires.size() > 2 && acquires.size() == core.operations().size()
                ? Diagnosis.found(
                        "too many holders: %s got a permit while %s others had theirs",
                        acquires.getLast(), acquires.size() - 1)
                : twoHolders(core);
    }

    /// Finds the first process that acquired the lock while another holder had not begun to release it.
    private static Optional<Diagnosis> twoHolders(Core core) {
        List<Event> events = new ArrayList<>();
        for (Operation operation : core.ofTheSameObject().filter(it -> !refused(it)).toList()) {
            if (ACQUIRES.contains(operation.f()) && operation.outcome() == Outcome.OK) {
                events.add(new Event(operation.returnedNanos(), true, operation));
            } else if (RELEASES.contains(operation.f()) && operation.outcome() != Outcome.FAILED) {
                events.add(new Event(operation.invokedNanos(), false, operation));
            }
        }
        // Events at the same time count as released first, which never causes a false claim.
        events.sort(Comparator.comparingLong(Event::atNanos).thenComparing(Event::acquired));
        Map<String, Operation> holders = new LinkedHashMap<>();
        for (Event event : events) {
            Operation operation = event.operation;
            if (!event.acquired) {
                if (holders.remove(operation.process()) == null) {
                    // Some process releases for another, so the holders are unknown.
                    return Optional.empty();
                }
                continue;
            }
            Optional<Operation> other = holders.values().stream().findFirst();
            if (other.isPresent()) {
                return core.has(operation) && core.has(other.get())
                        ? Diagnosis.found(
                                Diagnosis.TWO_HOLDERS
                                        + ": %s got the lock %s after %s, which had not released it",
                                operation,
                                core.between(other.get(), operation),
                                other.get())
                        : Optional.empty();
            }
            holders.put(operation.process(), operation);
        }
        return Optional.empty();
    }
}
