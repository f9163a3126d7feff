package dev.ordeal.checker.linear;

import static dev.ordeal.checker.Damage.LOSS_OR_STALE_READ;
import static dev.ordeal.checker.Damage.LOST_WRITE;
import static dev.ordeal.checker.Damage.STALE_READ;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Linearizability.PartResult;
import dev.ordeal.checker.migration.FormerAnomaly;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Names the violations of a model of which only the step function is known, so that different bugs get different ids.
///
/// For each violated key it finds the first answer that no order explains, and asks the model which mistake would explain it:
///
/// | name | the answer fits | apart from that answer |
/// |---|---|---|
/// | `stale read` | an earlier state | all changes and final reads are right |
/// | `data loss or stale read` | an earlier state | the same, but nothing that follows needs the missed state |
/// | `lost write` | a state that lacks acknowledged changes | a change or a final read lacks them too |
/// | `impossible result of F` | no such state | all is right but the results of the operation F |
/// | `impossible state` | no such state | other operations are wrong too |
///
/// Only the last two depend on which operation happens to reveal a bug.
///
/// @param <S> the model's state
public final class ModelAnomalies<S> {
    private static final String IMPOSSIBLE_STATE = "impossible state";

    /// A node counts as accepting changes if it acknowledges one of so many that follow its answer.
    private static final int NEXT_CHANGES = 10;

    /// The name of one key's violation, and what stored ids know of it.
    private record Anomaly(String name, FormerAnomaly former) {
        Anomaly(String name) {
            this(name, new FormerAnomaly(name, /* isUncertain= */ false, /* showsLag= */ false));
        }
    }

    private final Part part;
    private final History history;
    private final Budget budget;
    private final FaultyStates<S> states;

    /// The place in the part of the first operation that no order explains.
    private final int culprit;

    private ModelAnomalies(Part part, Model<S> model, int[] order, Budget budget) {
        this.part = part;
        this.history = part.history();
        this.budget = budget;
        BitSet placed = new BitSet();
        Arrays.stream(order).map(part::place).forEach(placed::set);
        List<Integer> open = places().filter(i -> !placed.get(i)).boxed().toList();
        culprit = open.stream().min(Comparator.comparingInt(part::returnRank)).orElseThrow();
        states =
                new FaultyStates<>(
                        model,
                        Arrays.stream(order).mapToObj(i -> Call.of(history, i)).toList(),
                        open.stream()
                                .filter(i ->
                                        i != culprit
                                                && part.invokeRank(i) < part.returnRank(culprit))
                                .map(part::call)
                                .toList(),
                        budget);
    }

    /// The names of the violations of one history.
    ///
    /// @param ofParts in the order of the parts; a name is empty if the budget did not suffice for it
    /// @param initialKind the [dev.ordeal.checker.Evidence#initialKind] of the first part
    public record Names(List<Optional<String>> ofParts, String initialKind) {}

    /// Names the violation of each part.
    ///
    /// @param violated the parts of one history that are not linearizable by this model
    public static Names name(
            List<PartResult> violated, Model<?> model, LongestOrders orders, Budget budget) {
        List<Optional<Anomaly>> anomalies =
                violated.stream()
                        .map(part -> examine(part, model, orders.find(part, budget), budget))
                        .toList();
        List<Optional<String>> names = anomalies.stream().map(it -> it.map(Anomaly::name)).toList();
        List<FormerAnomaly> found =
                anomalies.stream().flatMap(Optional::stream).map(Anomaly::former).toList();
        String initialKind =
                anomalies.stream()
                        .findFirst()
                        .flatMap(first -> first)
                        .map(first -> first.former.findStoredName(found))
                        .filter(former -> !names.getFirst().equals(Optional.of(former)))
                        .orElse("");
        return new Names(names, initialKind);
    }

    private static <S> Optional<Anomaly> examine(
            PartResult violated, Model<S> model, Decision.Progress progress, Budget budget) {
        if (progress.stuck().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new ModelAnomalies<>(violated.part(), model, progress.order(), budget)
                            .classify());
        } catch (Exhausted e) {
            return Optional.empty();
        }
    }

    private Anomaly classify() {
        Call wrong = part.call(culprit);
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        IntPredicate isKept =
                i ->
                        !states.isObservation(part.call(i))
                                || history.isMarkedFinal(part.operation(i))
                                || history.invokedNanos(part.operation(i)) >= finalNanos;
        boolean areOnlyReadsWrong = isLinearizable(keep(isKept), states.leniently(f -> false));
        if (areOnlyReadsWrong && isKept.test(culprit)) {
            // The longest order has accommodated a wrong read, which therefore had a possible
            // answer.
            return new Anomaly(STALE_READ);
        }
        if (areOnlyReadsWrong && states.fitsEarlierState(wrong)) {
            boolean showsLag = isMissedStateSeenLater();
            return new Anomaly(
                    isMissedStateNeededLater() ? STALE_READ : LOSS_OR_STALE_READ,
                    new FormerAnomaly(STALE_READ, !showsLag && acceptsChanges(), showsLag));
        }
        if (states.fitsEarlierState(wrong) || states.fitsStateWithGap(wrong)) {
            return new Anomaly(LOST_WRITE);
        }
        boolean areOnlyResultsWrong =
                areOnlyReadsWrong
                        || (!states.isObservation(wrong)
                                && isLinearizable(part, states.leniently(wrong.f()::equals)));
        return new Anomaly(
                areOnlyResultsWrong ? "impossible result of " + wrong.f() : IMPOSSIBLE_STATE);
    }

    private IntStream places() {
        return IntStream.range(0, part.size());
    }

    private Part keep(IntPredicate isKept) {
        BitSet all = new BitSet();
        all.set(0, part.size());
        return part.weakened(places().filter(isKept).toArray(), all);
    }

    private boolean isLinearizable(Part some, Model<S> by) {
        return some.size() == 0
                || Linearizability.decide(some, by, Engines.ALL, budget.part()).decision()
                        instanceof Decision.Linearizable;
    }

    /// Whether a read that began after the wrong one has seen the state that the wrong one should have seen.
    private boolean isMissedStateSeenLater() {
        return places().filter(
                        i -> part.required(i) && part.invokeRank(i) > part.invokeRank(culprit))
                .mapToObj(part::call)
                .anyMatch(call ->
                        call.hasResult()
                                && states.isObservation(call)
                                && states.fitsLastState(call));
    }

    /// Whether a later answer fits the state that the wrong one has missed, but no state that it may have seen.
    private boolean isMissedStateNeededLater() {
        for (int i = culprit + 1; i < part.size(); i++) {
            Call call = part.call(i);
            if (part.required(i)
                    && part.invokeRank(i) > part.returnRank(culprit)
                    && states.needsLastState(call, part.call(culprit))) {
                return true;
            }
            if (!states.isObservation(call)) {
                return false; // It may have made that state again.
            }
        }
        return false;
    }

    /// Whether the node that gave the wrong answer acknowledged one of the next changes, of any key. One that only lags behind, such as
    /// a deposed leader, does not.
    private boolean acceptsChanges() {
        int wrong = part.operation(culprit);
        String node = history.answeringNode(wrong);
        return node != null
                && IntStream.range(wrong + 1, history.size())
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .filter(i -> !states.isObservation(Call.of(history, i)))
                        .limit(NEXT_CHANGES)
                        .anyMatch(i -> node.equals(history.answeringNode(i)));
    }
}
