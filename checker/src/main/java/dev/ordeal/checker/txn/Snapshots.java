package dev.ordeal.checker.txn;

import static dev.ordeal.checker.txn.DependencyGraph.RW;
import static dev.ordeal.checker.txn.DependencyGraph.WR;
import static dev.ordeal.checker.txn.DependencyGraph.WW;

import dev.ordeal.checker.graph.Groups;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.txn.Anomaly.Kind;
import java.util.ArrayList;
import java.util.List;

/// Finds what the levels between read committed and snapshot isolation forbid beyond read committed: they differ in what a transaction must see
/// together with what it saw.
///
/// The nodes of the graph are moments: the commit of each transaction, and each look at the state. A level that gives a transaction one
/// snapshot has one look for all its reads, the others have one for each read, in their order. Who read a version looked after its writer had committed
/// (WR), and before the writer of the next one had (RW); when a write took effect before the commit, clients cannot tell; versions follow each other as their writers commit (WW); a look comes before the commit of its
/// transaction. So a read that *missed* a write is wrong where a way leads from that write back to the look: by way of one transaction
/// that was seen, of causes and their effects, or of everything that came before. And no moments at all explain a cycle.
final class Snapshots {
    /// A look comes before another of the same transaction, or before its commit.
    private static final int ORDER = 32;

    private static final int ANY = WW | WR | RW | ORDER;

    private final Transactions t;
    private final VersionOrder order;
    private final ConsistencyModel level;
    private final SparseGraph graph;

    /// Whose look each node after the commits is.
    private final Ints looker = new Ints();

    private Snapshots(VersionOrder order, ConsistencyModel level) {
        this.t = order.t;
        this.order = order;
        this.level = level;
        this.graph = new SparseGraph(t.size(), order.budget);
        addLooks(!level.forbids(Kind.FRACTURED_READ));
        for (int i = 0; i < order.before.size(); i++) {
            int before = order.before.get(i);
            int after = order.after.get(i);
            if (order.isCommitted(before) && t.writer.get(before) != t.writer.get(after)) {
                graph.addEdge(t.writer.get(before), t.writer.get(after), WW, before, after);
            }
        }
        graph.freeze();
    }

    /// Adds to `anomalies` what `level` forbids of this kind.
    static void find(VersionOrder order, ConsistencyModel level) {
        boolean oneSnapshot = level.forbids(Kind.FRACTURED_READ);
        if (!oneSnapshot && !level.forbids(Kind.VANISHED)) {
            return;
        }
        Snapshots snapshots = new Snapshots(order, level);
        for (int[] component : snapshots.graph.components(ANY)) {
            if (oneSnapshot) {
                snapshots.missed(component, Kind.FRACTURED_READ, 0);
                snapshots.missed(component, Kind.CAUSALITY, WR | ORDER);
                snapshots.missed(component, Kind.TWO_PREFIXES, ANY);
            } else {
                snapshots.missed(component, Kind.VANISHED, 0);
                snapshots.missed(component, Kind.G_MONOTONIC, WW | WR | ORDER);
                snapshots.missed(component, Kind.G_MSR, ANY);
            }
        }
    }

    /// Whether a kind is worth looking for: what a level forbids is shown by the simplest kind there is.
    private boolean wanted(Kind kind) {
        return level.forbids(kind)
                && order.anomalies.counts().keySet().stream().noneMatch(level::forbids);
    }

    private void addLooks(boolean eachRead) {
        Groups successors = order.successors();
        int look = -1;
        for (int r = 0; r < order.reader.size(); r++) {
            order.budget.step();
            int i = order.reader.get(r);
            int version = order.read.get(r);
            boolean first = r == 0 || order.reader.get(r - 1) != i;
            if (first || eachRead) {
                int next = graph.addNode();
                looker.add(i);
                if (!first) {
                    graph.addEdge(look, next, ORDER, 0, 0);
                }
                look = next;
            }
            if (t.writer.get(version) >= 0) {
                graph.addEdge(t.writer.get(version), look, WR, version, version);
            }
            for (int next : successors.of(version)) {
                if (t.writer.get(next) != i) {
                    graph.addEdge(look, t.writer.get(next), RW, version, next);
                }
            }
            if (r + 1 == order.reader.size() || order.reader.get(r + 1) != i) {
                graph.addEdge(look, i, ORDER, 0, 0);
            }
        }
    }

    private int transaction(int node) {
        return node < t.size() ? node : looker.get(node - t.size());
    }

    /// Finds a read that missed a write, from which a way leads back to the look.
    ///
    /// @param mask kinds of edges of the way; 0: the transaction whose write was missed was itself seen
    private void missed(int[] component, Kind kind, int mask) {
        if (!wanted(kind)) {
            return;
        }
        boolean[] inside = graph.membership(component);
        for (int node : component) {
            for (int edge : graph.out(node)) {
                if (graph.kind.get(edge) == RW && inside[graph.to.get(edge)]) {
                    List<Integer> way = way(edge, inside, mask);
                    if (!way.isEmpty()) {
                        way.addFirst(edge);
                        report(kind, way);
                        return;
                    }
                }
            }
        }
    }

    /// What was missed is the next version of a key, and so are all later ones: the way begins along the versions of that key.
    private List<Integer> way(int missed, boolean[] inside, int mask) {
        int key = t.keyOf.get(graph.tailReason.get(missed));
        SparseGraph.Way way =
                (place, edge) -> {
                    boolean along = place % 2 == 0;
                    int kind = graph.kind.get(edge);
                    int next = graph.to.get(edge);
                    if (along && kind == WW && t.keyOf.get(graph.tailReason.get(edge)) == key) {
                        return 2 * next;
                    }
                    boolean looksAgain = kind == ORDER && next >= t.size();
                    boolean leaves =
                            mask != 0 ? (kind & mask) != 0 : along ? kind == WR : looksAgain;
                    return leaves ? 2 * next + 1 : -1;
                };
        int start = 2 * graph.to.get(missed);
        int goal = 2 * graph.from.get(missed) + 1;
        return graph.path(start, goal, inside, way, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private void report(Kind kind, List<Integer> edges) {
        List<Integer> members = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (int edge : edges) {
            int type = graph.kind.get(edge);
            if (type != ORDER) {
                int from = transaction(graph.from.get(edge));
                int to = transaction(graph.to.get(edge));
                int tail = graph.tailReason.get(edge);
                members.add(from);
                reasons.add(
                        DependencyGraph.reason(
                                t, type, from, to, tail, graph.headReason.get(edge)));
            }
        }
        order.anomalies.addCycle(kind, members, reasons);
    }
}
