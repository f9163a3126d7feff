package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import java.util.SplittableRandom;

/// One attempt to remove all conflicts from a [RepairWindow]. It draws a conflict, and moves a change that can take effect at the same time.
/// A move that makes things a little worse is sometimes accepted, as in simulated annealing, and conflicts gain weight while they last
/// (Morris, *The breakout method for escaping from local minima*, 1993).
final class Repair {
    /// A move that adds this much weight is accepted with the probability 1/e.
    private static final double TEMPERATURE = 0.22;

    private static final int MOVES_BETWEEN_RAISES = 100;
    private static final int MOVE_WORK = 20;

    /// One in so many moves is an exchange of two changes, and one in so many drawn changes has an unknown outcome.
    private static final int EXCHANGE_ODDS = 3;

    private static final int OPTIONAL_ODDS = 16;

    /// The draws for finding a change that is open at a level. The last one counts anyway, since a cause can be earlier than its conflict.
    private static final int MAX_DRAWS = 8;

    private final RepairWindow window;
    private final Transitions<?> transitions;
    private final SplittableRandom random;
    private final Budget budget;
    private final Ints required = new Ints();
    private final Ints optional = new Ints();
    private long movesLeft;

    Repair(
            RepairWindow window,
            long moves,
            Transitions<?> transitions,
            SplittableRandom random,
            Budget budget) {
        this.window = window;
        this.transitions = transitions;
        this.random = random;
        this.budget = budget;
        for (int change = 0; change < window.countChanges(); change++) {
            (window.isOptional(change) ? optional : required).add(change);
        }
        movesLeft = window.countChanges() == 0 ? 0 : moves;
    }

    RepairWindow window() {
        return window;
    }

    /// Goes on until the work has reached a limit, and returns whether the attempt has ended, with or without success.
    boolean proceed(long workLimit) {
        for (; movesLeft > 0 && window.countConflicts() > 0; movesLeft--) {
            if (transitions.work() >= workLimit) {
                return false;
            }
            budget.step();
            transitions.addWork(MOVE_WORK);
            if (movesLeft % MOVES_BETWEEN_RAISES == 1) {
                window.raiseConflictWeights();
            }
            tryMove(window.conflictAt(random.nextInt(window.countConflicts())));
        }
        return true;
    }

    private void tryMove(int conflict) {
        int level = drawLevel(conflict, window.endLevel() - 1);
        boolean movesConflict = conflict < window.countChanges() && random.nextInt(3) == 0;
        int change = movesConflict ? conflict : drawChange(level);
        double tolerance = -TEMPERATURE * StrictMath.log(1 - random.nextDouble());
        if (random.nextInt(EXCHANGE_ODDS) == 0) {
            int other = drawChange(Math.min(window.endLevel() - 1, window.levelOf(change)));
            window.tryExchange(change, other, tolerance);
        } else {
            int target =
                    random.nextBoolean() && window.allows(change, level)
                            ? level
                            : drawTarget(change);
            window.tryMove(change, target, random.nextDouble(), tolerance);
        }
    }

    private int drawTarget(int change) {
        if (!window.isOptional(change)) {
            return drawLevel(change, window.lastLevel(change));
        }
        boolean isDropped = window.levelOf(change) < window.endLevel() && random.nextBoolean();
        return isDropped ? window.lastLevel(change) : drawLevel(change, window.endLevel() - 1);
    }

    private int drawLevel(int operation, int limit) {
        int last = Math.min(limit, window.lastLevel(operation));
        return random.nextInt(window.firstLevel(operation), last + 1);
    }

    private int drawChange(int level) {
        if (required.size() == 0 || (optional.size() > 0 && random.nextInt(OPTIONAL_ODDS) == 0)) {
            // The first ones are used already, or were invoked last.
            return optional.get(random.nextInt(1 + random.nextInt(optional.size())));
        }
        int change = required.get(random.nextInt(required.size()));
        for (int draws = 1; draws < MAX_DRAWS && !window.allows(change, level); draws++) {
            change = required.get(random.nextInt(required.size()));
        }
        return change;
    }
}
