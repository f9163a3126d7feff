package dev.ordeal.checker.formats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An operation that a file has as a whole, with the times of its call and of its return.
interface Whole {
    /// The time of a return that never came.
    long PENDING = Long.MAX_VALUE;

    Object client();

    long called();

    long returned();

    /// A call or a return. One that never came has the last time of all.
    record Moment<W extends Whole>(long atNanos, boolean returns, Object process, W whole) {}

    /// Calls and returns in the order of time. Overlapping calls of one client get different processes; `overlap` runs if both returned.
    static <W extends Whole> List<Moment<W>> inOrder(List<W> operations, Runnable overlap) {
        operations.sort(Comparator.comparingLong(Whole::called).thenComparingLong(Whole::returned));
        long end =
                operations.stream()
                        .mapToLong(o -> o.returned() == PENDING ? o.called() : o.returned())
                        .max()
                        .orElse(0);
        Map<Object, List<Long>> busy = new HashMap<>();
        List<Moment<W>> moments = new ArrayList<>();
        boolean overlaps = false;
        for (W one : operations) {
            List<Long> lanes = busy.computeIfAbsent(one.client(), c -> new ArrayList<>());
            int lane = 0;
            while (lane < lanes.size() && lanes.get(lane) > one.called()) {
                overlaps |= lanes.get(lane) != PENDING;
                lane++;
            }
            if (lane == lanes.size()) {
                lanes.add(0L);
            }
            lanes.set(lane, one.returned());
            Object process = lane == 0 ? one.client() : one.client() + "." + (lane + 1);
            moments.add(new Moment<>(one.called(), false, process, one));
            moments.add(new Moment<>(Math.min(one.returned(), end), true, process, one));
        }
        if (overlaps) {
            overlap.run();
        }
        moments.sort(Comparator.comparingLong(Moment::atNanos));
        return moments;
    }
}
