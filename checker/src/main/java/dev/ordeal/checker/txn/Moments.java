package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.graph.Polygraph;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.txn.Promise.Looks;
import dev.ordeal.checker.txn.Promise.Time;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// The looks and commits of all committed transactions, as a [Polygraph].
///
/// It requires one order for everybody, in which each look shows the current state. That is what snapshot isolation and serializability
/// promise, and more than the weaker levels do. So an order proves any [Promise], but a conflict must be confirmed.
final class Moments {
    /// How far the order must follow real time, whether or not the level promises that.
    enum RealTime {
        /// A transaction begins after all that returned before its invocation.
        FOR_ALL,
        /// A transaction that writes commits after all that returned before its invocation. Reads may be stale.
        FOR_WRITES,
        IGNORED
    }

    private final Footprints footprints;
    private final Promise promise;
    private final RealTime realTime;
    private final History history;
    private final Polygraph graph;
    private final int[] committed;

    /// By transaction: its first moment and its last one, which is the commit.
    private final int[] first;

    private final int[] commit;

    /// By moment: its transaction, or -1 for one that only stands for real time.
    private final Ints owners = new Ints();

    private Moments(
            Footprints footprints,
            Promise promise,
            RealTime realTime,
            int[] committed,
            Budget budget) {
        this.realTime = realTime;
        this.footprints = footprints;
        this.promise = promise;
        this.committed = committed;
        history = footprints.t.history;
        graph = new Polygraph(footprints.t.keyCount(), budget);
        first = new int[history.size()];
        commit = new int[history.size()];
    }

    /// Returns some transactions that have no such order, ascending; none if all have one.
    static int[] findConflict(
            Footprints footprints,
            Promise promise,
            RealTime realTime,
            int[] committed,
            Budget budget) {
        return new Moments(footprints, promise, realTime, committed, budget).solve();
    }

    private int[] solve() {
        addMoments();
        if (promise.time() == Time.PROCESS) {
            addProcessOrder();
        }
        if (realTime != RealTime.IGNORED) {
            addRealTime();
        }
        addVersions();
        addKnownOrder();
        if (!(graph.solve() instanceof Polygraph.Solution.Conflict(BitSet moments))) {
            return new int[0];
        }
        return moments.stream().map(owners::get).filter(i -> i >= 0).sorted().distinct().toArray();
    }

    private void addMoments() {
        int[] times = estimateCommits();
        for (int i : committed) {
            int reads = footprints.reads[i].length;
            int looks =
                    switch (promise.looks()) {
                        case AT_COMMIT -> 0;
                        case ONE -> Math.min(1, reads);
                        case EACH_READ -> reads;
                    };
            first[i] = addMoment(i, times[i]);
            commit[i] = first[i];
            for (int look = 0; look < looks; look++) {
                commit[i] = addMoment(i, times[i]);
                graph.addEdge(commit[i] - 1, commit[i]);
            }
        }
    }

    private int addMoment(int owner, int time) {
        owners.add(owner);
        return graph.addMoment(time);
    }

    /// Estimates the rank of each commit: halfway between the invocation and the first return that depends on it.
    private int[] estimateCommits() {
        int[] deadlines = new int[history.size()];
        Arrays.setAll(deadlines, history::returnRank);
        long spans = 0;
        long answered = 0;
        for (int i : committed) {
            if (footprints.t.ok(i)) {
                spans += history.returnRank(i) - history.invokeRank(i);
                answered++;
            }
            for (int version : footprints.reads[i]) {
                int writer = footprints.writer(version);
                if (writer >= 0) {
                    deadlines[writer] = Math.min(deadlines[writer], history.returnRank(i));
                }
            }
        }
        int[] times = new int[history.size()];
        for (int i : committed) {
            long span = Math.max(0, deadlines[i] - history.invokeRank(i));
            long likelySpan = footprints.t.ok(i) ? span : Math.min(span, spans / answered);
            times[i] = history.invokeRank(i) + (int) (likelySpan / 2);
        }
        return times;
    }

    private void addProcessOrder() {
        Map<Integer, Integer> latest = new HashMap<>();
        for (int i : committed) {
            Integer previous = latest.put(history.processId(i), i);
            if (previous != null) {
                graph.addEdge(commit[previous], first[i]);
            }
        }
    }

    /// Adds a chain of moments, each between some returns and the next invocation, as in the [DependencyGraph].
    private void addRealTime() {
        int[] transactionAt = history.operationByRank();
        int latest = -1;
        boolean hasSuccessor = true;
        for (int rank = 0; rank < transactionAt.length; rank++) {
            int i = transactionAt[rank];
            if (!footprints.order.committed[i]) {
                continue;
            }
            if (rank == history.returnRank(i)) {
                if (hasSuccessor) {
                    int next = addMoment(-1, rank);
                    if (latest >= 0) {
                        graph.addEdge(latest, next);
                    }
                    latest = next;
                    hasSuccessor = false;
                }
                graph.addEdge(commit[i], latest);
            } else if (latest >= 0 && realTime == RealTime.FOR_ALL) {
                graph.addEdge(latest, first[i]);
                hasSuccessor = true;
            } else if (latest >= 0 && footprints.writes[i].length > 0) {
                graph.addEdge(latest, commit[i]);
                hasSuccessor = true;
            }
        }
    }

    private void addVersions() {
        int[] numbers = new int[footprints.t.versionCount()];
        Arrays.setAll(numbers, footprints::key);
        boolean locks = promise.exclusive() || promise.adjacent();
        for (int i : committed) {
            for (int version : footprints.writes[i]) {
                numbers[version] =
                        graph.addWrite(
                                footprints.key(version), commit[i], locks ? first[i] : commit[i]);
            }
        }
        for (int i : committed) {
            int[] reads = footprints.reads[i];
            for (int r = 0; r < reads.length; r++) {
                int look = first[i] + (promise.looks() == Looks.EACH_READ ? r : 0);
                graph.addRead(numbers[reads[r]], look);
            }
        }
    }

    private void addKnownOrder() {
        VersionOrder order = footprints.order;
        for (int k = 0; k < order.before.size(); k++) {
            int earlier = footprints.writer(order.before.get(k));
            int later = footprints.writer(order.after.get(k));
            if (earlier < 0 || earlier == later || !order.committed[earlier]) {
                continue;
            }
            boolean isImplied =
                    realTime != RealTime.IGNORED
                            && history.returnRank(earlier) < history.invokeRank(later);
            if (!isImplied) {
                graph.addEdge(commit[earlier], commit[later]);
            }
        }
    }
}
