package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Finds the longest order of a violated part, up to the first return that no order explains. If a history has an order up to some
/// return, so does every shorter one. So that return is found by bisection, beginning near the core.
final class Furthest {
    private final Part part;

    /// The places of the required operations, ordered by return.
    private final int[] byReturn;

    private Furthest(Part part) {
        this.part = part;
        this.byReturn =
                Part.sorted(
                        IntStream.range(0, part.size()).filter(part::required), part::returnRank);
    }

    /// The longest order, and why no open operation can come next; [Decision.Progress#NONE] if the searches are stuck before that.
    ///
    /// @param core places in the part that are not linearizable together; empty for all
    /// @param decide one or several engines
    /// @throws Exhausted if the budget is used up before the result is known
    static Decision.Progress of(
            Part part, Model<?> model, int[] core, Function<Part, Decision> decide, Budget budget) {
        Furthest furthest = new Furthest(part);
        int[] coreReturns =
                Arrays.stream(core).filter(part::required).map(part::returnRank).sorted().toArray();
        int latest = coreReturns.length == 0 ? History.NEVER : coreReturns[coreReturns.length - 1];
        // The returns before the first limit have an order; those up to the second one have none.
        int here = 0;
        int[] order = new int[0];
        int there = furthest.returnsUpTo(latest);
        int[] guesses = furthest.listGuesses(coreReturns);
        while (here + 1 < there) {
            int next = chooseNext(guesses, here, there);
            budget.steps(part.size());
            switch (decide.apply(furthest.before(next))) {
                case Decision.Linearizable(int[] found) -> {
                    here = next;
                    order = found;
                }
                case Decision.NotLinearizable ignored -> there = next;
                case Decision.Open open when !open.why().equals(Turns.STALLED) ->
                        throw new Exhausted(open.why());
                case Decision ignored -> {
                    return Decision.Progress.NONE;
                }
            }
        }
        int now = part.returnRank(furthest.byReturn[here]);
        return progress(part, model, order, now);
    }

    /// Lists the numbers of returns that are tried before the bisection: just before and just after the last two returns of a core.
    /// The last one may belong to a slow operation that is only a part of the explanation.
    private int[] listGuesses(int[] coreReturns) {
        int count = coreReturns.length;
        int last = count == 0 ? byReturn.length : returnsUpTo(coreReturns[count - 1]);
        int previous = count < 2 ? last : returnsUpTo(coreReturns[count - 2]);
        return new int[] {last - 1, previous - 1, previous};
    }

    private static int chooseNext(int[] guesses, int withOrder, int withoutOrder) {
        for (int guess : guesses) {
            if (withOrder < guess && guess < withoutOrder) {
                return guess;
            }
        }
        return (withOrder + withoutOrder) >>> 1;
    }

    private int returnsUpTo(int rank) {
        int returns = byReturn.length;
        while (returns > 1 && part.returnRank(byReturn[returns - 1]) > rank) {
            returns--;
        }
        return returns;
    }

    /// The part just before a return: operations that had returned are required, open ones are uncertain.
    private Part before(int returns) {
        return part.until(part.returnRank(byReturn[returns]) - 1);
    }

    /// An order, with the reason why none of the operations that are open at a return can come next.
    static <S> Decision.Progress progress(Part part, Model<S> model, int[] order, int now) {
        BitSet placed = new BitSet(part.size());
        S state = model.initial();
        for (int operation : order) {
            state =
                    model.step(state, Call.of(part.history(), operation))
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "an order of ours is wrong, please report this history:"
                                                    + " the model refuses operation "
                                                    + operation));
            placed.set(part.place(operation));
        }
        List<String> stuck = new ArrayList<>();
        for (int i = 0; i < part.size() && part.invokeRank(i) < now; i++) {
            // Uncertain operations are not candidates for the next one.
            if (!placed.get(i) && part.required(i)) {
                boolean fits = model.step(state, part.call(i)).isPresent();
                stuck.add(
                        Descriptions.stuck(part.history(), part.operation(i), model, state, fits));
            }
        }
        return new Decision.Progress(order, stuck);
    }
}
