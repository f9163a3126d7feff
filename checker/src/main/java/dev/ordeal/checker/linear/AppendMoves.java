package dev.ordeal.checker.linear;

import static dev.ordeal.checker.history.History.NEVER;
import static dev.ordeal.checker.linear.ReadTrie.UNSEEN;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Lists how an order of appends, resets and reads can continue, for [AppendSearch]. A *reset* is a put or a delete, and a *change* an
/// append or a reset. To *place* an operation is to add it to the order. An operation is *optional* if its outcome is unknown, and
/// otherwise *required*. Reads are placed as soon as they fit, and three rules leave out the changes that cannot help:
///
/// - A change is placed only if a read can still see its result, or if it is the next operation to return.
/// - A change is *covered* if it was open at the last reset. It may have taken effect just before that reset, unseen. So it stays
///   available until it returns, and is then *dropped*. The search never tries the subsets and orders of the changes that nobody saw.
/// - Equal changes can stand in for each other. So only two of them are tried: the covered one that returns first, and the uncovered one
///   that returns first. An optional change counts as covered.
final class AppendMoves {
    private final ReadTrie trie;
    private final Deadlines deadlines;
    private final Budget budget;

    /// The required reads; and for each operation, how many of them are invoked before it.
    private final int[] reads;

    private final int[] earlierReads;

    /// For each operation, the first level at which a reset returns that is not invoked before it.
    private final int[] nextResetLevels;

    /// For each kind that has optional changes, those changes.
    private final int[][] optional;

    private long work;

    AppendMoves(Part part, ReadTrie trie, Deadlines deadlines, Budget budget) {
        this.trie = trie;
        this.deadlines = deadlines;
        this.budget = budget;
        int size = part.size();
        budget.take(16L * size);
        reads = IntStream.range(0, size).filter(i -> trie.isRead(i) && part.required(i)).toArray();
        earlierReads = new int[size + 1];
        Map<Integer, Ints> optionalByKind = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            earlierReads[i + 1] = earlierReads[i] + (trie.isRead(i) && part.required(i) ? 1 : 0);
            if (!trie.isRead(i) && !part.required(i)) {
                optionalByKind.computeIfAbsent(trie.kind(i), first -> new Ints()).add(i);
            }
        }
        optional = optionalByKind.values().stream().map(Ints::toArray).toArray(int[][]::new);
        nextResetLevels = new int[size + 1];
        nextResetLevels[size] = NEVER;
        for (int i = size - 1; i >= 0; i--) {
            int own = trie.isReset(i) ? deadlines.levelOf(i) : NEVER;
            nextResetLevels[i] = Math.min(own, nextResetLevels[i + 1]);
        }
    }

    /// Returns the effort of listing moves so far, in the [unit][Transitions#work] by which the searches take turns.
    long work() {
        return work;
    }

    /// The first optional change of the kind with this index in [AppendPrefix#used].
    int firstOptional(int index) {
        return optional[index][0];
    }

    /// Streams the required reads that are invoked after a level.
    IntStream streamLaterReads(int level) {
        return Arrays.stream(reads, countReadsBefore(level), reads.length);
    }

    private int countReadsBefore(int level) {
        return earlierReads[deadlines.countInvoked(level)];
    }

    AppendPrefix createInitial() {
        AppendPrefix initial = new AppendPrefix(null, -1, new BitSet(), new int[optional.length]);
        initial.node = trie.initial();
        return complete(initial);
    }

    /// Lists the starting points for a search that begins in the middle of the history, at return number `level`. They allow everything
    /// that the earlier operations could have led to: any value, the open reads already in the order, the open changes covered, and all
    /// changes with an unknown outcome still available.
    List<AppendPrefix> listArbitrary(int level) {
        int invoked = deadlines.countInvoked(level);
        BitSet nodes = new BitSet();
        for (int r = earlierReads[invoked]; r < countReadsBefore(nextResetLevels[invoked]); r++) {
            int node = trie.nodeOf(reads[r]);
            for (; node != UNSEEN && !nodes.get(node); node = trie.parent(node)) {
                nodes.set(node);
            }
        }
        List<AppendPrefix> starts = new ArrayList<>();
        for (int node : IntStream.concat(IntStream.of(UNSEEN), nodes.stream()).toArray()) {
            AppendPrefix start = new AppendPrefix(null, -1, new BitSet(), new int[optional.length]);
            start.level = level;
            start.node = node;
            start.covered = invoked;
            for (int operation : deadlines.listOpen(level)) {
                start.placed.set(deadlines.levelOf(operation) - level, trie.isRead(operation));
            }
            starts.add(complete(start));
        }
        return starts;
    }

    /// Lists the prefixes with one more change.
    List<AppendPrefix> listNext(AppendPrefix from) {
        int due = deadlines.due(from.level);
        int laterResetLevel = nextResetLevels[deadlines.countInvoked(from.level)];
        int resetLevel = Math.min(laterResetLevel, findOpenReset(from));
        // After an append that no read has seen, a reset can do no more than before that append.
        boolean mayReset = !endsInUnseenAppend(from);
        List<AppendPrefix> next = new ArrayList<>();
        boolean isDueSeen = false;
        for (int change : listChanges(from)) {
            boolean isReset = trie.isReset(change);
            int node = isReset && !mayReset ? UNSEEN : trie.apply(from.node, change);
            if (leadsToRead(from, node, isReset ? laterResetLevel : resetLevel)) {
                next.add(add(from, change, node, /* isDrop= */ false));
                isDueSeen |= change == due;
            }
        }
        if (!trie.isRead(due) && due < from.covered) {
            next.add(add(from, due, from.node, /* isDrop= */ true));
        } else if (!trie.isRead(due) && !isDueSeen) {
            next.add(add(from, due, UNSEEN, /* isDrop= */ false));
        }
        return next;
    }

    private boolean isPlaced(AppendPrefix prefix, int operation) {
        return prefix.hasPlaced(deadlines.levelOf(operation));
    }

    /// Finds the level of the first open reset that must still take effect, or `NEVER`.
    private int findOpenReset(AppendPrefix prefix) {
        for (int operation : deadlines.listOpen(prefix.level)) {
            if (operation >= prefix.covered
                    && trie.isReset(operation)
                    && !isPlaced(prefix, operation)) {
                return deadlines.levelOf(operation);
            }
        }
        return NEVER;
    }

    private boolean endsInUnseenAppend(AppendPrefix prefix) {
        return prefix.previous != null
                && prefix.previous.level == prefix.level
                && prefix.reads.length == 0
                && !trie.isReset(prefix.change);
    }

    /// Lists the changes that are worth trying.
    private int[] listChanges(AppendPrefix prefix) {
        Ints changes = new Ints();
        BitSet coveredKinds = new BitSet();
        BitSet uncoveredKinds = new BitSet();
        for (int operation : deadlines.listOpen(prefix.level)) {
            if (trie.isRead(operation) || isPlaced(prefix, operation)) {
                continue;
            }
            // An uncovered change is a better choice than a covered one that returns later.
            int kind = trie.kind(operation);
            BitSet found = operation < prefix.covered ? coveredKinds : uncoveredKinds;
            if (!found.get(kind) && !uncoveredKinds.get(kind)) {
                found.set(kind);
                changes.add(operation);
            }
        }
        int invoked = deadlines.countInvoked(prefix.level);
        for (int k = 0; k < optional.length; k++) {
            int change = prefix.used[k] < optional[k].length ? optional[k][prefix.used[k]] : NEVER;
            if (change < invoked
                    && !coveredKinds.get(trie.kind(change))
                    && !uncoveredKinds.get(trie.kind(change))) {
                changes.add(change);
            }
        }
        work += optional.length;
        return changes.toArray();
    }

    /// Whether a read can still see the value of this trie node: a read that the prefix lacks has a result that begins with that value, and
    /// is invoked before return number `resetLevel`, by which a put or a delete must have replaced the value.
    private boolean leadsToRead(AppendPrefix prefix, int node, int resetLevel) {
        if (node == UNSEEN) {
            return false;
        }
        for (int operation : deadlines.listOpen(prefix.level)) {
            work++;
            if (trie.isRead(operation)
                    && trie.leadsTo(node, operation)
                    && !isPlaced(prefix, operation)) {
                return true;
            }
        }
        for (int r = countReadsBefore(prefix.level); r < countReadsBefore(resetLevel); r++) {
            work++;
            if (trie.leadsTo(node, reads[r])) {
                return true;
            }
        }
        return false;
    }

    private AppendPrefix add(AppendPrefix from, int change, int node, boolean isDrop) {
        AppendPrefix next = new AppendPrefix(from, change, (BitSet) from.placed.clone(), from.used);
        next.isDrop = isDrop;
        next.level = from.level;
        next.node = node;
        boolean resets = trie.isReset(change) && !isDrop;
        next.covered = resets ? deadlines.countInvoked(from.level) : from.covered;
        if (deadlines.levelOf(change) == NEVER) {
            next.used = from.used.clone();
            for (int k = 0; k < optional.length; k++) {
                next.used[k] += trie.kind(firstOptional(k)) == trie.kind(change) ? 1 : 0;
            }
        } else {
            next.placed.set(deadlines.levelOf(change) - from.level);
        }
        return complete(next);
    }

    /// Places the reads that fit, and passes the returns of operations that have a place, for as long as possible.
    private AppendPrefix complete(AppendPrefix prefix) {
        budget.step();
        Ints fitting = new Ints();
        while (prefix.level < deadlines.count()) {
            int[] open = deadlines.listOpen(prefix.level);
            work += Transitions.MEMO_WORK + open.length;
            for (int operation : open) {
                if (trie.isRead(operation)
                        && trie.nodeOf(operation) == prefix.node
                        && !isPlaced(prefix, operation)) {
                    prefix.placed.set(deadlines.levelOf(operation) - prefix.level);
                    fitting.add(operation);
                }
            }
            int passed = prefix.placed.nextClearBit(0);
            if (passed == 0) {
                markOpenOperations(prefix, open);
                break;
            }
            prefix.placed = prefix.placed.get(passed, prefix.placed.length());
            prefix.level += passed;
        }
        prefix.reads = fitting.toArray();
        return prefix;
    }

    private void markOpenOperations(AppendPrefix prefix, int[] open) {
        prefix.owed = new long[Math.ceilDiv(open.length, Long.SIZE)];
        prefix.spent = new long[prefix.owed.length];
        for (int o = 0; o < open.length; o++) {
            boolean isRead = trie.isRead(open[o]);
            boolean isPlaced = isPlaced(prefix, open[o]);
            if (isPlaced && !isRead) {
                prefix.spent[o / Long.SIZE] |= 1L << o;
            } else if (!isPlaced && (isRead || open[o] >= prefix.covered)) {
                prefix.owed[o / Long.SIZE] |= 1L << o;
            }
        }
    }

    /// Lists the operations of a prefix in their order. A change that no read has seen comes just before the put or delete that hides it.
    int[] collectOrder(AppendPrefix end) {
        Deque<Integer> order = new ArrayDeque<>();
        List<Integer> dropped = new ArrayList<>();
        for (AppendPrefix prefix = end; prefix != null; prefix = prefix.previous) {
            for (int r = prefix.reads.length - 1; r >= 0; r--) {
                order.addFirst(prefix.reads[r]);
            }
            if (prefix.isDrop) {
                dropped.add(prefix.change);
            } else if (prefix.change >= 0) {
                order.addFirst(prefix.change);
                if (trie.isReset(prefix.change)) {
                    dropped.forEach(order::addFirst);
                    dropped.clear();
                }
            }
        }
        return Part.array(order);
    }
}
