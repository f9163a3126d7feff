package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Counts the opportunities on one key for the mistakes that [need no strike][Mistake#needsStrike]. It relies on the other checks:
/// in a run without a violation, a condition that the system has refused was false.
record HealthyOpportunities(History history, KeyCalls key) {
    /// A lock that is asked for so long before its release is asked for while it is held, also if the client then waits for it.
    private static final long WAIT_FOR_LOCK_NANOS = 10_000_000L;

    long count(Mistake mistake) {
        return switch (mistake) {
            case STALE_READ ->
                    countAfter(
                            findOverwriteNanos(), place -> key.observes(place) && key.isOk(place));
            case CAS_IGNORES_VALUE -> countFalseComparisons(/* expectsAbsent= */ false);
            case CAS_IGNORES_ABSENT -> countFalseComparisons(/* expectsAbsent= */ true);
            case SECOND_DECLARATION -> places().filter(key::isRefused).count();
            case OVERDRAFT -> countOverdrafts();
            case LOCK_GRANTED_TWICE -> countContestedLocks();
            case ELEMENT_DELIVERED_TWICE -> countRepetitions("dequeue");
            case ID_GIVEN_TWICE -> countRepetitions("generate");
            case OWN_WRITE_UNSEEN ->
                    places().filter(place -> key.isOk(place) && readsOwnWrite(place)).count();
            case LOST_UPDATE -> countConcurrentUpdates();
            case ISOLATED_READ,
                    DEPOSED_READ,
                    ISOLATED_WRITE,
                    UNREPLICATED_WRITE,
                    UNWRITTEN_WRITE,
                    UNSYNCED_WRITE,
                    WRONG_AFTER_CATCH_UP,
                    WRONG_SNAPSHOT,
                    REPEAT_APPLIED,
                    REPEAT_AFTER_FAILOVER,
                    REPEAT_AFTER_RESTART,
                    REPEAT_AFTER_SNAPSHOT,
                    REPEAT_AFTER_LOSS,
                    STALLS_WITHOUT_NODE,
                    STALLS_UNDER_ONE_WAY_CUT,
                    STALLS_UNDER_BRIDGE,
                    STALLS_BESIDE_REMOVED_NODE,
                    MEMBERS_LOST_IN_RESTART,
                    MEMBERS_LOST_IN_SNAPSHOT ->
                    0;
        };
    }

    /// Whether the system has answered a compare-and-set that expected no value.
    boolean hasAnsweredSetIfAbsent() {
        return places().anyMatch(place ->
                key.f(place).equals("cas") && key.call(place).isServed() && expectsAbsent(place));
    }

    private IntStream places() {
        return IntStream.range(0, key.size());
    }

    private long countAfter(long nanos, IntPredicate counts) {
        return places().filter(counts).filter(place -> key.call(place).fromNanos() > nanos).count();
    }

    /// When the second change of the key was acknowledged. A round has only one, which overwrites "undecided".
    private long findOverwriteNanos() {
        int acknowledged = 0;
        long nanos = Long.MIN_VALUE;
        for (int place = 0; place < key.size(); place++) {
            if (key.isOk(place) && key.changes(place)) {
                nanos = Math.max(nanos, key.call(place).toNanos());
                if (++acknowledged == 2 || key.f(place).equals("declare")) {
                    return nanos;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    private long countFalseComparisons(boolean expectsAbsent) {
        long count = 0;
        boolean hasValue = false;
        // A failure may be a mismatch only at a node that has accepted a change of this key.
        // A follower may fail every request.
        Set<String> nodesThatAcceptedChange = new HashSet<>();
        for (int place = 0; place < key.size(); place++) {
            String node = key.call(place).node();
            if (key.isOk(place) && key.changes(place)) {
                hasValue = !key.f(place).equals("delete");
                nodesThatAcceptedChange.add(node);
            } else if (key.f(place).equals("cas")
                    && hasValue
                    && (key.isRefused(place)
                            || (isDeclared(place) && nodesThatAcceptedChange.contains(node)))
                    && expectsAbsent(place) == expectsAbsent) {
                count++;
            }
        }
        return count;
    }

    /// Whether the node answered with an error that the user has declared to have no effect. Some descriptions list a mismatch under
    /// `fail`. An operation that was never sent has no such answer.
    private boolean isDeclared(int place) {
        Call call = key.call(place);
        return key.outcome(place) == Outcome.FAILED
                && call.isAnswered()
                && !call.namesLeader()
                && !call.error().startsWith("not sent");
    }

    private boolean expectsAbsent(int place) {
        return history.argument(key.operation(place)) instanceof List<?> pair
                && pair.getFirst() == null;
    }

    /// Counts the declined transfers of more money than the whole bank has.
    private long countOverdrafts() {
        if (!(history.argument(key.operation(0)) instanceof Map<?, ?> balances)) {
            return 0;
        }
        long total =
                balances.values().stream()
                        .mapToLong(balance -> balance instanceof Number sum ? sum.longValue() : 0)
                        .sum();
        return places().filter(this::isDeclared)
                .filter(place ->
                        history.argument(key.operation(place)) instanceof Map<?, ?> order
                                && order.get("amount") instanceof Number amount
                                && amount.longValue() > total)
                .count();
    }

    private long countContestedLocks() {
        long count = 0;
        Map<Integer, Integer> holdsByOwner = new HashMap<>();
        for (int place = 0; place < key.size(); place++) {
            int owner = history.argumentId(key.operation(place));
            if (key.f(place).equals("acquire") && key.isOk(place)) {
                holdsByOwner.put(owner, place);
            } else if (key.f(place).equals("release") && holdsByOwner.containsKey(owner)) {
                count += countRequestsBetween(holdsByOwner.remove(owner), place);
            }
        }
        return count + holdsByOwner.values().stream().mapToLong(this::countRefusalsAfter).sum();
    }

    /// Counts the requests that were refused during a hold without a release. A short run ends before its long holds do.
    private long countRefusalsAfter(int acquisition) {
        long heldNanos = key.call(acquisition).toNanos();
        return IntStream.range(acquisition + 1, key.size())
                .filter(place -> key.f(place).equals("acquire"))
                .takeWhile(place -> !key.isOk(place))
                .filter(place -> key.isRefused(place) && key.call(place).fromNanos() > heldNanos)
                .count();
    }

    /// Counts the requests that a hold has kept from getting the lock. One that got it proves nothing, because the lease of the
    /// holder may have run out, unless the holder could still release the lock.
    private long countRequestsBetween(int acquisition, int release) {
        long heldNanos = key.call(acquisition).toNanos();
        long releaseNanos = key.call(release).fromNanos();
        return IntStream.range(acquisition + 1, release)
                .filter(place ->
                        key.f(place).equals("acquire") && key.call(place).fromNanos() > heldNanos)
                .filter(place ->
                        key.isRefused(place)
                                || (key.isOk(place)
                                        && key.isOk(release)
                                        && key.call(place).fromNanos() + WAIT_FOR_LOCK_NANOS
                                                < releaseNanos))
                .count();
    }

    /// Counts the successful operations of a kind that began after one had returned a value.
    private long countRepetitions(String f) {
        IntPredicate succeeded = place -> key.isOk(place) && key.f(place).equals(f);
        long firstNanos =
                places().filter(succeeded)
                        .filter(place -> history.operation(key.operation(place)).hasValue())
                        .mapToLong(place -> key.call(place).toNanos())
                        .findFirst()
                        .orElse(Long.MAX_VALUE);
        return countAfter(firstNanos, succeeded);
    }

    private boolean readsOwnWrite(int place) {
        List<String> steps = key.steps(place);
        return steps.subList(0, Math.max(0, steps.lastIndexOf("r"))).stream()
                .anyMatch(step -> !step.equals("r"));
    }

    private long countConcurrentUpdates() {
        long count = 0;
        long openUntilNanos = Long.MIN_VALUE;
        for (int place = 0; place < key.size(); place++) {
            Call call = key.call(place);
            boolean isDecided = call.isServed() || isDeclared(place);
            if (key.observes(place) && key.changes(place) && isDecided) {
                count += call.fromNanos() < openUntilNanos ? 1 : 0;
                openUntilNanos = Math.max(openUntilNanos, call.toNanos());
            }
        }
        return count;
    }
}
