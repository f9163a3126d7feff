package dev.ordeal.checker.commit;

import dev.ordeal.checker.commit.Committed.Command;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Finds the nodes' records of operations without a response.
public final class UnknownOutcomes {
    private final History history;

    private final Committed log;

    /// Operations without a response by the value that they write: the key in the upper half, the value in the lower half.
    private final Map<Long, List<Integer>> byWritten = new HashMap<>();

    /// @param log of this history
    public UnknownOutcomes(History history, Committed log) {
        this.history = history;
        this.log = log;
        for (int i = 0; i < history.size(); i++) {
            if (isOpen(i)) {
                byWritten.computeIfAbsent(written(i), value -> new ArrayList<>()).add(i);
            }
        }
    }

    /// The outcomes of those of these operations that have no response, and of operations without a response that wrote a value
    /// which one of these saw. Empty if the nodes recorded nothing.
    public List<UnknownOutcome> of(List<Integer> operations) {
        if (log.entries().isEmpty()) {
            return List.of();
        }
        TreeSet<Integer> open = new TreeSet<>();
        for (int operation : operations) {
            if (isOpen(operation)) {
                open.add(operation);
            }
            for (int value : seen(operation)) {
                open.addAll(byWritten.getOrDefault(pair(operation, value), List.of()));
            }
        }
        return open.stream().map(this::recorded).toList();
    }

    private boolean isOpen(int operation) {
        return history.outcome(operation) == Outcome.UNKNOWN && history.command(operation) != null;
    }

    private UnknownOutcome recorded(int operation) {
        String words = Descriptions.timed(history, operation);
        Command command = log.ofOperation(operation);
        Applied entry = command == null ? null : command.entry();
        List<Applied> displaced = log.displaced(history.command(operation));
        if (entry == null && !displaced.isEmpty()) {
            entry = displaced.getFirst();
        }
        String committed =
                entry == null
                        ? " was never committed, as far as any node recorded"
                        : " was committed at index %s in term %s%s"
                                .formatted(entry.index(), entry.term(), entry.entry().effect());
        return new UnknownOutcome(operation, words + committed);
    }

    private long pair(int operation, int value) {
        return ((long) history.keyId(operation) << 32) | (value & 0xffff_ffffL);
    }

    private long written(int operation) {
        int argument = history.argumentId(operation);
        return pair(operation, swaps(operation) ? history.values().element(argument, 1) : argument);
    }

    private boolean swaps(int operation) {
        int argument = history.argumentId(operation);
        return history.f(operation).equals("cas")
                && history.values().isList(argument)
                && history.values().listSize(argument) == 2;
    }

    /// The values that an operation saw: the value that it read, each element of a list that it read, or the value that it
    /// expected.
    private List<Integer> seen(int operation) {
        Values values = history.values();
        int result = history.resultId(operation);
        List<Integer> seen = new ArrayList<>();
        if (values.isList(result)) {
            for (int place = 0; place < values.listSize(result); place++) {
                seen.add(values.element(result, place));
            }
        } else if (result != Values.NONE) {
            seen.add(result);
        }
        if (swaps(operation)) {
            seen.add(values.element(history.argumentId(operation), 0));
        }
        return seen;
    }
}
