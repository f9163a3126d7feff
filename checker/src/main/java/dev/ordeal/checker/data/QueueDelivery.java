package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A queue delivers each acknowledged element once, in any order: none is lost, none comes twice, and none comes from nowhere. Each
/// element is enqueued once.
///
/// An element is lost if nobody received it and the queue was found empty after it was acknowledged. A dequeue without a response
/// may have removed one element, so that many may be missing. O(operations).
public final class QueueDelivery extends DataRules {
    public static final String NAME = "queue";

    /// The same check for a queue that may deliver an element again.
    public static final String AT_LEAST_ONCE = "queue at-least-once";

    /// The rules that are broken if elements are missing and nothing else is wrong.
    public static final List<Rule> ONLY_LOST = Rule.of(Rule.Kind.DATA, List.of("lost element"));

    private static final int BYTES_AN_OPERATION = 120;

    private final boolean mayRepeat;

    public QueueDelivery(String name, History history, Budget budget) {
        super(name, history, budget);
        mayRepeat = name.equals(AT_LEAST_ONCE);
    }

    private static final class Queue {
        final Map<Integer, Integer> enqueueOf = new HashMap<>();
        final Map<Integer, Integer> dequeueOf = new HashMap<>();
        final List<Integer> unanswered = new ArrayList<>();

        /// The last dequeue that found the queue empty, by its invocation.
        int empty = -1;
    }

    @Override
    public Finding check() {
        budget.take((long) BYTES_AN_OPERATION * history.size());
        Map<Integer, Queue> queues = new TreeMap<>();
        int acknowledged = 0;
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            Queue queue = queues.computeIfAbsent(history.keyId(i), id -> new Queue());
            switch (history.f(i)) {
                case "enqueue" -> {
                    acknowledged += history.outcome(i) == Outcome.OK ? 1 : 0;
                    enqueued(queue, i);
                }
                case "dequeue" -> dequeued(queue, i);
                default -> throw unknown(i, "enqueue, dequeue");
            }
        }
        queues.values().forEach(this::delivered);
        long lost = 0;
        for (Queue queue : queues.values()) {
            lost += checkLosses(queue);
        }
        boolean hasUnanswered =
                queues.values().stream().anyMatch(queue -> !queue.unanswered.isEmpty());
        count(
                Damage.LOST_ELEMENT,
                new Damage(Damage.Fate.LOST, lost, acknowledged, "element", 0, hasUnanswered));
        if (acknowledged == 0) {
            open("no enqueue was acknowledged, so there is nothing to lose");
        }
        String valid =
                "%s acknowledged elements were each delivered %s"
                        .formatted(acknowledged, mayRepeat ? "at least once" : "once");
        return finding(
                valid,
                Compared.of(acknowledged, Unit.ELEMENT),
                Map.of("acknowledged", acknowledged));
    }

    private void enqueued(Queue queue, int i) {
        Integer other = queue.enqueueOf.put(history.argumentId(i), i);
        if (other != null && history.outcome(other) != Outcome.FAILED) {
            open(
                    "%s and %s add the same element, so it is unknown which of them a dequeue returned",
                    the(other), the(i));
        }
    }

    private void dequeued(Queue queue, int i) {
        int element = history.resultId(i);
        if (history.outcome(i) == Outcome.UNKNOWN) {
            queue.unanswered.add(i);
        } else if (history.outcome(i) == Outcome.FAILED) {
            return; // It removed nothing.
        } else if (element == Values.NONE) {
            open("%s does not say what it took", the(i));
            queue.unanswered.add(i);
        } else if (element == Values.ABSENT) {
            queue.empty = i;
        } else {
            Integer other = queue.dequeueOf.putIfAbsent(element, i);
            if (other != null && mayRepeat) {
                // The one that returned first must not have come before the enqueue.
                queue.dequeueOf.put(
                        element, history.returnRank(i) < history.returnRank(other) ? i : other);
            } else if (other != null) {
                broken("element twice: %s got what %s had got", the(i), the(other));
            }
        }
    }

    private void delivered(Queue queue) {
        queue.dequeueOf.forEach((element, i) -> {
            budget.step();
            Object dequeue = the(i);
            Integer enqueue = queue.enqueueOf.get(element);
            if (enqueue == null) {
                broken("unexpected element: %s got what nobody enqueued", dequeue);
            } else if (history.outcome(enqueue) == Outcome.FAILED) {
                broken("unexpected element: %s got it, but %s failed", dequeue, the(enqueue));
            } else if (history.invokeRank(enqueue) > history.returnRank(i)) {
                broken("unexpected element: %s had ended before %s began", dequeue, the(enqueue));
            }
        });
    }

    /// Returns the number of elements that are certainly lost.
    private long checkLosses(Queue queue) {
        List<Integer> missing = new ArrayList<>();
        boolean left = false;
        for (var entry : queue.enqueueOf.entrySet()) {
            int enqueue = entry.getValue();
            if (history.outcome(enqueue) != Outcome.OK
                    || queue.dequeueOf.containsKey(entry.getKey())) {
                continue;
            }
            if (queue.empty >= 0 && history.returnRank(enqueue) < history.invokeRank(queue.empty)) {
                missing.add(enqueue);
            } else {
                left = true;
            }
        }
        if (left) {
            open(
                    "a queue was not emptied at the end, so it is unknown whether elements are missing");
        }
        if (missing.isEmpty()) {
            return 0;
        }
        missing.sort(null);
        long taken =
                queue.unanswered.stream()
                        .filter(i -> history.invokeRank(i) < history.returnRank(queue.empty))
                        .count();
        int others = missing.size() - 1;
        if (others >= taken) {
            String excuse = "; dequeues without an answer can have got %s of them".formatted(taken);
            broken(
                    "lost element: %s was acknowledged%s, nobody got %s, and %s found the queue empty%s",
                    the(missing.getFirst()),
                    others == 0 ? "" : " and %s others".formatted(others),
                    others == 0 ? "it" : "them",
                    the(queue.empty),
                    taken == 0 ? "" : excuse);
        }
        return Math.max(0, missing.size() - taken);
    }
}
