package dev.ordeal.checker.graph;

import dev.ordeal.checker.bounds.Budget;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntPredicate;

/// An acyclic graph whose nodes stay in topological order while edges are added and removed.
///
/// An edge that points backwards affects only the nodes between its ends: either the descendants of its head move behind its tail, or
/// the ancestors of its tail move before its head, whichever are fewer (after Marchetti-Spaccamela, Nanni and Rohnert 1996).
final class TopologicalOrder {
    /// In place of an edge: there is none, or it would close a cycle.
    static final int NONE = -1;

    private static final int BYTES_PER_NODE = 40;
    private static final int BYTES_PER_EDGE = 30;
    private static final int EDGES_AT_ONCE = 1024;

    private final Budget budget;
    private final int[] nodeAt;
    private final int[] position;
    private final Direction forward;
    private final Direction backward;

    /// For each node, the mark of the last search that reached it.
    private final int[] marks;

    private int lastMark;
    private int firstMoved = Integer.MAX_VALUE;

    /// For [#findPath]: the cost of each marked node, and the edge that led to it.
    private final int[] costs;

    private final int[] reachedBy;

    /// The edges as linked lists at one of their ends, and a breadth-first search along them.
    private final class Direction {
        final int[] firstEdge = new int[nodeAt.length];
        final Ints nextEdge = new Ints();
        final Ints farEnd = new Ints();
        final Ints reached = new Ints();
        int visited;
        int mark;

        Direction() {
            Arrays.fill(firstEdge, NONE);
        }

        void link(int near, int far) {
            nextEdge.add(firstEdge[near]);
            firstEdge[near] = farEnd.size();
            farEnd.add(far);
        }

        void unlink(int near, int edge) {
            if (firstEdge[near] == edge) {
                firstEdge[near] = nextEdge.get(edge);
                return;
            }
            int previous = firstEdge[near];
            while (nextEdge.get(previous) != edge) {
                previous = nextEdge.get(previous);
            }
            nextEdge.set(previous, nextEdge.get(edge));
        }

        void startAt(int node) {
            mark = ++lastMark;
            marks[node] = mark;
            reached.clear();
            reached.add(node);
            visited = 0;
        }

        boolean isComplete() {
            return visited == reached.size();
        }

        /// Visits the next node, and marks its neighbours between two positions. Returns false if it meets the opposite search.
        boolean advance(int first, int last, Direction opposite) {
            for (int e = firstEdge[reached.get(visited++)]; e != NONE; e = nextEdge.get(e)) {
                budget.step();
                int node = farEnd.get(e);
                if (marks[node] == opposite.mark) {
                    return false;
                }
                if (marks[node] != mark && position[node] >= first && position[node] <= last) {
                    marks[node] = mark;
                    reached.add(node);
                }
            }
            return true;
        }
    }

    /// @param nodes all nodes, in their first order
    TopologicalOrder(int[] nodes, Budget budget) {
        this.budget = budget;
        budget.take((long) BYTES_PER_NODE * nodes.length);
        nodeAt = nodes;
        position = new int[nodes.length];
        for (int p = 0; p < nodes.length; p++) {
            position[nodes[p]] = p;
        }
        marks = new int[nodes.length];
        costs = new int[nodes.length];
        reachedBy = new int[nodes.length];
        forward = new Direction();
        backward = new Direction();
    }

    int size() {
        return nodeAt.length;
    }

    int nodeAt(int place) {
        return nodeAt[place];
    }

    int position(int node) {
        return position[node];
    }

    int tail(int edge) {
        return backward.farEnd.get(edge);
    }

    int head(int edge) {
        return forward.farEnd.get(edge);
    }

    /// Returns the first position that has changed since the last call; [Integer#MAX_VALUE] if none has.
    int takeFirstMoved() {
        int first = firstMoved;
        firstMoved = Integer.MAX_VALUE;
        return first;
    }

    /// Adds an edge between two different nodes and returns its number, or [#NONE] if it would close a cycle. Numbers count up from 0.
    int add(int tail, int head) {
        budget.step();
        if (position[tail] > position[head] && !reorder(tail, head)) {
            return NONE;
        }
        int edge = forward.farEnd.size();
        if (edge % EDGES_AT_ONCE == 0) {
            budget.take((long) BYTES_PER_EDGE * EDGES_AT_ONCE);
        }
        forward.link(tail, head);
        backward.link(head, tail);
        return edge;
    }

    void remove(int edge) {
        forward.unlink(tail(edge), edge);
        backward.unlink(head(edge), edge);
    }

    /// Moves nodes so that the tail comes before the head. Returns false if a path leads from the head to the tail.
    private boolean reorder(int tail, int head) {
        int first = position[head];
        int last = position[tail];
        forward.startAt(head);
        backward.startAt(tail);
        while (!forward.isComplete() && !backward.isComplete()) {
            if (!backward.advance(first, last, forward)
                    || !forward.advance(first, last, backward)) {
                return false;
            }
        }
        if (backward.isComplete()) {
            shift(backward, last, first, -1);
        } else {
            shift(forward, first, last, 1);
        }
        budget.steps((last - first) / 8);
        firstMoved = Math.min(firstMoved, first);
        return true;
    }

    /// Moves the nodes that a search has reached to the far end of a range of positions, and keeps the order among them.
    private void shift(Direction search, int near, int far, int step) {
        Ints moved = search.reached;
        moved.clear();
        int free = near;
        for (int p = near; p != far + step; p += step) {
            int node = nodeAt[p];
            if (marks[node] == search.mark) {
                moved.add(node);
            } else {
                place(node, free);
                free += step;
            }
        }
        for (int m = 0; m < moved.size(); m++) {
            place(moved.get(m), free + m * step);
        }
    }

    private void place(int node, int place) {
        nodeAt[place] = node;
        position[node] = place;
    }

    /// Returns the edges of a path with as few costly edges as possible. There must be a path.
    Ints findPath(int start, int goal, IntPredicate isCostly) {
        int mark = ++lastMark;
        marks[start] = mark;
        costs[start] = 0;
        Deque<Integer> queue = new ArrayDeque<>();
        Deque<Integer> costlier = new ArrayDeque<>();
        for (int node = start; node != goal; ) {
            for (int e = forward.firstEdge[node]; e != NONE; e = forward.nextEdge.get(e)) {
                budget.step();
                int next = head(e);
                if (position[next] > position[goal]) {
                    continue;
                }
                int cost = costs[node] + (isCostly.test(e) ? 1 : 0);
                if (marks[next] != mark || cost < costs[next]) {
                    marks[next] = mark;
                    costs[next] = cost;
                    reachedBy[next] = e;
                    (cost == costs[node] ? queue : costlier).addLast(next);
                }
            }
            if (queue.isEmpty()) {
                queue.addAll(costlier);
                costlier.clear();
            }
            node = queue.removeFirst();
        }
        Ints path = new Ints();
        for (int node = goal; node != start; node = tail(reachedBy[node])) {
            path.add(reachedBy[node]);
        }
        return path;
    }
}
