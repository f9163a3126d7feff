package dev.ordeal.checker.linear;

import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.stream.IntStream;

/// A section of a [Timetable] whose changes can be moved. It knows its *conflicts*: the changes that the model refuses at their places, and
/// the reads that return in it and fit no state. A refused change leaves the state as it is.
///
/// A *level* is the time just before a return (see [Deadlines]), and a *place* is a position in the order of the changes.
/// Its operations have numbers of their own, first the changes and then the reads. A change whose level is behind the window has no place.
/// A move is first played in a trial order, from the first place that differs until the state is the same as before.
final class RepairWindow {
    /// The weight of a conflict at first, and what [#raiseConflictWeights] adds.
    static final double CONFLICT_WEIGHT = 1;

    private static final double WEIGHT_RAISE = 0.3;

    /// The cost of using an operation with an unknown outcome. It can be added later, but hardly taken back.
    private static final double UNKNOWN_OUTCOME_COST = 1.5;

    private final Timetable timetable;
    private final Transitions<?> transitions;
    private final int startLevel;
    private final int endLevel;
    private final int[] changes;
    private final WindowReads reads;

    // By operation.
    private final int[] firstLevels;
    private final int[] lastLevels;

    // By change.
    private final int[] kinds;
    private final int[] levels;
    private final double[] weights;

    // By place: the change, whether the model refuses it, and the state before it.
    private final int[] order;
    private final boolean[] refused;
    private final int[] states;
    private final int[] trialOrder;
    private final boolean[] trialRefused;
    private final int[] trialStates;
    private int length;

    private final Ints conflicts = new Ints();

    RepairWindow(Timetable.Section section, Timetable timetable, Transitions<?> transitions) {
        this.timetable = timetable;
        this.transitions = transitions;
        startLevel = section.start();
        endLevel = section.end();
        changes = section.changes();
        reads = new WindowReads(section, timetable, transitions);
        int count = changes.length;
        firstLevels = new int[count + section.reads().length];
        lastLevels = new int[firstLevels.length];
        for (int o = 0; o < firstLevels.length; o++) {
            int operation = o < count ? changes[o] : section.reads()[o - count];
            firstLevels[o] = Math.max(startLevel, timetable.firstLevel(operation));
            lastLevels[o] = timetable.lastLevel(operation);
        }
        kinds = new int[count];
        levels = new int[count];
        weights = new double[count];
        for (int c = 0; c < count; c++) {
            kinds[c] = transitions.kind(changes[c]);
            levels[c] = Math.max(startLevel, timetable.plannedLevel(changes[c]));
            weights[c] = CONFLICT_WEIGHT;
        }
        order = new int[count + 1];
        refused = new boolean[count + 1];
        states = new int[count + 1];
        trialRefused = new boolean[count + 1];
        trialStates = new int[count + 1];
        int[] planned =
                Part.sorted(
                        IntStream.range(0, count).filter(c -> levels[c] < endLevel),
                        c -> levels[c]);
        trialOrder = Arrays.copyOf(planned, count + 1);
        states[0] = timetable.lastState();
        playTrial(0, planned.length, planned.length, Double.POSITIVE_INFINITY);
    }

    /// The first level behind the window.
    int endLevel() {
        return endLevel;
    }

    int countChanges() {
        return changes.length;
    }

    int countConflicts() {
        return conflicts.size();
    }

    /// Returns the operation that is the conflict with this index.
    int conflictAt(int index) {
        return conflicts.get(index);
    }

    int firstLevel(int operation) {
        return firstLevels[operation];
    }

    int lastLevel(int operation) {
        return lastLevels[operation];
    }

    int levelOf(int change) {
        return levels[change];
    }

    boolean isOptional(int change) {
        return lastLevels[change] == History.NEVER;
    }

    boolean allows(int change, int level) {
        return firstLevels[change] <= level && level <= lastLevels[change];
    }

    void raiseConflictWeights() {
        for (int f = 0; f < conflicts.size(); f++) {
            int conflict = conflicts.get(f);
            if (conflict < changes.length) {
                weights[conflict] += WEIGHT_RAISE;
            } else {
                reads.addWeight(conflict - changes.length, WEIGHT_RAISE);
            }
        }
    }

    /// Saves the repaired order, and the planned level of each change, in the timetable.
    void save() {
        for (int c = 0; c < changes.length; c++) {
            timetable.plan(changes[c], levels[c]);
        }
        for (int p = 0; p < length; p++) {
            timetable.append(changes[order[p]], states[p + 1]);
        }
    }

    /// Moves a change to a level of its interval, unless that adds more weight than the tolerance.
    ///
    /// @param fraction where it goes among the changes of that level, from 0 to less than 1
    void tryMove(int change, int level, double fraction, double tolerance) {
        int oldLevel = levels[change];
        if (oldLevel >= endLevel && level >= endLevel) {
            return;
        }
        int oldPlace = findPlace(change);
        int place = length;
        if (level < endLevel) {
            int first = countBefore(level);
            place = first + (int) (fraction * (countBefore(level + 1) - first + 1));
        }
        if (place <= oldPlace) {
            trialOrder[place] = change;
            System.arraycopy(order, place, trialOrder, place + 1, oldPlace - place);
        } else {
            System.arraycopy(order, oldPlace + 1, trialOrder, oldPlace, place - oldPlace - 1);
            trialOrder[place - 1] = change;
        }
        int newLength = length + (level < endLevel ? 1 : 0) - (oldLevel < endLevel ? 1 : 0);
        int to = Math.min(newLength, Math.max(oldPlace + 1, place));
        double allowed = tolerance - setLevel(change, level);
        if (!playTrial(Math.min(oldPlace, place), to, newLength, allowed)) {
            levels[change] = oldLevel;
        }
    }

    /// Lets two changes trade their places and levels, unless their intervals forbid that or it adds more weight than the tolerance.
    void tryExchange(int one, int other, double tolerance) {
        int oneLevel = levels[one];
        int otherLevel = levels[other];
        if (one == other
                || Math.min(oneLevel, otherLevel) >= endLevel
                || !allows(one, otherLevel)
                || !allows(other, oneLevel)) {
            return;
        }
        int onePlace = findPlace(one);
        int otherPlace = findPlace(other);
        int from = Math.min(onePlace, otherPlace);
        int to = Math.min(length, Math.max(onePlace, otherPlace) + 1);
        System.arraycopy(order, from, trialOrder, from, to - from);
        trialOrder[onePlace] = other;
        trialOrder[otherPlace] = one;
        double allowed = tolerance - setLevel(one, otherLevel) - setLevel(other, oneLevel);
        if (!playTrial(from, to, length, allowed)) {
            levels[one] = oneLevel;
            levels[other] = otherLevel;
        }
    }

    /// Returns the weight that this adds by using an optional change, or removes by sparing it.
    private double setLevel(int change, int level) {
        int uses = (level < endLevel ? 1 : 0) - (levels[change] < endLevel ? 1 : 0);
        levels[change] = level;
        return isOptional(change) ? UNKNOWN_OUTCOME_COST * uses : 0;
    }

    /// Returns the place of a change; the length of the order if it has none.
    private int findPlace(int change) {
        int place = countBefore(levels[change]);
        while (place < length && order[place] != change) {
            place++;
        }
        return place;
    }

    /// Counts the changes of the order that are planned before a level.
    private int countBefore(int level) {
        int low = 0;
        int high = length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (levels[order[middle]] < level) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Plays the trial order, which differs from the current one only from place `from` to before `to`. Adopts it and returns true if it
    /// adds no more weight than allowed.
    private boolean playTrial(int from, int to, int newLength, double allowed) {
        int state = states[from];
        int level = from == 0 ? startLevel : levels[order[from - 1]];
        double weight = 0;
        int place = from;
        reads.beginTrial(from);
        while (true) {
            if (place >= to) {
                trialOrder[place] = order[place];
            }
            int change = trialOrder[place];
            int nextLevel = place < newLength ? levels[change] : endLevel - 1;
            reads.visit(place, state, level, nextLevel);
            boolean hasConverged = place >= to && newLength == length && state == states[place];
            if (hasConverged || place == newLength) {
                break;
            }
            int next = transitions.probe(state, kinds[change]);
            trialRefused[place] = next == Transitions.NONE;
            weight += next == Transitions.NONE ? weights[change] : 0;
            state = next == Transitions.NONE ? state : next;
            trialStates[++place] = state;
            level = nextLevel;
        }
        transitions.addWork(2 * (place - from));
        weight -= sumRefused(from, place == newLength ? length : place);
        if (weight + reads.endTrial(place, newLength) > allowed) {
            return false;
        }
        adoptTrial(from, place, newLength);
        return true;
    }

    private double sumRefused(int from, int to) {
        double sum = 0;
        for (int place = from; place < to; place++) {
            sum += refused[place] ? weights[order[place]] : 0;
        }
        return sum;
    }

    private void adoptTrial(int from, int to, int newLength) {
        System.arraycopy(trialOrder, from, order, from, to - from);
        System.arraycopy(trialRefused, from, refused, from, to - from);
        System.arraycopy(trialStates, from + 1, states, from + 1, to - from);
        length = newLength;
        reads.adoptTrial(from, to, length);
        conflicts.clear();
        for (int place = 0; place < length; place++) {
            if (refused[place]) {
                conflicts.add(order[place]);
            }
        }
        reads.addUnexplained(conflicts, changes.length);
    }
}
