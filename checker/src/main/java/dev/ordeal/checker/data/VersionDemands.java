package dev.ordeal.checker.data;

import dev.ordeal.checker.bounds.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// Which versions of a key must be older than others, as a graph whose edges name the operations that demand it. Versions are numbered
/// from 0 in the order of their writes. Negative nodes stand for sets of versions, which keeps the number of edges linear.
final class VersionDemands {
    private static final int BYTES_A_DEMAND = 250;

    /// A read of an older version after one of a newer version, as indexes into a list of reads.
    record Inversion(int first, int second) {}

    private final Budget budget;
    private final Map<Integer, Map<Integer, List<Integer>>> newer = new HashMap<>();
    private final Map<Integer, List<Integer>> older = new HashMap<>();

    /// The place of each node in a topological order, once [#findCycle] has run.
    private final Map<Integer, Integer> places = new HashMap<>();

    private int sets;

    VersionDemands(Budget budget) {
        this.budget = budget;
    }

    /// Returns a new node for a set of versions.
    int createSet() {
        return --sets;
    }

    /// Demands that one node is older than another, unless that is known.
    void add(int earlier, int later, List<Integer> operations) {
        if (newer.computeIfAbsent(earlier, v -> new LinkedHashMap<>())
                        .putIfAbsent(later, operations)
                == null) {
            budget.take(BYTES_A_DEMAND);
            older.computeIfAbsent(later, v -> new ArrayList<>()).add(earlier);
        }
    }

    /// Demands that the initial version is older than all others.
    void putInitialFirst() {
        for (int version : List.copyOf(newer.keySet())) {
            if (version != 0) {
                add(0, version, List.of());
            }
        }
    }

    /// Returns the operations that demand a cycle; empty if there is none.
    List<Integer> findCycle() {
        sort();
        return newer.keySet().stream()
                .filter(version -> version >= 0 && !places.containsKey(version))
                .map(version -> findPath(version, version))
                .filter(cycle -> !cycle.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// Gives a place to each node that no cycle leads to, as nearly in the order of the writes as possible.
    private void sort() {
        Map<Integer, Integer> waiting = new HashMap<>();
        older.forEach((node, before) -> waiting.put(node, before.size()));
        PriorityQueue<Integer> ready = new PriorityQueue<>();
        newer.keySet().stream().filter(node -> !older.containsKey(node)).forEach(ready::add);
        while (!ready.isEmpty()) {
            int node = ready.remove();
            places.put(node, places.size());
            for (int next : newer.getOrDefault(node, Map.of()).keySet()) {
                budget.step();
                if (waiting.merge(next, -1, Integer::sum) == 0) {
                    ready.add(next);
                }
            }
        }
    }

    /// Finds the first of these versions that must be older than one before it. There must be no [cycle][#findCycle].
    Optional<Inversion> findInversion(List<Integer> versions) {
        int firstPlace =
                versions.stream()
                        .mapToInt(v -> places.getOrDefault(v, Integer.MAX_VALUE))
                        .min()
                        .orElse(0);
        // For each node, the first index whose version must be newer.
        Map<Integer, Integer> excludedBy = new HashMap<>();
        for (int index = 0; index < versions.size(); index++) {
            Integer first = excludedBy.get(versions.get(index));
            if (first != null) {
                return Optional.of(new Inversion(first, index));
            }
            Deque<Integer> open = new ArrayDeque<>(List.of(versions.get(index)));
            while (!open.isEmpty()) {
                for (int node : older.getOrDefault(open.pop(), List.of())) {
                    budget.step();
                    if (places.getOrDefault(node, 0) >= firstPlace
                            && excludedBy.putIfAbsent(node, index) == null) {
                        open.push(node);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// Returns the operations that show that one version is older than another, along a path through few versions; empty if there is none.
    List<Integer> findPath(int from, int to) {
        Map<Integer, Integer> previous = new HashMap<>();
        Deque<Integer> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty() && !previous.containsKey(to)) {
            int node = open.removeFirst();
            for (int next : newer.getOrDefault(node, Map.of()).keySet()) {
                budget.step();
                if (previous.putIfAbsent(next, node) != null) {
                    continue;
                }
                if (next < 0) {
                    open.addFirst(next); // A set is no step.
                } else {
                    open.addLast(next);
                }
            }
        }
        List<Integer> operations = new ArrayList<>();
        int node = to;
        for (Integer before = previous.get(to);
                before != null;
                before = before == from ? null : previous.get(before)) {
            operations.addAll(
                    newer.getOrDefault(before, Map.of()).getOrDefault(node, List.of()).reversed());
            node = before;
        }
        return operations.reversed().stream().distinct().toList();
    }
}
