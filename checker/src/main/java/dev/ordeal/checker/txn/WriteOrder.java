package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.txn.Anomaly.Kind;
import dev.ordeal.checker.txn.Moments.RealTime;
import dev.ordeal.checker.txn.Promise.Time;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Decides whether any order of the writes explains what the transactions read, where the dependency graph leaves that open: reads of
/// registers do not show in which order two transactions wrote.
///
/// [Moments] finds an order for a whole history, or a few transactions that conflict. A violation is reported only if an [OrderSearch]
/// confirms that these have no order. At a weak level they may have one; the search then covers more and more of the history.
final class WriteOrder {
    private static final int FIRST_MEMBERS = 200;

    /// The steps for one search of some of the transactions.
    private static final long STEPS = 100_000_000;

    /// The limit of [#hasOrderWithWritesInRealTime]. Histories with 100 clients need up to a quarter of it.
    private static final long STEPS_PER_TRANSACTION = 1_000;

    private final VersionOrder order;
    private final Promise promise;
    private final Footprints footprints;
    private final int[] committed;

    private WriteOrder(VersionOrder order, Promise promise) {
        this.order = order;
        this.promise = promise;
        footprints = new Footprints(order);
        committed =
                IntStream.range(0, order.committed.length)
                        .filter(i -> order.committed[i])
                        .toArray();
    }

    /// Adds an anomaly if no order exists.
    ///
    /// @param lists whether reads show the order of writes
    static void decide(VersionOrder order, ConsistencyModel level, boolean lists) {
        Optional<Promise> promise = Promise.of(level);
        boolean found = !order.anomalies.counts().isEmpty();
        boolean forbidden = order.anomalies.counts().keySet().stream().anyMatch(level::forbids);
        // Without any cycle, all transactions have a serial order if that of the versions is known.
        if (promise.isEmpty() || forbidden || !(found || (!lists && order.isPartial()))) {
            return;
        }
        WriteOrder writes = new WriteOrder(order, promise.get());
        int[] members = writes.findUnorderable();
        if (members.length > 0) {
            writes.report(members, level);
        }
    }

    /// Returns some transactions that no order explains; none if an order exists.
    private int[] findUnorderable() {
        if (promise.time() == Time.NONE && hasOrderWithWritesInRealTime()) {
            return new int[0];
        }
        RealTime promised = promise.time() == Time.REAL ? RealTime.FOR_ALL : RealTime.IGNORED;
        int[] conflict = findConflict(promised, order.budget.part());
        if (conflict.length == 0 || isImpossible(conflict, promise, STEPS)) {
            return conflict;
        }
        int center = conflict[conflict.length / 2];
        for (int size = FIRST_MEMBERS; size < committed.length; size *= 4) {
            int[] members = around(center, size);
            if (isImpossible(members, promise, STEPS)) {
                return members;
            }
        }
        OrderSearch search = new OrderSearch(footprints, promise, committed, order.budget);
        return search.isConsistent() && search.isPossible() ? new int[0] : committed;
    }

    /// Whether a short search finds an order in which the writes also follow real time. Most stores have such an order, and it is far
    /// easier to find: without real time, a wrong choice leads to a conflict only many transactions later.
    private boolean hasOrderWithWritesInRealTime() {
        try {
            Budget budget = order.budget.part(STEPS_PER_TRANSACTION * committed.length);
            return findConflict(RealTime.FOR_WRITES, budget).length == 0;
        } catch (Exhausted e) {
            return false;
        }
    }

    private int[] findConflict(RealTime realTime, Budget budget) {
        try {
            return Moments.findConflict(footprints, promise, realTime, committed, budget);
        } finally {
            budget.release();
        }
    }

    /// The committed transactions around one of them, and those from which they read.
    private int[] around(int center, int size) {
        int place = Math.abs(Arrays.binarySearch(committed, center));
        int first = Math.max(0, Math.min(place - size / 2, committed.length - size));
        TreeSet<Integer> members = new TreeSet<>();
        for (int p = first; p < Math.min(first + size, committed.length); p++) {
            members.add(committed[p]);
            for (int version : footprints.reads[committed[p]]) {
                if (footprints.writer(version) >= 0) {
                    members.add(footprints.writer(version));
                }
            }
        }
        return members.stream().mapToInt(Integer::intValue).toArray();
    }

    private boolean isImpossible(int[] members, Promise promise) {
        return isImpossible(members, promise, STEPS / 100);
    }

    private boolean isImpossible(int[] members, Promise promise, long steps) {
        Budget budget = order.budget.part(steps);
        try {
            OrderSearch search = new OrderSearch(footprints, promise, members, budget);
            return !search.isConsistent() || !search.isPossible();
        } catch (Exhausted e) {
            return false;
        } finally {
            budget.release();
        }
    }

    /// Leaves out transactions as long as the others still have no order.
    private int[] smallest(int[] members) {
        int[] kept = members;
        for (int part = (kept.length + 1) / 2; part > 0; part = part == 1 ? 0 : (part + 1) / 2) {
            for (int at = 0; at < kept.length; ) {
                int end = Math.min(at + part, kept.length);
                int[] fewer = new int[kept.length - end + at];
                System.arraycopy(kept, 0, fewer, 0, at);
                System.arraycopy(kept, end, fewer, at, kept.length - end);
                if (isImpossible(fewer, promise)) {
                    kept = fewer;
                } else {
                    at += part;
                }
            }
        }
        return kept;
    }

    /// Reports the violation as that of the weakest level that forbids it.
    private void report(int[] members, ConsistencyModel level) {
        int[] core = smallest(members);
        ConsistencyModel weakest = level;
        for (ConsistencyModel weaker : ConsistencyModel.values()) {
            Optional<Promise> less = Promise.of(weaker);
            if (level.implies(weaker) && less.isPresent() && isImpossible(core, less.get())) {
                weakest = weaker;
                break;
            }
        }
        Promise broken = Promise.of(weakest).orElseThrow();
        OrderSearch search = new OrderSearch(footprints, broken, core, order.budget);
        if (search.isConsistent()) {
            List<String> names = Arrays.stream(core).mapToObj(i -> "T" + i).toList();
            String sentence =
                    "no order of the writes explains what %s read"
                            .formatted(String.join(", ", names));
            order.anomalies.add(kind(weakest), sentence, core);
        } else {
            reportCycle(kind(weakest), search);
        }
    }

    private void reportCycle(Kind kind, OrderSearch search) {
        List<Integer> transactions = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (int edge : search.cycle()) {
            int why = search.kind.get(edge);
            if (why != OrderSearch.WITHIN) {
                int from = search.transaction(search.from.get(edge));
                int to = search.transaction(search.to.get(edge));
                int tail = search.tail.get(edge);
                int head = search.head.get(edge);
                int reader = search.witness.get(edge);
                int type = why == OrderSearch.EXCLUSIVE ? DependencyGraph.WW : why;
                String reason = DependencyGraph.reason(order.t, type, from, to, tail, head);
                transactions.add(from);
                reasons.add(
                        reader < 0
                                ? reason
                                : "%s, because T%s came after T%s and read the %s"
                                        .formatted(reason, reader, from, order.t.valueName(head)));
            }
        }
        order.anomalies.addCycle(kind, transactions, reasons);
    }

    private static Kind kind(ConsistencyModel level) {
        return switch (level) {
            case READ_UNCOMMITTED -> Kind.G0;
            case READ_COMMITTED -> Kind.G1C;
            case STRONG_SESSION_READ_UNCOMMITTED -> Kind.G0_PROCESS;
            case STRONG_SESSION_READ_COMMITTED -> Kind.G1C_PROCESS;
            case STRONG_READ_UNCOMMITTED -> Kind.G0_REALTIME;
            case STRONG_READ_COMMITTED -> Kind.G1C_REALTIME;
            case MONOTONIC_ATOMIC_VIEW -> Kind.VANISHED;
            case MONOTONIC_VIEW -> Kind.G_MONOTONIC;
            case MONOTONIC_SNAPSHOT_READ -> Kind.G_MSR;
            case READ_ATOMIC -> Kind.FRACTURED_READ;
            case CAUSAL_CERONE -> Kind.CAUSALITY;
            case PREFIX -> Kind.TWO_PREFIXES;
            case ROLA, CURSOR_STABILITY -> Kind.LOST_UPDATE;
            case CONSISTENT_VIEW, FORWARD_CONSISTENT_VIEW, PARALLEL_SNAPSHOT_ISOLATION ->
                    Kind.G_SINGLE;
            case UPDATE_SERIALIZABLE -> Kind.G_UPDATE;
            case SNAPSHOT_ISOLATION -> Kind.G_NONADJACENT;
            case REPEATABLE_READ, SERIALIZABLE -> Kind.G2_ITEM;
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> Kind.G_SINGLE_PROCESS;
            case STRONG_SESSION_SERIALIZABLE -> Kind.G2_ITEM_PROCESS;
            case STRONG_SNAPSHOT_ISOLATION -> Kind.G_SINGLE_REALTIME;
            case STRICT_SERIALIZABLE -> Kind.G2_ITEM_REALTIME;
        };
    }
}
