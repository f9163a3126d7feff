package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Groups;
import dev.ordeal.checker.graph.Ints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A directed graph in arrays. Every edge has one bit for its kind and two numbers for its reason.
///
/// It contains whole histories: five million edges take 100 MB here, and would take gigabytes as objects.
final class SparseGraph {
    private static final int BYTES_AN_EDGE = 32;
    private static final int EDGES_AT_ONCE = 1024;

    private final Budget budget;
    private int nodes;
    final Ints from = new Ints();
    final Ints to = new Ints();
    final Ints kind = new Ints();
    final Ints tailReason = new Ints();
    final Ints headReason = new Ints();

    /// The edges by tail, once the graph is frozen.
    private int[] start = {};

    private int[] edgesByTail = {};

    /// For [#path], used again by each search: for each place, the steps and the last edge.
    private int[] steps = {};

    private int[] cameBy = {};

    SparseGraph(int nodes, Budget budget) {
        this.nodes = nodes;
        this.budget = budget;
    }

    int addNode() {
        return nodes++;
    }

    void addEdge(int a, int b, int kindBit, int tail, int head) {
        budget.step();
        if (edges() % EDGES_AT_ONCE == 0) {
            budget.take((long) BYTES_AN_EDGE * EDGES_AT_ONCE);
        }
        from.add(a);
        to.add(b);
        kind.add(kindBit);
        tailReason.add(tail);
        headReason.add(head);
    }

    int edges() {
        return from.size();
    }

    /// Sorts the edges by tail. Call it once, after the last edge.
    void freeze() {
        budget.take(8L * nodes);
        budget.steps(edges());
        Ints numbers = new Ints();
        IntStream.range(0, edges()).forEach(numbers::add);
        Groups byTail = new Groups(from, numbers, nodes);
        start = byTail.start;
        edgesByTail = byTail.items;
    }

    /// The edges that leave a node.
    int[] out(int node) {
        return Arrays.copyOfRange(edgesByTail, start[node], start[node + 1]);
    }

    /// The [components][#components(int[], int)] among all nodes.
    List<int[]> components(int mask) {
        return components(IntStream.range(0, nodes).toArray(), mask);
    }

    /// The strongly connected components with more than one node, in the subgraph of these nodes and of edges whose kind is in
    /// `mask`. The algorithm is Tarjan's (1972), without recursion, because histories are longer than stacks. Linear time.
    List<int[]> components(int[] among, int mask) {
        long bytes = 14L * nodes + 8L * among.length;
        budget.take(bytes);
        int[] number = new int[nodes];
        int[] low = new int[nodes];
        int[] slot = new int[nodes];
        boolean[] open = new boolean[nodes];
        boolean[] inside = membership(among);
        int[] path = new int[among.length];
        int[] stack = new int[among.length];
        int pathSize = 0;
        int stackSize = 0;
        int counter = 0;
        List<int[]> found = new ArrayList<>();
        for (int root : among) {
            if (number[root] != 0) {
                continue;
            }
            path[pathSize++] = root;
            while (pathSize > 0) {
                budget.step();
                int v = path[pathSize - 1];
                if (number[v] == 0) {
                    number[v] = ++counter;
                    low[v] = counter;
                    slot[v] = start[v];
                    open[v] = true;
                    stack[stackSize++] = v;
                }
                while (path[pathSize - 1] == v && slot[v] < start[v + 1]) {
                    budget.step();
                    int e = edgesByTail[slot[v]++];
                    int w = to.get(e);
                    if ((kind.get(e) & mask) == 0 || !inside[w]) {
                        continue;
                    }
                    if (number[w] == 0) {
                        path[pathSize++] = w;
                    } else if (open[w]) {
                        low[v] = Math.min(low[v], number[w]);
                    }
                }
                if (path[pathSize - 1] != v) {
                    continue;
                }
                pathSize--;
                if (pathSize > 0) {
                    int parent = path[pathSize - 1];
                    low[parent] = Math.min(low[parent], low[v]);
                }
                if (low[v] == number[v]) {
                    int end = stackSize;
                    int w;
                    do {
                        w = stack[--stackSize];
                        open[w] = false;
                    } while (w != v);
                    if (end - stackSize > 1) {
                        found.add(Arrays.copyOfRange(stack, stackSize, end));
                    }
                }
            }
        }
        budget.giveBack(bytes);
        return found;
    }

    /// Says where an edge leads from a place; -1: not there. A place is twice a node, plus one in a second state of the search.
    interface Way {
        int next(int place, int edge);
    }

    /// A path with the fewest steps from one place to another, as edges; empty if there is none. Edges that leave one of the first
    /// `counted` nodes count as steps; others are parts of a step.
    ///
    /// @param most the path has fewer steps
    List<Integer> path(int first, int goal, boolean[] inside, Way way, int counted, int most) {
        if (steps.length == 0) {
            budget.take(16L * nodes);
            steps = new int[2 * nodes];
            cameBy = new int[2 * nodes];
            Arrays.fill(steps, Integer.MAX_VALUE);
        }
        Ints met = new Ints();
        met.add(first);
        steps[first] = 0;
        ArrayDeque<Integer> queue = new ArrayDeque<>(List.of(first));
        while (!queue.isEmpty() && queue.peekFirst() != goal) {
            int place = queue.removeFirst();
            int v = place >> 1;
            int length = steps[place] + (v < counted ? 1 : 0);
            for (int s = start[v]; length < most && s < start[v + 1]; s++) {
                budget.step();
                int e = edgesByTail[s];
                int next = inside[to.get(e)] ? way.next(place, e) : -1;
                if (next < 0 || steps[next] <= length) {
                    continue;
                }
                if (steps[next] == Integer.MAX_VALUE) {
                    met.add(next);
                }
                steps[next] = length;
                cameBy[next] = 2 * e + (place & 1);
                if (length == steps[place]) {
                    queue.addFirst(next);
                } else {
                    queue.addLast(next);
                }
            }
        }
        List<Integer> path = new ArrayList<>();
        if (steps[goal] < Integer.MAX_VALUE) {
            for (int at = goal; at != first; at = 2 * from.get(path.getLast()) + (cameBy[at] & 1)) {
                path.add(cameBy[at] >> 1);
            }
        }
        for (int i = 0; i < met.size(); i++) {
            steps[met.get(i)] = Integer.MAX_VALUE;
        }
        return path.reversed();
    }

    boolean[] membership(int[] among) {
        boolean[] inside = new boolean[nodes];
        for (int n : among) {
            inside[n] = true;
        }
        return inside;
    }
}
