package dev.ordeal.checker.commit;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Decides what an incomplete log proves about a write that it lacks, or has twice.
///
/// A write can only be after the entries that were logged before it began, and before the writes that began after it was
/// acknowledged. It is absent if each index in between was logged, and holds something else. So the no-op entries that most
/// libraries hide from the state machine only protect the writes next to them.
final class WriteSearch {
    /// The entries between which a write is missing.
    record Window(Applied before, Applied after) {}

    private final History history;
    private final Committed log;
    private final LoggedWrites writes;
    private final Budget budget;

    /// The entries of the writes that began later than all writes before them in the log, by the ranks of their invocations.
    private final NavigableMap<Integer, Applied> byInvocation = new TreeMap<>();

    /// For each kind of operation in the log, the rank of its latest invocation. The pattern may miss other kinds.
    private final Map<String, Integer> latestOfKind = new HashMap<>();

    /// The keys in the log. Others may belong to another Raft group.
    private final Set<Integer> keys = new HashSet<>();

    /// The compare-and-sets whose lines may show the value of another write, by their keys.
    private final Map<Integer, List<Integer>> casByKey = new HashMap<>();

    private boolean keepsRealTime = true;

    WriteSearch(ClusterFacts facts, Budget budget) {
        this.history = facts.history();
        this.log = facts.log();
        this.writes = facts.writes();
        this.budget = budget;
        int latest = -1;
        int repeats = 0;
        for (int place = 0; place < log.entries().size(); place++) {
            Committed.Command command = log.ofEntry(place);
            Applied entry = log.entries().get(place);
            if (command == null || !entry.equals(command.first)) {
                repeats += command == null ? 0 : 1;
                continue;
            }
            int invoked = history.invokeRank(command.operation);
            keepsRealTime &=
                    history.outcome(command.operation) != Outcome.OK
                            || history.returnRank(command.operation) > latest;
            if (invoked > latest) {
                latest = invoked;
                byInvocation.put(invoked, entry);
            }
            latestOfKind.merge(history.f(command.operation), invoked, Math::max);
            keys.add(history.keyId(command.operation));
        }
        // One with an unknown outcome may be at any later index. It only matters if the others
        // repeat values, too.
        long mismatches = history.operations().stream().filter(Operation::hasMismatch).count();
        boolean casRepeatsValues = 4L * repeats >= mismatches;
        for (int i = 0; i < history.size(); i++) {
            if (writes.isCas(i) && (casRepeatsValues || history.outcome(i) != Outcome.UNKNOWN)) {
                casByKey.computeIfAbsent(history.keyId(i), key -> new ArrayList<>()).add(i);
            }
        }
    }

    /// Empty if this acknowledged write, which was not found, may still be in the log.
    Optional<Window> proveAbsent(int operation) {
        int returned = history.returnRank(operation);
        Applied before = log.at(writes.indexBefore(operation));
        if (before == null
                || latestOfKind.getOrDefault(history.f(operation), -1) < returned
                || !keys.contains(history.keyId(operation))) {
            return Optional.empty();
        }
        Applied after =
                keepsRealTime
                        ? Objects.requireNonNull(byInvocation.higherEntry(returned)).getValue()
                        : log.entries().getLast();
        for (long index = before.index() + 1; index <= after.index(); index++) {
            budget.step();
            Applied entry = log.at(index);
            if (entry == null || writes.mayHide(entry, operation)) {
                return Optional.empty();
            }
        }
        return Optional.of(new Window(before, after));
    }

    /// Whether a second entry with the value of a write is that write again. It could also be a compare-and-set whose
    /// line shows the value that it expected or found.
    boolean isRepeatedBy(int operation, Applied second) {
        List<Integer> others = casByKey.getOrDefault(history.keyId(operation), List.of());
        budget.steps(others.size());
        return history.outcome(operation) != Outcome.FAILED
                && others.stream().noneMatch(cas -> mayBe(cas, second));
    }

    private boolean mayBe(int operation, Applied entry) {
        Committed.Command command = log.ofOperation(operation);
        if (command != null && command.first != null && !writes.mayHide(entry, operation)) {
            return false;
        }
        long index = entry.index();
        Map.Entry<Integer, Applied> after = byInvocation.higherEntry(history.returnRank(operation));
        return writes.indexBefore(operation) < index
                && (after == null || index < after.getValue().index());
    }
}
