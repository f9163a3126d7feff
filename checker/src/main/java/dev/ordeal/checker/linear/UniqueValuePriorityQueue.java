package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Queue;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Decides priority queues into which each value is inserted once. Exact, without a search, O(n log n).
///
/// Between its insertion and its poll, a value prevents polls of larger values and polls that find nothing; smaller values are not
/// affected. So values are placed from the smallest to the largest. Each is inserted as late as possible and polled at the first
/// moment at which no smaller value is in the queue: no other choice keeps it in the queue for a shorter time. If a value has no
/// such moment in its interval, it is a violation, together with the values that prevent it, and those that prevented these from
/// leaving earlier.
///
/// A moment is the time between two events. Operations at the same moment have this order: polls of values that were inserted
/// earlier, the smallest first; values that are inserted and polled at once; polls that find nothing; insertions of values that
/// remain.
final class UniqueValuePriorityQueue {
    private final Part part;
    private final Budget budget;
    private final ResidencyIntervals stays;
    private final int[] smallestFirst;

    /// For each value: the event after which it is polled, [History#NEVER] for values that remain.
    private final int[] polled;

    private UniqueValuePriorityQueue(ResidencyIntervals stays) {
        this.part = stays.part;
        this.budget = stays.budget;
        this.stays = stays;
        smallestFirst =
                Part.array(
                        stays.all()
                                .boxed()
                                .sorted((v, w) -> Queue.compare(value(v), value(w)))
                                .toList());
        polled = new int[stays.count];
    }

    static Decision decide(ResidencyIntervals stays) {
        return new UniqueValuePriorityQueue(stays).decide();
    }

    private Object value(int v) {
        History history = part.history();
        return Objects.requireNonNull(
                history.values().get(history.argumentId(part.operation(stays.add[v]))));
    }

    private Decision decide() {
        for (int k = 0; k < stays.count; k++) {
            Object value = value(smallestFirst[k]);
            if (value instanceof Number && !(value instanceof Long)) {
                return new Decision.Unfit("some numbers are not whole");
            }
            if (k > 0 && Queue.compare(value(smallestFirst[k - 1]), value) == 0) {
                return new Decision.Unfit("two values have the same priority");
            }
        }
        FreeMoments free = new FreeMoments(part, budget);
        Moments moments = new Moments();
        for (int k = 0; k < stays.count; k++) {
            budget.step();
            int v = smallestFirst[k];
            polled[v] = stays.take[v] < 0 ? History.NEVER : free.first(stays.takeFrom[v]);
            if (polled[v] >= stays.takeTo[v] && stays.takeTo[v] < History.NEVER) {
                return violated(stays.take[v], stays.takeFrom[v], stays.takeTo[v], k, " smaller");
            }
            stays.obstacles.setKey(v, -k);
            if (!stays.isLeftover(v)) {
                stays.obstacles.requireRemoval(-k, polled[v] + 1, stays.takeTo[v]);
            }
            free.occupy(stays.addTo[v], polled[v]);
            stays.put(v, polled[v], moments);
        }
        for (int empty : stays.empties) {
            int from = part.invokeRank(empty);
            int moment = free.first(from);
            if (moment >= part.returnRank(empty)) {
                return violated(empty, from, part.returnRank(empty), stays.count, "");
            }
            stays.obstacles.requireRemoval(moment + 1, part.returnRank(empty));
            moments.put(empty, moment, 2);
        }
        return moments.witness(part);
    }

    /// Reports that some placed value is always in the queue between two events.
    private Decision violated(int taking, int from, int to, int placed, String smaller) {
        int[] number = new int[stays.count];
        for (int k = 0; k < stays.count; k++) {
            number[smallestFirst[k]] = k;
        }
        List<Integer> there = covering(from, to, placed);
        // The values that prevented these from leaving earlier belong to the proof.
        Set<Integer> inTheWay = new LinkedHashSet<>(there);
        Deque<Integer> unexplained = new ArrayDeque<>(there);
        while (!unexplained.isEmpty()) {
            int v = unexplained.pop();
            if (stays.take[v] >= 0) {
                covering(stays.takeFrom[v], polled[v], number[v]).stream()
                        .filter(inTheWay::add)
                        .forEach(unexplained::push);
            }
        }
        return stays.violated(
                "there was always something%s in the queue during %s: %s"
                        .formatted(smaller, part.words(taking), stays.stories(there)),
                inTheWay,
                taking);
    }

    /// Values that together cover the time between two events, chosen from the smallest ones.
    private List<Integer> covering(int from, int to, int smallest) {
        return stays.covering(from, to, Arrays.copyOf(smallestFirst, smallest), polled);
    }
}
