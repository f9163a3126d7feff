package dev.ordeal.checker.linear;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// The beginning of an order of operations in [AppendSearch]: its last change, the reads after that change, and a link to the shorter
/// prefix. Once [AppendMoves] has returned it, only the two fields that rank it in the search's queue are written.
final class AppendPrefix {
    private static final long[] NO_BITS = {};

    final @Nullable AppendPrefix previous;

    /// -1 in a prefix from which a search starts.
    final int change;

    /// Whether the change is dropped: it belongs just before the last reset, where nobody saw it.
    boolean isDrop;

    int[] reads = {};

    /// The [level][Deadlines] of the first return of an operation without a place.
    int level;

    /// The state, in the [ReadTrie].
    int node;

    /// The required operations from `level` on that have a place, by their levels minus `level`.
    BitSet placed;

    /// The number of operations that were invoked before the last reset.
    int covered;

    /// For each kind that has optional changes, how many of those have a place.
    int[] used;

    /// A bit for each [operation in flight][Deadlines#listOpen], which is set if it must still be added to the order.
    long[] owed = NO_BITS;

    /// A bit for each operation in flight, which is set if it is a change that is already in the order.
    long[] spent = NO_BITS;

    /// Its [score][AppendScores], and the number of the sweep that has created it.
    int score;

    int sweep;

    AppendPrefix(@Nullable AppendPrefix previous, int change, BitSet placed, int[] used) {
        this.previous = previous;
        this.change = change;
        this.placed = placed;
        this.used = used;
    }

    /// Whether the required operation that returns at this level has a place. The level must not be below that of the prefix.
    boolean hasPlaced(int returnLevel) {
        return placed.get(returnLevel - level);
    }

    /// Whether this prefix can continue in every way in which the other can. Both must have the same `level` and `node`.
    boolean dominates(AppendPrefix other) {
        for (int w = 0; w < owed.length; w++) {
            if ((owed[w] & ~other.owed[w]) != 0 || (spent[w] & ~other.spent[w]) != 0) {
                return false;
            }
        }
        for (int k = 0; k < used.length; k++) {
            if (used[k] > other.used[k]) {
                return false;
            }
        }
        return true;
    }
}
