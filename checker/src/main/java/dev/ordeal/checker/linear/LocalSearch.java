package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.Model;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Looks for an order by repairing a guess, and needs no hints from the model. It cannot prove that there is none.
///
/// Each change gets a moment in its interval, at first the middle ([Timetable]). The moments determine the state at all times, and a read
/// is explained if it fits any state during its interval. A [RepairWindow] slides over the history, and a [Repair] moves the changes in it
/// until all its operations are explained. Unlike a search that backtracks, this can correct an early choice and keep the later ones. More
/// concurrency gives it more freedom, so it is best where the other searches are worst.
final class LocalSearch implements Resumable {
    /// The moves of the first attempt at a window, for each open operation. Each further attempt has twice as many, and a longer window.
    private static final int MOVES = 100;

    private static final int SHORT_ATTEMPTS = 2;

    /// The attempts after which the search forgets a part of its order, because that may have led into a dead end.
    private static final int MAX_ATTEMPTS = 6;

    /// The search gives up when it has done that so often without getting further, for each open operation.
    private static final int MAX_RESTARTS = 2;

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final Transitions<?> transitions;
    private final Deadlines deadlines;
    private final Timetable timetable;

    /// Seeded, so that the result is the same in every run.
    private final SplittableRandom random = new SplittableRandom(1);

    /// The mean length of an operation, in [levels][Deadlines].
    private final int latency;

    /// The number of returns that the last repaired window has explained, and the greatest such number so far.
    private int explained;

    private int furthest;

    /// The level before which no attempt has touched the order since then.
    private int intact;

    private int attempts;
    private int restarts;
    private @Nullable Repair repair;

    LocalSearch(Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        transitions = new Transitions<>(part, model, budget);
        transitions.enlargeCache();
        deadlines = new Deadlines(part, budget);
        timetable = new Timetable(part, deadlines, transitions, budget);
        latency = deadlines.computeMeanLength();
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        while (explained < deadlines.count()) {
            if (work() >= workLimit) {
                return null;
            }
            if (restarts > MAX_RESTARTS * latency) {
                return new Decision.Unfit("no repair gave an order");
            }
            if (repair == null) {
                repair = beginAttempt();
            }
            if (repair.proceed(workLimit)) {
                endAttempt(repair.window());
                repair = null;
            }
        }
        return new Decision.Linearizable(timetable.collectOrder(explained));
    }

    private Repair beginAttempt() {
        int end = Math.min(deadlines.count(), explained + 1 + latency / 4);
        intact = Math.min(intact, chooseStart());
        RepairWindow window =
                new RepairWindow(timetable.open(intact, end, attempts), timetable, transitions);
        return new Repair(
                window, ((long) MOVES * latency) << attempts, transitions, random, budget);
    }

    /// A long operation may belong far from where it was put. So later attempts go back to the oldest invocation that is still open.
    private int chooseStart() {
        int start = Math.max(0, explained - (3 + attempts) * latency / 2);
        if (attempts < SHORT_ATTEMPTS) {
            return start;
        }
        int oldest = deadlines.oldestOpenAt(Math.max(0, explained - latency));
        return Math.min(
                start,
                Math.max(deadlines.firstLevelOf(oldest), explained - ((4 * latency) << attempts)));
    }

    private void endAttempt(RepairWindow window) {
        window.save();
        if (window.countConflicts() == 0) {
            explained = window.endLevel();
            intact = explained;
            attempts = 0;
            restarts = explained > furthest ? 0 : restarts;
            furthest = Math.max(furthest, explained);
        } else if (++attempts == MAX_ATTEMPTS) {
            // Most mistakes are recent. So every second restart goes back twice as far, every
            // fourth four times, and so on.
            int distance = 4 * latency * Integer.lowestOneBit(++restarts);
            explained = Math.clamp(explained - distance, 0, intact);
            intact = explained;
            attempts = 0;
            timetable.resetFrom(explained);
        }
    }

    @Override
    public long work() {
        return transitions.work();
    }

    @Override
    public int furthestRank() {
        return deadlines.returnRank(furthest);
    }

    @Override
    public Decision.Progress progress() {
        try {
            timetable.resetFrom(intact);
            int[] order = timetable.collectOrder(intact);
            return Furthest.progress(part, model, order, deadlines.returnRank(intact));
        } catch (Exhausted e) {
            return Decision.Progress.NONE;
        }
    }
}
