package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/// The guess that a [LocalSearch] repairs: the [level][Deadlines] at which each change takes effect, and the order of the changes up to
/// some level. Reads get their places only at the end. Operations are named by their places in the part.
final class Timetable {
    private static final int BYTES_PER_OPERATION = 24;

    /// The number of unused operations with an unknown outcome in the first attempt at a window. The latest ones are taken.
    private static final int OPTIONAL_CHANGES = 16;

    /// The operations that may take effect from level `start` to before `end`, and still need a place.
    ///
    /// @param changes beginning with those that had a place there, in that order
    // Never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Section(int start, int end, int[] changes, int[] reads) {}

    private final Part part;
    private final Deadlines deadlines;
    private final Transitions<?> transitions;
    private final Budget budget;

    /// By operation, for the case that it is a change; [History#NEVER] for an optional one that is not used.
    private final int[] plannedLevels;

    /// The changes that have a place, and the state after each number of them.
    private final int[] order;

    private final int[] states;
    private int length;
    private final BitSet ordered = new BitSet();

    /// The optional operations that may change the state.
    private final int[] optional;

    Timetable(Part part, Deadlines deadlines, Transitions<?> transitions, Budget budget) {
        this.part = part;
        this.deadlines = deadlines;
        this.transitions = transitions;
        this.budget = budget;
        budget.take((long) BYTES_PER_OPERATION * part.size());
        plannedLevels = new int[part.size()];
        Arrays.setAll(plannedLevels, this::guessLevel);
        order = new int[part.size()];
        states = new int[part.size() + 1];
        optional =
                IntStream.range(0, part.size())
                        .filter(i ->
                                !part.required(i) && !transitions.readOnly(transitions.kind(i)))
                        .toArray();
    }

    private int guessLevel(int operation) {
        return part.required(operation)
                ? (firstLevel(operation) + lastLevel(operation) + 1) >>> 1
                : History.NEVER;
    }

    int firstLevel(int operation) {
        return deadlines.firstLevelOf(operation);
    }

    /// [History#NEVER] for an optional operation.
    int lastLevel(int operation) {
        return deadlines.levelOf(operation);
    }

    int plannedLevel(int change) {
        return plannedLevels[change];
    }

    void plan(int change, int level) {
        plannedLevels[change] = level;
    }

    /// Gives a change the next place in the order.
    void append(int change, int stateAfter) {
        ordered.set(change);
        order[length++] = change;
        states[length] = stateAfter;
    }

    /// The state at the end of the order.
    int lastState() {
        return states[length];
    }

    /// Cuts the order off before the level `start`, and lists what needs a place from there to the level `end`. An operation counts as a
    /// read while it [seems to be one][Transitions#seemsReadOnly]; it then fits only states that it does not change.
    ///
    /// @param attempts the number of failed attempts, with which more optional operations are included
    Section open(int start, int end, int attempts) {
        Ints unordered = new Ints();
        for (int i : deadlines.listOverlapping(start, end)) {
            if (!ordered.get(i)) {
                unordered.add(i);
            }
        }
        int[] unused = listUnused(end, OPTIONAL_CHANGES << attempts);
        budget.steps(unordered.size());
        Ints changes = new Ints();
        Arrays.stream(cutOffFrom(start)).forEach(changes::add);
        Ints reads = new Ints();
        for (int i : unordered.toArray()) {
            if (!transitions.seemsReadOnly(transitions.kind(i))) {
                changes.add(i);
            } else if (!isExplainedAlready(i)) {
                reads.add(i);
            }
        }
        Arrays.stream(unused).forEach(changes::add);
        return new Section(start, end, changes.toArray(), reads.toArray());
    }

    /// Lists the latest optional changes that are invoked before a level and have no place, from the latest on.
    private int[] listUnused(int end, int limit) {
        int found = Arrays.binarySearch(optional, deadlines.countInvoked(end - 1));
        Ints unused = new Ints();
        for (int o = (found < 0 ? ~found : found) - 1; o >= 0 && unused.size() < limit; o--) {
            budget.step();
            if (!ordered.get(optional[o])) {
                unused.add(optional[o]);
            }
        }
        return unused.toArray();
    }

    /// Forgets all that was decided from a level on.
    void resetFrom(int level) {
        for (int change : cutOffFrom(level)) {
            plannedLevels[change] = Math.max(level, guessLevel(change));
        }
    }

    /// Takes the changes from a level on out of the order, and returns them in that order. They keep their planned levels.
    private int[] cutOffFrom(int level) {
        int end = length;
        while (length > 0 && plannedLevels[order[length - 1]] >= level) {
            ordered.clear(order[--length]);
        }
        return Arrays.copyOfRange(order, length, end);
    }

    /// Whether a read that is still open at the end of the order fits a state before its last change.
    private boolean isExplainedAlready(int read) {
        return hasOverlappingChange(read, length) && findPlace(read, length - 1) >= 0;
    }

    /// Whether the last of so many changes is planned after the invocation of a read.
    private boolean hasOverlappingChange(int read, int changes) {
        return changes > 0 && plannedLevels[order[changes - 1]] >= firstLevel(read);
    }

    /// Finds the last place in the order, up to a given one, at which a read is open and fits; -1 if there is none.
    ///
    /// @param place a number of changes, of which none is planned after the return of the read
    private int findPlace(int read, int place) {
        for (int p = place; ; p--) {
            if (transitions.probe(states[p], transitions.kind(read)) == states[p]) {
                return p;
            }
            if (!hasOverlappingChange(read, p)) {
                return -1;
            }
        }
    }

    /// Merges the changes with the reads that return before a level, which must all be explained, into an order for the history. Reads at
    /// the same place are in the order of their returns.
    int[] collectOrder(int end) {
        int[] places = new int[end];
        for (int level = 0, changes = 0; level < end; level++) {
            while (changes < length && plannedLevels[order[changes]] <= level) {
                changes++;
            }
            int due = deadlines.due(level);
            places[level] = ordered.get(due) ? -1 : findPlace(due, changes);
        }
        int[] levels =
                Part.sorted(IntStream.range(0, end).filter(l -> places[l] >= 0), l -> places[l]);
        Ints merged = new Ints();
        for (int p = 0, next = 0; p <= length; p++) {
            for (; next < levels.length && places[levels[next]] == p; next++) {
                merged.add(deadlines.due(levels[next]));
            }
            if (p < length) {
                merged.add(order[p]);
            }
        }
        return part.operations(merged.toArray());
    }
}
