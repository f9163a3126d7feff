package dev.ordeal.checker.linear;

import static dev.ordeal.checker.linear.ReadTrie.UNSEEN;

import dev.ordeal.checker.bounds.Budget;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Estimates which prefixes of a level in [AppendSearch] are most likely to continue. A prefix loses for the changes that it has used
/// up, and for those that the next reads still need. The scores only decide what is tried first.
final class AppendScores {
    private static final int APPEND_COST = 100;
    private static final int RESET_COST = 500;
    private static final int READ_COST = 30;

    /// The percentage of a change's cost that depends on how long it would have stayed available.
    private static final int LIFETIME_PERCENT = 35;

    private final ReadTrie trie;
    private final Deadlines deadlines;
    private final AppendMoves moves;
    private final Budget budget;

    /// The cost of one element or character.
    private final double symbolCost;

    /// The results of [#listNearReads], by level.
    private final Map<Integer, int[]> nearReads = new HashMap<>();

    private long work;

    AppendScores(ReadTrie trie, Deadlines deadlines, AppendMoves moves, Budget budget) {
        this.trie = trie;
        this.deadlines = deadlines;
        this.moves = moves;
        this.budget = budget;
        symbolCost = APPEND_COST / Math.max(1, trie.computeMeanAppendLength());
    }

    /// Returns the effort of rating prefixes so far, in the [unit][Transitions#work] by which the searches take turns.
    long work() {
        return work;
    }

    int rate(AppendPrefix prefix) {
        return prefix.level == deadlines.count()
                ? 0
                : -computePastCost(prefix) - estimateFutureCost(prefix);
    }

    private int computePastCost(AppendPrefix prefix) {
        int[] open = deadlines.listOpen(prefix.level);
        work += open.length + prefix.used.length;
        int cost = 0;
        for (int operation : open) {
            int level = deadlines.levelOf(operation);
            if (trie.isRead(operation)) {
                cost += prefix.hasPlaced(level) ? 0 : READ_COST;
            } else if (prefix.hasPlaced(level)) {
                int lifetime = Math.min(2 * open.length, level - prefix.level);
                int percent = 100 - LIFETIME_PERCENT + LIFETIME_PERCENT * lifetime / open.length;
                cost += costOf(operation) * percent / 100;
            }
        }
        for (int k = 0; k < prefix.used.length; k++) {
            cost += prefix.used[k] * costOf(moves.firstOptional(k));
        }
        return cost;
    }

    private int costOf(int change) {
        return trie.isReset(change) ? RESET_COST : APPEND_COST;
    }

    /// Estimates the cost of the changes that the next reads still need. Reads whose results extend each other share their appends. Each
    /// such chain needs a put or a delete, except one that extends the current state.
    private int estimateFutureCost(AppendPrefix prefix) {
        int[] reads = listNearReads(prefix.level);
        work += reads.length;
        int resets = 0;
        int symbols = 0;
        // The ends of the last chains so far: below the current state, and elsewhere.
        int[] ends = {prefix.node, UNSEEN};
        for (int read : reads) {
            if (prefix.hasPlaced(deadlines.levelOf(read))) {
                continue;
            }
            int side = trie.leadsTo(prefix.node, read) ? 0 : 1;
            if (trie.leadsTo(ends[side], read)) {
                symbols -= trie.depth(ends[side]);
            } else {
                resets++;
            }
            ends[side] = trie.nodeOf(read);
            symbols += trie.depth(ends[side]);
        }
        return resets * RESET_COST + (int) (symbols * symbolCost);
    }

    /// Lists the reads that are in flight just before return number `level`, and the next few to be invoked. They are sorted so that a
    /// result is followed by those that begin with it.
    private int[] listNearReads(int level) {
        return nearReads.computeIfAbsent(
                level,
                first -> {
                    int[] open = deadlines.listOpen(level);
                    budget.take(60 + 6L * open.length);
                    IntStream reads =
                            IntStream.concat(
                                    Arrays.stream(open).filter(trie::isRead),
                                    moves.streamLaterReads(level).limit(open.length / 2));
                    return Part.sorted(reads, read -> trie.position(trie.nodeOf(read)));
                });
    }
}
