package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An exact search for lists and texts whose appended values repeat, also with deletes and puts. Its states are the nodes of a
/// [ReadTrie], and [AppendMoves] lists what can come next.
///
/// While no order gets past the return of some operation, a second search works on a *window*: the operations shortly before that return, from an arbitrary
/// state. If the window has no order, the whole history of the key has none, and the earlier operations need not be tried in every order. Otherwise the
/// window grows.
final class AppendSearch implements Resumable {
    /// The [work][Transitions#work] that each of the two searches does in its turn.
    private static final int TURN = 20_000;

    /// The number of returns in the first window.
    private static final int MIN_WINDOW = 4;

    /// The number of levels that the shortest sweep goes back.
    private static final int MIN_SWEEP = 16;

    /// The number of prefixes that a sweep expands at each level, and how many more it does after each sweep without progress.
    private static final int MIN_WIDTH = 4;

    private static final int WIDENING = 3;

    private static final int BYTES_PER_PREFIX = 200;

    /// The prefixes of the latest sweep come first, because older ones with good scores tend to share the mistake of a dead end.
    private static final Comparator<AppendPrefix> BEST_FIRST =
            (one, other) ->
                    one.sweep == other.sweep
                            ? Integer.compare(other.score, one.score)
                            : Integer.compare(other.sweep, one.sweep);

    /// A search that extends some prefixes until one reaches a given return of the history. It sweeps over the returns in their order, and
    /// expands the best few prefixes at each (cyclic best-first search). A dead end mostly comes from a recent choice, so a sweep usually
    /// begins [#MIN_SWEEP] returns before the furthest prefix. Every second one goes back twice as far, every fourth four times, and so on.
    private final class Run {
        private final NavigableMap<Integer, PriorityQueue<AppendPrefix>> untried = new TreeMap<>();

        /// The prefixes that were expanded, by node and level.
        private final Map<Long, List<AppendPrefix>> expanded = new HashMap<>();

        private final int goalLevel;
        private int sweep;
        private int sweepsWithoutProgress;
        private int nextLevel;
        private long bytes;

        /// The prefix with the highest level.
        private AppendPrefix furthest;

        Run(List<AppendPrefix> starts, int goalLevel) {
            this.goalLevel = goalLevel;
            furthest = starts.getFirst();
            starts.forEach(this::add);
        }

        boolean hasOrder() {
            return furthest.level >= goalLevel;
        }

        boolean hasNoOrder() {
            return untried.isEmpty() && !hasOrder();
        }

        private void add(AppendPrefix prefix) {
            // A prefix shares the counts of its predecessor unless it adds an optional change.
            boolean hasOwnCounts = prefix.change < 0 || !part.required(prefix.change);
            long more = BYTES_PER_PREFIX + (hasOwnCounts ? 4L * prefix.used.length : 0);
            budget.take(more);
            bytes += more;
            prefix.score = scores.rate(prefix);
            prefix.sweep = sweep;
            if (prefix.level > furthest.level) {
                furthest = prefix;
                sweepsWithoutProgress = 0;
            }
            untried.computeIfAbsent(prefix.level, first -> new PriorityQueue<>(BEST_FIRST))
                    .add(prefix);
        }

        void takeTurn() {
            long endWork = work() + TURN;
            while (work() < endWork && !untried.isEmpty() && !hasOrder()) {
                var next = untried.ceilingEntry(nextLevel);
                if (next == null) {
                    sweep++;
                    long distance =
                            (long) MIN_SWEEP * Integer.lowestOneBit(++sweepsWithoutProgress);
                    nextLevel = Math.clamp(furthest.level - distance, 0, untried.lastKey());
                    continue;
                }
                expandBest(next.getValue());
                if (next.getValue().isEmpty()) {
                    untried.remove(next.getKey());
                }
                nextLevel = next.getKey() + 1;
            }
        }

        private void expandBest(PriorityQueue<AppendPrefix> queue) {
            int count = MIN_WIDTH + WIDENING * sweepsWithoutProgress;
            while (count > 0 && !queue.isEmpty()) {
                AppendPrefix prefix = queue.remove();
                if (addIfUndominated(prefix)) {
                    moves.listNext(prefix).forEach(this::add);
                    count--;
                }
            }
        }

        /// Notes that a prefix is expanded, unless one that dominates it already was.
        private boolean addIfUndominated(AppendPrefix prefix) {
            List<AppendPrefix> alike =
                    expanded.computeIfAbsent(
                            (long) prefix.node * deadlines.count() + prefix.level,
                            first -> new ArrayList<>(1));
            budget.step();
            for (AppendPrefix known : alike) {
                comparisons++;
                if (known.dominates(prefix)) {
                    return false;
                }
            }
            alike.add(prefix);
            return true;
        }
    }

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final Deadlines deadlines;
    private final AppendMoves moves;
    private final AppendScores scores;
    private final Run whole;

    /// Null unless the search of the whole part is stuck.
    private @Nullable Run window;

    private int windowLevels = MIN_WINDOW;
    private long comparisons;

    AppendSearch(Part part, Model<?> model, ReadTrie trie, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        deadlines = new Deadlines(part, budget);
        moves = new AppendMoves(part, trie, deadlines, budget);
        scores = new AppendScores(trie, deadlines, moves, budget);
        whole = new Run(List.of(moves.createInitial()), deadlines.count());
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        return ReadTrie.build(part, model, budget)
                .map(trie -> new AppendSearch(part, model, trie, budget).finish())
                .orElseGet(() -> new Decision.Unfit("there is more than appending and reading"));
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        while (work() < workLimit) {
            int levelBefore = whole.furthest.level;
            whole.takeTurn();
            if (whole.hasOrder()) {
                return new Decision.Linearizable(
                        part.operations(moves.collectOrder(whole.furthest)));
            }
            int level = whole.furthest.level;
            if (level > levelBefore) {
                closeWindow(MIN_WINDOW);
            }
            if (whole.hasNoOrder() || (level == levelBefore && refutesWindowUpTo(level))) {
                return part.violated("", deadlines.listUpTo(level));
            }
        }
        return null;
    }

    /// Continues the search of the last few operations up to return number `level`, for [#TURN] units of work. Returns true if that has
    /// proved that they have no valid order.
    private boolean refutesWindowUpTo(int level) {
        if (windowLevels >= level) {
            return false;
        }
        Run run = window;
        if (run == null) {
            run = new Run(moves.listArbitrary(level - windowLevels), level + 1);
            window = run;
        }
        run.takeTurn();
        if (run.hasOrder()) {
            closeWindow(windowLevels + windowLevels / 2);
        }
        return run.hasNoOrder();
    }

    private void closeWindow(int nextLevels) {
        if (window != null) {
            budget.giveBack(window.bytes);
        }
        window = null;
        windowLevels = nextLevels;
    }

    @Override
    public long work() {
        return moves.work() + scores.work() + comparisons;
    }

    @Override
    public int furthestRank() {
        return whole.hasOrder()
                ? History.NEVER
                : part.returnRank(deadlines.due(whole.furthest.level));
    }

    @Override
    public Decision.Progress progress() {
        int[] order = part.operations(moves.collectOrder(whole.furthest));
        return Furthest.progress(part, model, order, furthestRank());
    }
}
