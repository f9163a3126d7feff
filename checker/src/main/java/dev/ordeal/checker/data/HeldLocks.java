package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.nodes.Invariants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Checks that a lock stays with its holder until it is released, or [may expire][LockExpiry]. Its name says when that is:
/// `lock expiry 2s`. [LockHolders] needs no such statement, but sees only the holds that a successful release has confirmed.
public final class HeldLocks extends DataRules {
    /// The name for a system that has stated nothing, and the beginning of the others.
    public static final String NAME = "lock expiry";

    private static final int BYTES_AN_OPERATION = 120;

    /// A lease may be this much shorter than stated, because clocks differ even without a fault.
    private static final double LEASE_TOLERANCE = 0.1;

    /// A fault may take effect this long before its event is recorded.
    private static final long INJECTION_NANOS = 2_000_000_000L;

    /// A session may still time out this long after a fault has ended.
    private static final long SESSION_TIMEOUT_NANOS = 40_000_000_000L;

    private static final String CLOCK_FAULTS = "(?i).*(clock|bump|strobe|skew).*";

    private final LockExpiry expiry;
    private final FaultPeriods faults;

    /// Whether the history is that of a run, which has recorded all faults.
    private final boolean isRun;

    /// Whether the run was in `sim`, whose clock faults change monotonic clocks, which nothing sets right again.
    private final boolean clocksStayWrong;

    /// In a history of another tool, the time of the first event about clocks.
    private final long foreignClockFaultNanos;

    /// A lock was granted, and cannot have ended before `untilNanos`.
    private record Hold(int acquire, long untilNanos) {}

    public HeldLocks(LockExpiry expiry, RunRecord run, Budget budget) {
        super(name(expiry), run.history(), budget);
        this.clocksStayWrong = run.checks().contains(Invariants.NAME);
        this.expiry = expiry;
        this.faults = new FaultPeriods(history);
        this.isRun = history.nemesis(PhaseEntered.class).findAny().isPresent();
        this.foreignClockFaultNanos =
                history.nemesis(Foreign.class)
                        .filter(event -> !isRun && event.f().matches(CLOCK_FAULTS))
                        .mapToLong(Foreign::timeNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
    }

    public static String name(LockExpiry expiry) {
        return expiry.equals(LockExpiry.UNSTATED) ? NAME : NAME + " " + expiry.text();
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
        for (List<Integer> operations : byLock.values()) {
            List<Hold> holds = findHolds(operations);
            findSecondGrants(holds);
            grants += holds.size();
        }
        String valid =
                "none of %s came while another client held the lock%s"
                        .formatted(Plural.plain(grants, "grant"), describeExcuse());
        return finding(valid, Compared.of(grants, Unit.HOLD), Map.of("grants", grants));
    }

    private String describeExcuse() {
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
                    if (mayEndHold(i)) {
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
            holds.add(new Hold(grant, Math.min(releasedNanos, findEarliestExpiry(grant))));
        }
        return holds;
    }

    /// A release that certainly had no effect leaves the lock held. But it may have failed because the session was gone.
    private boolean mayEndHold(int release) {
        return history.outcome(release) != Outcome.FAILED || expiry.equals(LockExpiry.SESSION);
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

    private long findEarliestExpiry(int grant) {
        long requestedNanos = history.invokedNanos(grant);
        return switch (expiry) {
            case LockExpiry.Never never -> Long.MAX_VALUE;
            case LockExpiry.Unstated unstated -> Long.MAX_VALUE;
            case LockExpiry.Session session ->
                    isRun
                            ? findFirstFault(requestedNanos - SESSION_TIMEOUT_NANOS, ".*")
                            : requestedNanos;
            case LockExpiry.Lease(Duration length) ->
                    Math.min(
                            requestedNanos + (long) (length.toNanos() * (1 - LEASE_TOLERANCE)),
                            Math.min(
                                    findFirstFault(clocksStayWrong ? 0 : requestedNanos, "clock"),
                                    foreignClockFaultNanos));
        };
    }

    /// Finds when the first fault of some kinds may have begun, among those that had not ended by this time.
    private long findFirstFault(long sinceNanos, String kinds) {
        return faults.during(sinceNanos, Long.MAX_VALUE).stream()
                .filter(period -> period.fault().fault().kind().matches(kinds))
                .mapToLong(period -> period.fromNanos() - INJECTION_NANOS)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// Two grants contradict each other if each had returned before the lock of the other could end. Then neither can have come first.
    private void findSecondGrants(List<Hold> holds) {
        // For each time, the hold that lasts longest among those that had been granted by then.
        NavigableMap<Long, Hold> longest = new TreeMap<>();
        for (Hold hold : holds) {
            budget.step();
            long grantedNanos = history.returnedNanos(hold.acquire);
            Map.Entry<Long, Hold> earlier = longest.lowerEntry(findEnd(hold));
            if (earlier != null && findEnd(earlier.getValue()) > grantedNanos) {
                reportSecondGrant(earlier.getValue(), hold);
            }
            if (longest.isEmpty() || findEnd(hold) > findEnd(longest.lastEntry().getValue())) {
                longest.put(grantedNanos, hold);
            }
        }
    }

    /// A lock cannot end before it was requested.
    private long findEnd(Hold hold) {
        return Math.max(hold.untilNanos, history.invokedNanos(hold.acquire));
    }

    private void reportSecondGrant(Hold first, Hold second) {
        String after =
                Descriptions.span(
                        history,
                        history.returnedNanos(second.acquire)
                                - history.invokedNanos(first.acquire));
        String why =
                switch (expiry) {
                    case LockExpiry.Never never -> "locks never expire";
                    case LockExpiry.Session session -> "no fault can have ended its session";
                    case LockExpiry.Lease lease -> "its lease lasts " + lease.text();
                    case LockExpiry.Unstated unstated -> "";
                };
        if (!why.isEmpty()) {
            broken(
                    "second grant: %s succeeded within %s of %s, which had not released the lock, and %s",
                    the(second.acquire), after, the(first.acquire), why);
        } else if (!hasDoubt()) {
            open(
                    "%s succeeded within %s of %s, which had not released the lock. Say when a lock may expire: add  lock_expiry: never  to the description, or  session , or a lease such as  2s ; in Java, lockExpiry(…)",
                    the(second.acquire), after, the(first.acquire));
        }
    }
}
