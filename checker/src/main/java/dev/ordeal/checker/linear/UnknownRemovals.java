package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// Decides which values the removals with an unknown outcome have taken from a queue, a stack or a priority queue with unique values.
/// Once each has its value, the exact rules of the container decide.
///
/// They can only have taken *leftovers*: values that were certainly added, and not certainly removed. Such a removal never returns, so an
/// earlier one can do all that a later one can. A leftover that is in the way of another removal has a deadline ([Obstacles]). The earliest
/// deadline gets the earliest removal, and so on; if one of them comes too late, no other matching does better, by Hall's theorem.
///
/// The deadlines are necessary, but not always sufficient. If the rules still find values that have no order, then in any order one of the
/// leftovers among them has an earlier removal than now. The search tries each of them with such a deadline, and so is exact.
final class UnknownRemovals {
    /// The number of matchings that are tried, after which another engine takes over.
    private static final int MAX_MATCHINGS = 300;

    private final Part part;
    private final Budget budget;
    private final ResidencyIntervals.Rules rules;

    /// Makes the intervals in which each leftover has the given removal, or -1.
    private final Function<IntUnaryOperator, ResidencyIntervals> withRemovals;

    /// The intervals without any of these removals.
    private final ResidencyIntervals stays;

    /// The removals, by invocation.
    private final int[] removals;

    private final int[] leftovers;

    /// By interval: a leftover needs a removal that was invoked before this rank, unless that is [History#NEVER].
    private int[] deadlines = {};

    private int matchings;

    UnknownRemovals(
            int[] removals,
            Function<IntUnaryOperator, ResidencyIntervals> withRemovals,
            ResidencyIntervals.Rules rules) {
        this.removals = removals;
        this.withRemovals = withRemovals;
        this.rules = rules;
        stays = withRemovals.apply(leftover -> -1);
        part = stays.part;
        budget = stays.budget;
        leftovers = stays.all().filter(stays::isLeftover).toArray();
    }

    Decision decide() {
        // What is impossible even if the first removal takes all leftovers is a violation.
        ResidencyIntervals excused = withRemovals.apply(leftover -> removals[0]);
        Decision relaxed = rules.decide(excused);
        if (!(relaxed instanceof Decision.Linearizable)) {
            return relaxed;
        }
        deadlines = excused.obstacles.computeDeadlines(leftovers, excused.addTo);
        int[] urgent = listUrgent();
        int late = findLate(urgent);
        return late < 0 ? search() : describeShortage(urgent, late);
    }

    private Decision search() {
        int[] urgent = listUrgent();
        if (findLate(urgent) >= 0) {
            return new Decision.NotLinearizable();
        }
        if (++matchings > MAX_MATCHINGS) {
            return new Decision.Unfit(
                    "the removals of unknown outcome can be matched in too many ways");
        }
        int[] removalOf = UniqueValueRegister.filled(stays.count);
        for (int k = 0; k < urgent.length; k++) {
            removalOf[urgent[k]] = removals[k];
        }
        ResidencyIntervals matched = withRemovals.apply(leftover -> removalOf[leftover]);
        Decision decision = rules.decide(matched);
        if (!(decision instanceof Decision.NotLinearizable)) {
            return decision;
        }
        int[] blamed = matched.blamed.stream().mapToInt(v -> v).filter(stays::isLeftover).toArray();
        int[] tighter = Arrays.stream(blamed).map(v -> findRemovalRank(matched, v)).toArray();
        for (int b = 0; b < blamed.length; b++) {
            int deadline = deadlines[blamed[b]];
            deadlines[blamed[b]] = tighter[b];
            Decision deeper = search();
            deadlines[blamed[b]] = deadline;
            if (!(deeper instanceof Decision.NotLinearizable)) {
                return deeper;
            }
        }
        return new Decision.NotLinearizable();
    }

    /// The invocation of a leftover's removal; a rank after all events if it has none.
    private int findRemovalRank(ResidencyIntervals intervals, int leftover) {
        int removal = intervals.take[leftover];
        return removal < 0 ? History.NEVER - 1 : part.invokeRank(removal);
    }

    /// Lists the leftovers that need one of the removals, by deadline. In a weakened part, one may have an optional removal of its own.
    private int[] listUrgent() {
        budget.steps(leftovers.length);
        return Part.sorted(
                Arrays.stream(leftovers).filter(v -> deadlines[v] <= findRemovalRank(stays, v)),
                v -> deadlines[v]);
    }

    /// Returns the index of the first urgent leftover whose removal comes too late, or -1.
    private int findLate(int[] urgent) {
        return IntStream.range(0, urgent.length)
                .filter(k ->
                        k >= removals.length
                                || part.invokeRank(removals[k]) >= deadlines[urgent[k]])
                .findFirst()
                .orElse(-1);
    }

    /// The deadlines up to the missed one follow from the operations that were invoked before it, so these are a core.
    private Decision describeShortage(int[] urgent, int late) {
        int deadline = deadlines[urgent[late]];
        int[] core =
                IntStream.range(0, part.size())
                        .filter(i -> part.required(i) && part.invokeRank(i) < deadline)
                        .toArray();
        int blocked =
                Arrays.stream(core)
                        .filter(i -> part.returnRank(i) == deadline)
                        .findFirst()
                        .orElseThrow();
        return part.violated(
                "by the return of %s, %s that nobody took had to be gone, the last from %s; but only %s of unknown outcome had begun"
                        .formatted(
                                part.words(blocked),
                                Plural.plain(late + 1, "value"),
                                part.words(stays.add[urgent[late]]),
                                Plural.plain(late, "removal")),
                core);
    }
}
