package dev.ordeal.checker.data;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Sets whose reads may be late: no added element may be lost, and the check reports how long each was missing (Jepsen's `set-full`).
/// The check `set` is for sets that must be linearizable.
///
/// An element is *known* when its add is acknowledged, or when a read that contains it returns. If a read that begins later lacks
/// the element, it is *lost* if no later read has it, and *stale* otherwise. Reads are ordered by their invocations.
public final class EventualSet extends DataRules {
    public static final String NAME = "set-full";

    /// What readers of histories must know.
    static final Vocabulary WORDS =
            new Vocabulary(
                    Map.of("add", Denial.NOT_DONE, "read", Denial.NOTHING),
                    Map.of("insert", "add", "put", "add", "get", "read", "list", "read"),
                    Map.of("add", Reply.RECEIPT, "read", Reply.ELEMENTS));

    private final Map<List<Integer>, Element> elements = new LinkedHashMap<>();

    /// In the order of their invocations.
    private final List<Integer> reads = new ArrayList<>();

    public EventualSet(History history, Budget budget) {
        super(NAME, history, budget);
    }

    private static final class Element {
        final int add;
        long known = Long.MAX_VALUE;
        int lastPresent = -1;
        int lastAbsent = -1;

        Element(int add) {
            this.add = add;
        }

        boolean isLost() {
            return lastAbsent > lastPresent;
        }
    }

    @Override
    public Finding check() {
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            switch (history.f(i)) {
                case "add" -> {
                    if (history.outcome(i) != Outcome.FAILED) {
                        added(i);
                    }
                }
                case "read" -> {
                    if (history.outcome(i) == Outcome.OK && history.resultId(i) != Values.NONE) {
                        reads.add(i);
                    }
                }
                default -> throw unknown(i, "add, read");
            }
        }
        reads.forEach(this::unexpected);
        reads.forEach(this::compare);
        return finding();
    }

    private void added(int i) {
        budget.take(150);
        Element element = new Element(i);
        if (history.outcome(i) == Outcome.OK) {
            element.known = history.returnRank(i);
        }
        Element other =
                elements.putIfAbsent(List.of(history.keyId(i), history.argumentId(i)), element);
        if (other != null) {
            open(
                    "%s and %s add the same element, so it is unknown which of them a read saw",
                    the(other.add), the(i));
        }
    }

    /// The numbers of the elements that a read saw.
    private int[] seen(int read) {
        int list = history.resultId(read);
        int size = history.values().isList(list) ? history.values().listSize(list) : 0;
        budget.steps(size);
        return IntStream.range(0, size).map(at -> history.values().element(list, at)).toArray();
    }

    private void unexpected(int read) {
        int answer = history.resultId(read);
        if (answer != Values.ABSENT && !history.values().isList(answer)) {
            notUnderstood(read, "a list of elements");
        }
        Set<Integer> seen = new HashSet<>();
        for (int value : seen(read)) {
            Element element = elements.get(List.of(history.keyId(read), value));
            String name = Descriptions.value(history.values().get(value));
            if (element == null || history.invokeRank(element.add) > history.returnRank(read)) {
                broken("unexpected element: %s saw %s, which nobody had added", the(read), name);
            } else if (!seen.add(value)) {
                broken("element twice: %s saw %s twice", the(read), name, the(element.add));
            } else {
                element.known = Math.min(element.known, history.returnRank(read));
            }
        }
    }

    private void compare(int read) {
        Set<Integer> seen = new HashSet<>();
        Arrays.stream(seen(read)).forEach(seen::add);
        budget.steps(elements.size());
        elements.forEach((name, element) -> {
            if (name.get(0) != history.keyId(read)) {
                return;
            }
            if (seen.contains(name.get(1))) {
                element.lastPresent = read;
            } else if (history.invokeRank(read) > element.known) {
                element.lastAbsent = read;
            }
        });
    }

    private Finding finding() {
        int lost = (int) elements.values().stream().filter(Element::isLost).count();
        List<Element> acknowledged =
                elements.values().stream()
                        .filter(element -> history.outcome(element.add) == Outcome.OK)
                        .toList();
        count(
                Damage.LOST_ELEMENT,
                Damage.ofLoss(
                        acknowledged.stream().filter(Element::isLost).count(),
                        acknowledged.size(),
                        "element"));
        int stable = 0;
        int neverRead = 0;
        List<Long> stale = new ArrayList<>();
        for (Element element : elements.values()) {
            if (element.isLost()) {
                broken(
                        "lost element: %s, and %s lacks it, as does every later read",
                        the(element.add), the(element.lastAbsent));
            } else if (element.lastPresent < 0) {
                neverRead++;
            } else {
                stable++;
                if (element.lastAbsent >= 0) {
                    long until = history.invokedNanos(element.lastAbsent);
                    stale.add(Math.max(0, until - history.returnedNanos(element.add)));
                }
            }
        }
        stale.sort(null);
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("elements", elements.size());
        details.put("reads", reads.size());
        details.put("stable", stable);
        details.put("lost", lost);
        details.put("neverRead", neverRead);
        details.put("stale", stale.size());
        String late = "";
        if (!stale.isEmpty()) {
            details.put("staleNanos", stale.stream().limit(1000).toList());
            details.put("staleMaxNanos", stale.getLast());
            double median = stale.get((stale.size() - 1) / 2) / 1e6;
            late =
                    String.format(
                            Locale.ROOT,
                            "; %s of them were missing for a while after they were known, half of these for %.1f ms or less, the longest for %.1f ms",
                            stale.size(),
                            median,
                            stale.getLast() / 1e6);
        }
        if (stable == 0) {
            open(
                    "no element was read after it was added, so it is unknown whether they are still there");
        }
        return finding(
                "no element is lost: %s were read to the end, %s never%s"
                        .formatted(stable, neverRead, late),
                Compared.of(stable, Unit.ELEMENT),
                details);
    }
}
