package dev.ordeal.checker.txn;

import dev.ordeal.checker.graph.Groups;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The order of committed transactions, with reasons (Adya §4.2). Nodes `0 … size-1` are transactions. The others represent sets of
/// them, so that the number of edges remains near the number of transactions:
///
/// - *Moments* lie between a return and a later invocation, and form a chain. It has a path from each transaction to exactly those
/// that began after it had returned. This takes three edges for each transaction, whatever the concurrency.
/// - *Fans* connect all readers of a version to all writers of the next versions: one chain over the writers from the front and one
/// from the back, so that a reader that is also a writer is left out.
final class DependencyGraph {
    static final int WW = 1;
    static final int WR = 2;
    static final int RW = 4;
    static final int PROCESS = 8;
    static final int REALTIME = 16;
    static final int DATA = WW | WR | RW;

    final Transactions t;
    private final VersionOrder order;
    final SparseGraph graph;

    DependencyGraph(VersionOrder order) {
        this.t = order.t;
        this.order = order;
        this.graph = new SparseGraph(t.size(), order.budget);
        addData();
        addTime();
        graph.freeze();
    }

    boolean isTransaction(int node) {
        return node < t.size();
    }

    private void addData() {
        Groups readers = new Groups(order.read, order.reader, t.versionCount());
        Groups successors = order.successors();
        for (int version = 0; version < t.versionCount(); version++) {
            int[] reading = readers.of(version);
            int[] next = successors.of(version);
            int writer = t.writer.get(version);
            if (order.isCommitted(version)) {
                for (int reader : reading) {
                    edge(writer, reader, WR, version, version);
                }
                for (int later : next) {
                    edge(writer, t.writer.get(later), WW, version, later);
                }
            }
            if (reading.length > 0 && next.length > 0) {
                antiDependencies(version, reading, next);
            }
        }
    }

    private void antiDependencies(int version, int[] readers, int[] next) {
        if ((long) readers.length * next.length <= 4L * (readers.length + next.length)) {
            for (int reader : readers) {
                for (int later : next) {
                    edge(reader, t.writer.get(later), RW, version, later);
                }
            }
            return;
        }
        Map<Integer, Integer> byWriter = new TreeMap<>();
        for (int later : next) {
            byWriter.putIfAbsent(t.writer.get(later), later);
        }
        int[] writers = byWriter.keySet().stream().mapToInt(Integer::intValue).toArray();
        int[] later = byWriter.values().stream().mapToInt(Integer::intValue).toArray();
        int n = writers.length;
        int[] front = new int[n];
        int[] back = new int[n];
        for (int i = 0; i < n; i++) {
            front[i] = graph.addNode();
            graph.addEdge(front[i], writers[i], RW, version, later[i]);
            if (i > 0) {
                graph.addEdge(front[i], front[i - 1], RW, version, version);
            }
        }
        for (int i = n - 1; i >= 0; i--) {
            back[i] = graph.addNode();
            graph.addEdge(back[i], writers[i], RW, version, later[i]);
            if (i < n - 1) {
                graph.addEdge(back[i], back[i + 1], RW, version, version);
            }
        }
        for (int reader : readers) {
            int own = Math.max(-1, Arrays.binarySearch(writers, reader));
            if (own > 0) {
                graph.addEdge(reader, front[own - 1], RW, version, version);
            }
            if (own < n - 1) {
                graph.addEdge(reader, back[own + 1], RW, version, version);
            }
        }
    }

    /// Adds an edge, unless it leads from nowhere or back to its tail.
    private void edge(int a, int b, int kind, int tail, int head) {
        if (a != b && a >= 0) {
            graph.addEdge(a, b, kind, tail, head);
        }
    }

    /// The order of each process, and that of real time, in which intervals that touch are concurrent.
    private void addTime() {
        Map<Integer, Integer> latest = new HashMap<>();
        List<Integer> returned = new ArrayList<>();
        int moment = -1;
        int[] transactionAt = t.history.operationByRank();
        for (int rank = 0; rank < transactionAt.length; rank++) {
            int i = transactionAt[rank];
            if (!order.committed[i]) {
                continue;
            }
            if (rank == t.history.returnRank(i)) {
                returned.add(i);
                continue;
            }
            int process = t.history.processId(i);
            edge(latest.getOrDefault(process, -1), i, PROCESS, 0, 0);
            latest.put(process, i);
            if (!returned.isEmpty()) {
                int next = graph.addNode();
                edge(moment, next, REALTIME, 0, 0);
                for (int earlier : returned) {
                    graph.addEdge(earlier, next, REALTIME, 0, 0);
                }
                returned.clear();
                moment = next;
            }
            edge(moment, i, REALTIME, 0, 0);
        }
    }

    /// Why the transaction at the tail comes before the one at the head of a step. The step begins with edge `first` and ends with
    /// edge `last`, which differ if it goes through moments or a fan.
    String reason(int first, int last) {
        return reason(
                t,
                graph.kind.get(first),
                graph.from.get(first),
                graph.to.get(last),
                graph.tailReason.get(first),
                graph.headReason.get(last));
    }

    /// Why transaction `a` comes before `b`: by time, or by the versions of a key.
    static String reason(Transactions t, int kind, int a, int b, int tail, int head) {
        if (kind == PROCESS) {
            return "T%s came after T%s in one process".formatted(b, a);
        }
        if (kind == REALTIME) {
            long nanos = t.history.invokedNanos(b) - t.history.returnedNanos(a);
            String later = Descriptions.length(nanos);
            return "T%s began %s after T%s had been acknowledged".formatted(b, later, a);
        }
        String key = t.keyName(t.keyOf.get(tail));
        String seen = t.valueName(tail);
        String next = t.valueName(head);
        return switch (kind) {
            case WW -> "T%s wrote %s to %s before T%s wrote %s".formatted(a, seen, key, b, next);
            case WR -> "T%s read the %s that T%s wrote to %s".formatted(b, seen, a, key);
            default -> "T%s read %s without the %s that T%s wrote to it".formatted(a, key, next, b);
        };
    }
}
