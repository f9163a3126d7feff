package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Replaces a core that is too long to read. Many models have no short ones: a wrong balance is wrong only because of all earlier deposits.
///
/// The short evidence is the first return that no order explains, with the operations that help to see why: the change after which it no
/// longer fitted in the longest order, and the reads without which it would have a place. It claims only that the history has no order up to
/// that return. So it is not a core, and it is verified by deciding that part of the history again.
///
/// @param <S> the model's state
public final class ShortEvidence<S> {
    /// Stands for the engine in a result whose evidence comes from here.
    public static final String NAME = "longest-order";

    /// The greatest number of operations that evidence lists without further words.
    static final int MAX_LISTED = 20;

    /// The greatest number of operations that a person still reads, if a sentence sums them up.
    static final int MAX_SUMMED_UP = 64;

    /// Contradicting reads are looked for among so many last operations of the longest order, with so many steps for each.
    private static final int TAIL = 80;

    private static final long STEPS_PER_READ = 20_000;
    private static final int MAX_READS = 8;

    private final Part part;
    private final Model<S> model;
    private final Budget budget;

    /// Places in the part: the longest order, and the operation with the first return that it does not contain.
    private final int[] order;

    private final int misfit;
    private final SortedSet<Integer> evidence = new TreeSet<>();

    private ShortEvidence(Part part, Model<S> model, int[] longest, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        order = Arrays.stream(longest).map(part::place).toArray();
        BitSet placed = new BitSet();
        Arrays.stream(order).forEach(placed::set);
        misfit =
                IntStream.range(0, part.size())
                        .filter(i -> !placed.get(i))
                        .boxed()
                        .min(Comparator.comparingInt(part::returnRank))
                        .orElseThrow();
        evidence.add(misfit);
    }

    /// Returns a violated result with short evidence; empty if its own is short enough. The work is linear in the length of the part.
    ///
    /// @param isDiagnosed whether the violation has a sentence other than that of the result
    /// @param longest the [longest order][Linearizability#furthest] of the part, which may be unknown
    public static Optional<PartResult> replace(
            PartResult result,
            boolean isDiagnosed,
            Model<?> model,
            Decision.Progress longest,
            Budget budget) {
        if (!(result.decision() instanceof Decision.NotLinearizable(String words, int[] core))
                || core.length <= MAX_LISTED
                || !Linearizability.provesByCores(result.engine())) {
            return Optional.empty();
        }
        Part part = result.part();
        boolean isMereList = words.equals(Descriptions.core(part.history(), core, "linearizable"));
        if (core.length <= MAX_SUMMED_UP && (isDiagnosed || !isMereList)) {
            return Optional.empty();
        }
        Decision.NotLinearizable found = find(part, model, core, longest, budget);
        String sentence = isMereList ? found.sentence() : words + "; " + found.sentence();
        return Optional.of(result.with(new Decision.NotLinearizable(sentence, found.core()), NAME));
    }

    private static Decision.NotLinearizable find(
            Part part, Model<?> model, int[] core, Decision.Progress longest, Budget budget) {
        try {
            if (!longest.stuck().isEmpty()) {
                return new ShortEvidence<>(part, model, longest.order(), budget).explain();
            }
        } catch (Exhausted e) {
            // The core alone tells up to which return there is no order.
        }
        int last = part.findLastToReturn(core);
        return new Decision.NotLinearizable(
                "no order explains the operations up to the return of " + part.words(last),
                part.operations(last));
    }

    /// Whether the part of these operations has no order up to the last return among them.
    ///
    /// @throws Exhausted if the budget is used up before that part is found
    public static boolean confirms(History history, Model<?> model, int[] evidence, Budget budget) {
        return evidence.length > 0
                && Arrays.stream(Part.split(history, model, budget))
                        .filter(part -> Arrays.stream(evidence).allMatch(i -> part.place(i) >= 0))
                        .map(part -> part.until(part.returnRank(part.findLastToReturn(evidence))))
                        .map(prefix -> Linearizability.decide(prefix, model, Engines.ALL, budget))
                        .anyMatch(result -> result.decision() instanceof Decision.NotLinearizable);
    }

    private Decision.NotLinearizable explain() {
        int cut = Math.max(0, order.length - TAIL);
        List<Integer> lateReads = new ArrayList<>();
        S state = model.initial();
        S stateAtCut = state;
        S missedState = state;
        int endedBy = -1;
        for (int p = 0; p < order.length; p++) {
            budget.step();
            stateAtCut = p == cut ? state : stateAtCut;
            S next = model.step(state, part.call(order[p])).orElseThrow();
            if (!next.equals(state) && wouldFit(state)) {
                missedState = state;
                endedBy = order[p];
            } else if (next.equals(state)
                    && p >= cut
                    && part.returnRank(order[p]) < part.returnRank(misfit)) {
                lateReads.add(order[p]);
            }
            state = next;
        }
        String sentence =
                "%s fits no order of the operations up to its return; the longest one ends in the state %s"
                        .formatted(part.words(misfit), name(state));
        if (endedBy >= 0) {
            evidence.add(endedBy);
            sentence +=
                    ", and has left the state %s, in which it would fit, with %s"
                            .formatted(name(missedState), part.words(endedBy));
        }
        List<Integer> reads = findContradicting(lateReads.reversed(), cut, stateAtCut);
        if (!reads.isEmpty()) {
            evidence.addAll(reads);
            sentence +=
                    "; it would have a place without "
                            + String.join(
                                    ", or without ", reads.stream().map(part::words).toList());
        }
        return new Decision.NotLinearizable(sentence, part.operations(Part.array(evidence)));
    }

    /// The model need not expect the operation in a state of another time, so its exception counts as a refusal.
    private boolean wouldFit(S state) {
        try {
            return model.step(state, part.call(misfit)).isPresent();
        } catch (RuntimeException | AssertionError e) {
            return false;
        }
    }

    private String name(S state) {
        return Descriptions.state(part.history(), part.operation(misfit), model, state);
    }

    /// Finds the reads without any one of which the misfit has a place. A wrong answer often fits some unlikely order, and only a later,
    /// correct one does not. The order before the cut is kept, so that each search is short.
    private List<Integer> findContradicting(List<Integer> reads, int cut, S stateAtCut) {
        Model<S> continued = new ContinuedModel<>(model, stateAtCut);
        int now = part.returnRank(misfit);
        BitSet tail = new BitSet();
        IntStream.range(0, part.size()).filter(i -> part.invokeRank(i) < now).forEach(tail::set);
        Arrays.stream(order, 0, cut).forEach(tail::clear);
        List<Integer> contradicting = new ArrayList<>();
        for (int read : reads) {
            int[] kept = tail.stream().filter(i -> i != read).toArray();
            Decision decision =
                    Linearizability.decide(
                            part.weakened(kept, tail).until(now),
                            continued,
                            Engines.SEARCH,
                            budget.part(STEPS_PER_READ));
            if (decision instanceof Decision.Linearizable) {
                contradicting.add(read);
            }
            if (decision instanceof Decision.Open || contradicting.size() == MAX_READS) {
                break;
            }
        }
        return contradicting;
    }
}
