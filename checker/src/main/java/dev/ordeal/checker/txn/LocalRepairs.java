package dev.ordeal.checker.txn;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Finds an order of the writes of a long history that follows real time. A [Schedule] is stuck at a number of places that grows with
/// the history, so starting it again for each would take quadratic time. Here each pass finds all these places, and an [OrderSearch]
/// orders a window around each. A window grows if that did not help.
final class LocalRepairs {
    private static final int MAX_PASSES = 12;

    /// A window reaches so many transactions to each side, and its search sees as many again.
    private static final int REACH = 40;

    private static final int MAX_WINDOW = 2_000;
    private static final long STEPS = 100_000_000;

    private final Footprints footprints;
    private final Promise promise;

    /// By their first transactions. They do not overlap, so their orders do not contradict each other.
    private final TreeMap<Integer, Window> windows = new TreeMap<>();

    private static final class Window {
        final int from;
        final int to;
        final Ints earlier = new Ints();
        final Ints later = new Ints();
        boolean isOrdered;

        Window(int from, int to) {
            this.from = from;
            this.to = to;
        }

        boolean contains(int i) {
            return from <= i && i < to;
        }
    }

    LocalRepairs(Footprints footprints, Promise promise) {
        this.footprints = footprints;
        this.promise = promise;
    }

    /// Some transactions that no order explains, or none if an order exists; empty if local repairs do not decide that.
    Optional<int[]> withoutOrder() {
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            Budget budget = footprints.order.budget.part();
            try {
                Schedule schedule = schedule(budget);
                Ints stuck = schedule.allStuck(1 + footprints.t.size() / REACH);
                if (stuck.size() == 0) {
                    return Optional.of(new int[0]);
                }
                Arrays.stream(stuck.toArray()).forEach(this::cover);
                for (Window window : windows.values()) {
                    if (window.to - window.from > MAX_WINDOW) {
                        return Optional.empty();
                    }
                    if (!window.isOrdered
                            && !order(window, members(window, schedule), budget.part(STEPS))) {
                        return Optional.of(members(window, schedule));
                    }
                }
            } catch (Exhausted e) {
                // The caller finds out whether that was the bound of the whole check.
                return Optional.empty();
            } finally {
                budget.release();
            }
        }
        return Optional.empty();
    }

    private Schedule schedule(Budget budget) {
        Ints earlier = new Ints();
        Ints later = new Ints();
        for (Window window : windows.values()) {
            for (int k = 0; k < window.earlier.size(); k++) {
                // The search knew too little about the transactions outside the window.
                if (window.contains(window.earlier.get(k))
                        && window.contains(window.later.get(k))) {
                    earlier.add(window.earlier.get(k));
                    later.add(window.later.get(k));
                }
            }
        }
        return new Schedule(footprints, promise, earlier, later, budget);
    }

    private void cover(int stuck) {
        int from = stuck - REACH;
        int to = stuck + REACH;
        for (var last = windows.lowerEntry(to);
                last != null && last.getValue().to > from;
                last = windows.lowerEntry(to)) {
            Window other = last.getValue();
            int growth = other.isOrdered && other.contains(stuck) ? (other.to - other.from) / 2 : 0;
            windows.remove(other.from);
            from = Math.min(from, other.from - growth);
            to = Math.max(to, other.to + growth);
        }
        windows.put(from, new Window(from, to));
    }

    /// The committed transactions near a window, those from which they read, and the last reader of each of their writes.
    private int[] members(Window window, Schedule schedule) {
        return IntStream.range(
                        Math.max(0, window.from - REACH),
                        Math.min(footprints.t.size(), window.to + REACH))
                .filter(i -> footprints.order.committed[i])
                .mapMulti((i, members) -> {
                    members.accept(i);
                    Arrays.stream(footprints.reads[i]).map(footprints::writer).forEach(members);
                    Arrays.stream(footprints.writes[i]).map(schedule::lastReader).forEach(members);
                })
                .filter(i -> i >= 0)
                .sorted()
                .distinct()
                .toArray();
    }

    /// False if the members have no order.
    private boolean order(Window window, int[] members, Budget budget) {
        try {
            OrderSearch search = new OrderSearch(footprints, promise, members, budget);
            window.isOrdered = search.isConsistent() && search.isPossible();
            if (window.isOrdered) {
                search.addOrders(window.earlier, window.later);
            }
            return window.isOrdered;
        } finally {
            budget.release();
        }
    }
}
