package dev.ordeal.checker.progress;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.events.UnprobedLoad;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.checker.reach.ServiceStretch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The part of progress that concerns the load: a healthy and connected quorum serves the clients that ask it, also while the other
/// nodes are away.
///
/// It looks for a [Stall] in each long [ServiceStretch].
final class ServiceDuringFaults {
    /// These may rightly wait for another client, for any length of time.
    private static final Set<String> BLOCKING = Set.of("acquire", "dequeue", "watch");

    private static final int MAX_EVIDENCE = 3;
    private static final int SERVER_ERROR = 500;

    /// Transactions that only read are a kind of their own.
    private record OperationKind(String f, boolean onlyReads) {}

    final List<Evidence> violated = new ArrayList<>();

    /// The stalls that need not be the system's fault.
    private final List<String> doubts = new ArrayList<>();

    private final RunRecord run;
    private final History history;
    private final long limitNanos;

    ServiceDuringFaults(RunRecord run) {
        this.run = run;
        this.history = run.history();
        this.limitNanos = Reach.computeStallLimit(run.expectations().progressNanos());
        // A test with its own clients may also have faults of its own, which the history lacks.
        if (history.endNanos() > limitNanos && !UnprobedLoad.isIn(history)) {
            Goal.in(history).ifPresent(this::check);
        }
    }

    /// Makes a valid finding undecided if it is unknown who is to blame for a stall.
    Finding review(Finding finding) {
        return doubts.isEmpty() ? finding : finding.withDoubt(doubts.getFirst());
    }

    private void check(Goal goal) {
        ServicePromise promise = goal.service();
        if (promise == null) {
            return;
        }
        for (ServiceStretch stretch : ServiceStretch.listAll(history, promise)) {
            if (stretch.lengthNanos() > limitNanos) {
                findStall(stretch, goal)
                        .filter(stall ->
                                stretch.quorum().canAlwaysElect(promise) || !stall.hadNoLeader())
                        .ifPresent(stall -> judge(stall, promise));
            }
        }
    }

    private IntStream selectOperations(long fromNanos, long toNanos) {
        return IntStream.range(0, history.size())
                .filter(i ->
                        history.invokedNanos(i) >= fromNanos && history.invokedNanos(i) < toNanos)
                .filter(i -> !history.f(i).startsWith(Operation.OF_CHECK));
    }

    /// Finds the longest stall of a stretch, if one exceeds the limit.
    private Optional<Stall> findStall(ServiceStretch stretch, Goal goal) {
        return listFailureStreaks(stretch, goal).stream()
                .map(failures -> new Stall(run, stretch.quorum(), failures))
                .filter(Stall::hasAskedEveryNode)
                .filter(stall -> isServedOtherwise(stall, goal))
                .max(Comparator.comparingInt(stall -> stall.failures().size()));
    }

    /// Lists the streaks of failures of one kind that exceed the limit. Any successful read ends those of reads, and any successful
    /// change those of changes, at whichever node, because a client may have moved on to another. A refused condition may have been
    /// decided locally, so it ends only the streak of its own kind.
    private List<List<Integer>> listFailureStreaks(ServiceStretch stretch, Goal goal) {
        List<List<Integer>> streaks = new ArrayList<>();
        Map<OperationKind, List<Integer>> open = new LinkedHashMap<>();
        for (int i : selectOperations(stretch.fromNanos(), stretch.toNanos()).toArray()) {
            OperationKind kind = new OperationKind(history.f(i), history.onlyReads(i));
            if (history.outcome(i) == Outcome.OK) {
                open.remove(kind);
                open.entrySet()
                        .removeIf(other ->
                                other.getKey().onlyReads() == kind.onlyReads()
                                        && !needsOwnSuccess(other.getValue(), goal));
            } else if (isRefusedCondition(i)) {
                open.remove(kind);
            } else if (!BLOCKING.contains(kind.f())
                    && stretch.quorum().reachable().contains(String.valueOf(history.node(i)))) {
                List<Integer> streak = open.computeIfAbsent(kind, first -> new ArrayList<>());
                boolean wasTooLong = exceedsLimit(streak);
                streak.add(i);
                if (!wasTooLong && exceedsLimit(streak)) {
                    streaks.add(streak);
                }
            }
        }
        return streaks;
    }

    /// Whether only a success of its own kind ends a streak. One of the user's operations may work without a quorum, such as a login.
    /// That says nothing about another one that times out or gets a server error.
    private boolean needsOwnSuccess(List<Integer> streak, Goal goal) {
        return goal.answers() != Goal.Answers.READS_AND_WRITES
                && streak.stream()
                        .anyMatch(i ->
                                history.outcome(i) == Outcome.UNKNOWN
                                        || history.responses(i).status() >= SERVER_ERROR);
    }

    private boolean exceedsLimit(List<Integer> streak) {
        return !streak.isEmpty()
                && history.invokedNanos(streak.getLast()) - history.invokedNanos(streak.getFirst())
                        > limitNanos;
    }

    private boolean isRefusedCondition(int operation) {
        return OperationProgress.isAnswered(history, history.operation(operation))
                || Operation.NOT_ENOUGH_MONEY.equals(history.error(operation));
    }

    /// Whether the system served this kind of operation before the stall. A user's own operation must also work again afterwards,
    /// because it may rightly be declined for good, for example when something is sold out.
    private boolean isServedOtherwise(Stall stall, Goal goal) {
        String f = history.f(stall.failures().getFirst());
        return hasServed(f, Long.MIN_VALUE, stall.fromNanos())
                && (goal.answers() == Goal.Answers.READS_AND_WRITES
                        || hasServed(f, stall.toNanos(), Long.MAX_VALUE));
    }

    private boolean hasServed(String f, long fromNanos, long toNanos) {
        return selectOperations(fromNanos, toNanos)
                .anyMatch(i -> history.f(i).equals(f) && history.outcome(i) == Outcome.OK);
    }

    private void judge(Stall stall, ServicePromise promise) {
        Optional<Overload> overload = Overload.in(history);
        if (overload.isPresent()) {
            doubts.add(stall.describe() + "; " + overload.get().advice());
        } else if (mayBeDueToClients(stall, promise)) {
            doubts.add(
                    stall.describe()
                            + ". Either these nodes are stuck, or the client library is: read their logs");
        } else if (violated.size() < MAX_EVIDENCE) {
            violated.add(stall.toEvidence());
        }
    }

    /// Whether a client library may have kept waiting for a node that was away. Ordeal's own HTTP client, which records statuses, never does.
    private boolean mayBeDueToClients(Stall stall, ServicePromise promise) {
        return !promise.hasDirectClients()
                && !stall.hasReachedEveryNode()
                && !stall.hadNoLeader()
                && IntStream.range(0, history.size())
                        .allMatch(i -> history.responses(i).status() == 0);
    }
}
