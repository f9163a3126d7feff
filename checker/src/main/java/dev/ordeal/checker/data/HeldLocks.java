package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.data.LockLosses.Loss;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that a lock stays with its holder until it is released, or [may expire][LockExpiry]. Its name says when that is:
/// `lock expiry 2s`. [LockHolders] needs no such statement, but sees only the holds that a successful release has confirmed.
public final class HeldLocks extends DataRules {
    /// The name for a system that has stated nothing, and the beginning of the others.
    public static final String NAME = "lock expiry";

    private static final int BYTES_AN_OPERATION = 120;

    /// A lease may be this much shorter than stated, because clocks differ even without a fault.
    private static final double LEASE_TOLERANCE = 0.1;

    private final LockExpiry expiry;
    private final LockLosses losses;

    /// A lock was granted, and was neither released nor at the end of its lease before `untilNanos`.
    ///
    /// @param loss the evidence that it may have ended earlier
    /// @param doubtNanos from this time on, its session may have ended without such evidence
    private record Hold(int acquire, long untilNanos, @Nullable Loss loss, long doubtNanos) {
        long untilLossNanos() {
            return loss == null ? untilNanos : Math.min(untilNanos, loss.fromNanos());
        }

        long untilDoubtNanos() {
            return Math.min(untilLossNanos(), doubtNanos);
        }
    }

    /// Two holds of one lock at the same time, in the order of their grants.
    private record Overlap(Hold first, Hold second) {}

    public HeldLocks(LockExpiry expiry, RunRecord run, Budget budget) {
        super(name(expiry), run.history(), budget);
        this.expiry = expiry;
        this.losses = new LockLosses(history);
    }

    public static String name(LockExpiry expiry) {
        return expiry instanceof LockExpiry.Unstated ? NAME : NAME + " " + expiry.text();
    }

    /// The statement in the name of such a check; empty for other checks.
    public static Optional<LockExpiry> expiryOf(String check) {
        if (check.equals(NAME)) {
            return Optional.of(LockExpiry.UNSTATED);
        }
        return check.startsWith(NAME + " ")
                ? LockExpiry.parse(check.substring(NAME.length() + 1))
                : Optional.empty();
    }

    @Override
    public Finding check() {
        if (expiry instanceof LockExpiry.Lease && !history.timed()) {
            throw new IllegalArgumentException(
                    "the history has no times, so it does not show when a lease ends");
        }
        budget.take((long) BYTES_AN_OPERATION * history.size());
        Map<Integer, List<Integer>> byLock = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            byLock.computeIfAbsent(history.keyId(i), key -> new ArrayList<>()).add(i);
        }
        long grants = 0;
        List<Overlap> overlaps = new ArrayList<>();
        for (List<Integer> operations : byLock.values()) {
            List<Hold> holds = findHolds(operations);
            findOverlaps(holds, Hold::untilDoubtNanos).forEach(this::reportSecondGrant);
            findOverlaps(holds, Hold::untilLossNanos).stream()
                    .findFirst()
                    .ifPresent(this::reportDoubt);
            overlaps.addAll(findOverlaps(holds, Hold::untilNanos));
            grants += holds.size();
        }
        String valid =
                "none of %s came while another client held the lock%s"
                        .formatted(Plural.plain(grants, "grant"), describeExpiry());
        Finding finding = finding(valid, Compared.of(grants, Unit.HOLD), Map.of("grants", grants));
        // In a valid finding, each overlap has the evidence of a loss.
        return finding.verdict() instanceof Verdict.Valid && !overlaps.isEmpty()
                ? finding.withExcuses(List.of(quoteExcuse(overlaps)))
                : finding;
    }

    private String describeExpiry() {
        return switch (expiry) {
            case LockExpiry.Lease lease ->
                    ", unless its lease of %s may have ended".formatted(lease.text());
            case LockExpiry.Session session -> ", unless its session may have ended";
            case LockExpiry.Never never -> "";
            case LockExpiry.Unstated unstated -> "";
        };
    }

    /// Finds the holds of one lock, in the order in which their grants returned.
    private List<Hold> findHolds(List<Integer> operations) {
        Map<Integer, Releases> byOwner = new HashMap<>();
        Map<Integer, Releases> byProcess = new HashMap<>();
        Map<Integer, Releases> failedByProcess = new HashMap<>();
        List<Integer> grants = new ArrayList<>();
        for (int i : operations) {
            budget.step();
            switch (history.f(i)) {
                case "acquire", "lock" -> {
                    if (history.outcome(i) == Outcome.OK) {
                        grants.add(i);
                    }
                }
                case "release", "unlock" -> {
                    if (history.outcome(i) == Outcome.FAILED) {
                        failedByProcess
                                .computeIfAbsent(history.processId(i), id -> new Releases())
                                .add(i);
                    } else {
                        byOwner.computeIfAbsent(history.argumentId(i), id -> new Releases()).add(i);
                        byProcess
                                .computeIfAbsent(history.processId(i), id -> new Releases())
                                .add(i);
                    }
                }
                default -> throw unknown(i, "acquire, release");
            }
        }
        grants.sort(Comparator.comparingInt(history::returnRank));
        Releases none = new Releases();
        List<Hold> holds = new ArrayList<>();
        for (int grant : grants) {
            long releasedNanos =
                    Math.min(
                            byOwner.getOrDefault(history.argumentId(grant), none).findFirst(grant),
                            byProcess
                                    .getOrDefault(history.processId(grant), none)
                                    .findFirst(grant));
            long failedNanos =
                    failedByProcess.getOrDefault(history.processId(grant), none).findFirst(grant);
            holds.add(createHold(grant, releasedNanos, failedNanos));
        }
        return holds;
    }

    /// @param failedNanos the time of the holder's first release that had no effect, perhaps because its session was gone
    private Hold createHold(int grant, long releasedNanos, long failedNanos) {
        long requestedNanos = history.invokedNanos(grant);
        return switch (expiry) {
            case LockExpiry.Never never -> new Hold(grant, releasedNanos, null, Long.MAX_VALUE);
            case LockExpiry.Unstated unstated ->
                    new Hold(grant, releasedNanos, null, requestedNanos);
            case LockExpiry.Session session ->
                    new Hold(
                            grant,
                            releasedNanos,
                            losses.findEndOfSession(grant).orElse(null),
                            losses.mayBeDisturbed(grant) ? requestedNanos : failedNanos);
            case LockExpiry.Lease(Duration length) ->
                    new Hold(
                            grant,
                            Math.min(
                                    releasedNanos,
                                    requestedNanos
                                            + (long) (length.toNanos() * (1 - LEASE_TOLERANCE))),
                            losses.findClockFault(grant).orElse(null),
                            Long.MAX_VALUE);
        };
    }

    /// Some releases of a lock.
    private final class Releases {
        /// The times of their calls by the ranks of their returns. One that was called later and returned earlier is left out.
        private final NavigableMap<Integer, Long> calls = new TreeMap<>();

        /// Call it in the order of the history.
        void add(int release) {
            if (calls.ceilingKey(history.returnRank(release)) == null) {
                calls.put(history.returnRank(release), history.invokedNanos(release));
            }
        }

        /// Finds the earliest time at which one of them may have freed the lock of this grant.
        long findFirst(int grant) {
            Map.Entry<Integer, Long> first = calls.higherEntry(history.invokeRank(grant));
            return first == null ? Long.MAX_VALUE : first.getValue();
        }
    }

    /// Two grants contradict each other if each had returned before the lock of the other could end. Then neither can have come first.
    ///
    /// @param untilNanos gives the time until which a hold is taken to last
    private List<Overlap> findOverlaps(List<Hold> holds, ToLongFunction<Hold> untilNanos) {
        // A lock cannot end before it was requested.
        ToLongFunction<Hold> end =
                hold -> Math.max(untilNanos.applyAsLong(hold), history.invokedNanos(hold.acquire));
        List<Overlap> overlaps = new ArrayList<>();
        // For each time, the hold that lasts longest among those that had been granted by then.
        NavigableMap<Long, Hold> longest = new TreeMap<>();
        for (Hold hold : holds) {
            budget.step();
            long grantedNanos = history.returnedNanos(hold.acquire);
            long endNanos = end.applyAsLong(hold);
            Map.Entry<Long, Hold> earlier = longest.lowerEntry(endNanos);
            if (earlier != null && end.applyAsLong(earlier.getValue()) > grantedNanos) {
                overlaps.add(new Overlap(earlier.getValue(), hold));
            }
            if (longest.isEmpty() || endNanos > end.applyAsLong(longest.lastEntry().getValue())) {
                longest.put(grantedNanos, hold);
            }
        }
        return overlaps;
    }

    private void reportSecondGrant(Overlap overlap) {
        String why =
                switch (expiry) {
                    case LockExpiry.Session session -> "no fault can have ended its session";
                    case LockExpiry.Lease lease -> "its lease lasts " + lease.text();
                    case LockExpiry.Never never -> "locks never expire";
                    case LockExpiry.Unstated unstated ->
                            throw new IllegalStateException("each of its holds is in doubt");
                };
        broken(
                "second grant: %s succeeded within %s of %s, which had not released the lock, and %s",
                the(overlap.second.acquire), formatSpan(overlap), the(overlap.first.acquire), why);
    }

    /// Names the first overlap that has no excuse. A violation outranks it.
    private void reportDoubt(Overlap overlap) {
        if (!hasDoubt()) {
            open(
                    "%s. %s",
                    describe(overlap),
                    expiry.equals(LockExpiry.SESSION)
                            ? "Nothing in the record shows that its session had ended. If a session can time out by itself, state its shortest timeout as a lease, such as  lock_expiry: 10s"
                            : "Say when a lock may expire: add  lock_expiry: never  to the description, or  session , or a lease such as  2s ; in Java, lockExpiry(…)");
        }
    }

    private String quoteExcuse(List<Overlap> overlaps) {
        Overlap overlap = overlaps.getFirst();
        Loss loss =
                Stream.of(overlap.first, overlap.second)
                        .flatMap(hold -> Stream.ofNullable(hold.loss))
                        .min(Comparator.comparingLong(Loss::fromNanos))
                        .orElseThrow();
        Excuse excuse =
                expiry.equals(LockExpiry.SESSION) ? Excuse.SESSION_ENDED : Excuse.CLOCK_CHANGED;
        return excuse.quote(describe(overlap) + ", but " + loss.evidence(), overlaps.size() - 1);
    }

    private String describe(Overlap overlap) {
        return "%s succeeded within %s of %s, which had not released the lock"
                .formatted(
                        the(overlap.second.acquire),
                        formatSpan(overlap),
                        the(overlap.first.acquire));
    }

    private String formatSpan(Overlap overlap) {
        return Descriptions.span(
                history,
                history.returnedNanos(overlap.second.acquire)
                        - history.invokedNanos(overlap.first.acquire));
    }
}
