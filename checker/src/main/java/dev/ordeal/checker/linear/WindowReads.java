package dev.ordeal.checker.linear;

import dev.ordeal.checker.graph.Ints;
import java.util.Arrays;

/// Keeps track of which reads of a [RepairWindow] its order explains. A *place* is the time between two changes, and has one state.
///
/// A set of reads is a row of bits, and a table is a `long[]` with such rows one after the other. So a move costs a few instructions for
/// each place that it touches, however many reads are open.
final class WindowReads {
    private static final int CACHED_STATES = 256;

    /// A read that returns behind the window is no conflict yet. It weighs this much, times the share of its interval that has passed.
    private static final double OPEN_WEIGHT = 0.7;

    private final Transitions<?> transitions;
    private final int start;
    private final int rowLength;
    private final int[] kinds;
    private final double[] weights;

    /// By level: the reads that have been invoked, and those that have not returned.
    private final long[] invoked;

    private final long[] unreturned;

    /// By the lowest bits of a state: that state, the reads for which the model was asked, and those that fit.
    private final int[] cachedStates = new int[CACHED_STATES];

    private final long[] asked;
    private final long[] fitting;

    /// By place: the reads that are explained there, at any earlier place, and there or later.
    private final long[] explainedAt;

    private final long[] explainedBefore;
    private final long[] explainedFrom;
    private final long[] trialExplainedAt;

    /// Single rows: the reads that return in the window, and those that the order and the trial order explain.
    private final long[] due;

    private final long[] explained;
    private final long[] trialExplained;

    WindowReads(Timetable.Section section, Timetable timetable, Transitions<?> transitions) {
        this.transitions = transitions;
        start = section.start();
        int end = section.end();
        int[] reads = section.reads();
        rowLength = reads.length / Long.SIZE + 1;
        kinds = new int[reads.length];
        weights = new double[reads.length];
        invoked = createTable(end - start);
        unreturned = createTable(end - start);
        due = createTable(1);
        for (int r = 0; r < reads.length; r++) {
            int first = timetable.firstLevel(reads[r]);
            int last = timetable.lastLevel(reads[r]);
            kinds[r] = transitions.kind(reads[r]);
            add(invoked, Math.max(start, first) - start, r);
            add(unreturned, Math.min(end - 1, last) - start, r);
            if (last < end) {
                add(due, 0, r);
                weights[r] = RepairWindow.CONFLICT_WEIGHT;
            } else {
                weights[r] = OPEN_WEIGHT * (end - first) / (last + 1 - first);
            }
        }
        for (int w = rowLength; w < invoked.length; w++) {
            invoked[w] |= invoked[w - rowLength];
        }
        for (int w = unreturned.length - rowLength - 1; w >= 0; w--) {
            unreturned[w] |= unreturned[w + rowLength];
        }
        asked = createTable(CACHED_STATES);
        fitting = createTable(CACHED_STATES);
        int rows = section.changes().length + 2;
        explainedAt = createTable(rows);
        explainedBefore = createTable(rows);
        explainedFrom = createTable(rows);
        trialExplainedAt = createTable(rows);
        explained = createTable(1);
        trialExplained = createTable(1);
        transitions.addWork(CACHED_STATES + 10 * (reads.length + rows));
    }

    private long[] createTable(int rows) {
        return new long[rows * rowLength];
    }

    private void add(long[] table, int row, int read) {
        table[row * rowLength + read / Long.SIZE] |= 1L << read;
    }

    void addWeight(int read, double weight) {
        weights[read] += weight;
    }

    /// Begins a trial order that equals the current one before a place.
    void beginTrial(int place) {
        System.arraycopy(explainedBefore, place * rowLength, trialExplained, 0, rowLength);
    }

    /// Notes that the trial order has a state at a place, which lasts from one level to another.
    void visit(int place, int state, int fromLevel, int toLevel) {
        int slot = state & (CACHED_STATES - 1);
        int row = slot * rowLength;
        if (cachedStates[slot] != state) {
            cachedStates[slot] = state;
            Arrays.fill(asked, row, row + rowLength, 0);
            Arrays.fill(fitting, row, row + rowLength, 0);
        }
        for (int w = 0; w < rowLength; w++) {
            long open =
                    invoked[(toLevel - start) * rowLength + w]
                            & unreturned[(fromLevel - start) * rowLength + w];
            if ((open & ~asked[row + w]) != 0) {
                fitting[row + w] |= selectFitting(state, w, open & ~asked[row + w]);
                asked[row + w] |= open;
            }
            trialExplainedAt[place * rowLength + w] = open & fitting[row + w];
            trialExplained[w] |= open & fitting[row + w];
        }
    }

    private long selectFitting(int state, int word, long reads) {
        long selected = 0;
        for (long rest = reads; rest != 0; rest &= rest - 1) {
            if (transitions.probe(state, kinds[firstRead(word, rest)]) == state) {
                selected |= Long.lowestOneBit(rest);
            }
        }
        return selected;
    }

    private static int firstRead(int word, long bits) {
        return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    /// Ends a trial order that equals the current one behind a place, and returns by how much its unexplained reads weigh more.
    ///
    /// @param length its number of changes
    double endTrial(int lastPlace, int length) {
        double weight = 0;
        for (int w = 0; w < rowLength; w++) {
            if (lastPlace < length) {
                trialExplained[w] |= explainedFrom[(lastPlace + 1) * rowLength + w];
            }
            for (long rest = trialExplained[w] ^ explained[w]; rest != 0; rest &= rest - 1) {
                boolean isLost = (explained[w] & Long.lowestOneBit(rest)) != 0;
                weight += isLost ? weights[firstRead(w, rest)] : -weights[firstRead(w, rest)];
            }
        }
        return weight;
    }

    /// Makes the trial order, of which the places `firstPlace` to `lastPlace` were visited, the current one.
    void adoptTrial(int firstPlace, int lastPlace, int length) {
        int from = firstPlace * rowLength;
        int to = (lastPlace + 1) * rowLength;
        int end = (length + 1) * rowLength;
        System.arraycopy(trialExplainedAt, from, explainedAt, from, to - from);
        System.arraycopy(trialExplained, 0, explained, 0, rowLength);
        for (int w = from; w < end; w++) {
            explainedBefore[w + rowLength] = explainedBefore[w] | explainedAt[w];
        }
        Arrays.fill(explainedFrom, end, end + rowLength, 0);
        for (int w = to - 1; w >= 0; w--) {
            explainedFrom[w] = explainedFrom[w + rowLength] | explainedAt[w];
        }
        transitions.addWork(end / 4);
    }

    /// Adds the reads that return in the window and are not explained to a list, with numbers from an offset on.
    void addUnexplained(Ints list, int offset) {
        for (int w = 0; w < rowLength; w++) {
            for (long rest = due[w] & ~explained[w]; rest != 0; rest &= rest - 1) {
                list.add(offset + firstRead(w, rest));
            }
        }
    }
}
