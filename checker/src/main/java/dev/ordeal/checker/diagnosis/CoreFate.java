package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the fate of the one write that the last operation of a core has missed. It serves for transactions, and for keys whose
/// misses cannot all be listed, because they repeat values or mix kinds of change.
public final class CoreFate {
    private final History history;
    private final Survival survival;

    CoreFate(History history, Survival survival) {
        this.history = history;
        this.survival = survival;
    }

    public CoreFate(History history) {
        this(history, new Survival(history, new LossOrLag(history), _ -> false));
    }

    /// Finds the missed write and its fate, in a core of operations on one key.
    Miss findMiss(List<Integer> core) {
        Operation reader = history.operation(core.stream().reduce(0, Math::max));
        Operation newer =
                core.stream()
                        .filter(i -> history.returnRank(i) < history.invokeRank(reader.index()))
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .max(Comparator.comparingInt(history::returnRank))
                        .map(history::operation)
                        .orElse(reader);
        return new Miss(findFate(newer, reader), reader.index(), List.of(newer.index()), core);
    }

    private Fate findFate(Operation newer, Operation reader) {
        List<Operation> later =
                history.operationsOnKey(history.keyId(reader.index()))
                        .filter(i -> i >= newer.index() && history.outcome(i) != Outcome.FAILED)
                        .mapToObj(history::operation)
                        .toList();
        Object value = survival.isRead(newer.index()) ? seen(newer) : written(newer);
        // Such a read only contradicts a refused compare-and-set, so no acknowledged write is
        // missing.
        if (survival.isRead(reader.index())
                && survival.isAcknowledgedChange(newer.index())
                && Core.answered(reader)
                && seen(reader).equals(value)) {
            return Fate.SURVIVED;
        }
        List<Operation> untilRewritten =
                later.stream()
                        .filter(it -> it.index() > reader.index())
                        .takeWhile(it -> survival.isRead(it.index()) || !written(it).equals(value))
                        .toList();
        if (untilRewritten.stream()
                .filter(it -> history.returnRank(reader.index()) < history.invokeRank(it.index()))
                .anyMatch(it -> Core.answered(it) && shows(seen(it), value))) {
            return Fate.SURVIVED;
        }
        if (reader.outcome() == Outcome.OK && endsWithAnswerOf(reader, later)) {
            return Fate.LOST;
        }
        if (survival.isCommitted(newer.index())) {
            return Fate.SURVIVED;
        }
        // A change that succeeded on the old state has replaced the newer one for good.
        return survival.isAcknowledgedChange(reader.index()) ? Fate.LOST : Fate.UNKNOWN;
    }

    /// Whether the last reads of a key all returned what this one did.
    private boolean endsWithAnswerOf(Operation reader, List<Operation> later) {
        List<Integer> reads =
                later.stream()
                        .filter(it -> it.index() >= reader.index() && Core.answered(it))
                        .map(Operation::index)
                        .filter(survival::isRead)
                        .toList();
        List<Integer> lastAnswers = survival.findLastAnswers(reads);
        boolean isCollection = seen(reader) instanceof Collection;
        boolean hasEnd =
                !lastAnswers.isEmpty()
                        || (reads.size() > (isCollection ? 0 : 1)
                                && survival.areImplicitlyFinal(reads));
        return hasEnd
                && reads.stream()
                        .allMatch(i -> history.resultId(i) == history.resultId(reader.index()));
    }

    private static Object written(Operation change) {
        return change.f().equals("cas") && change.argument() instanceof List<?> pair
                ? Core.orAbsent(pair.getLast())
                : Core.orAbsent(change.argument());
    }

    private static Object seen(Operation operation) {
        return operation.f().equals("cas") && operation.argument() instanceof List<?> pair
                ? Core.orAbsent(pair.getFirst())
                : operation.f().equals("write")
                        ? List.of()
                        : Core.seen(operation).orElse(List.of());
    }

    private static boolean shows(Object answer, Object value) {
        return switch (answer) {
            case Collection<?> elements ->
                    value instanceof Collection<?> part
                            ? !part.isEmpty() && elements.containsAll(part)
                            : elements.contains(value);
            case Map<?, ?> entries when value instanceof Map<?, ?> part ->
                    entries.entrySet().containsAll(part.entrySet());
            default -> answer.equals(value);
        };
    }

    /// Finds the fate of a write of the earlier of two transactions, which the later one has missed.
    public Fate findInTransactions(List<Integer> pair) {
        int writer = Math.min(pair.getFirst(), pair.getLast());
        int reader = Math.max(pair.getFirst(), pair.getLast());
        return listSteps(writer)
                .filter(step -> !isRead(step))
                .filter(write ->
                        findReads(reader, write).anyMatch(read -> !hasValueOf(read, write)))
                .map(write -> findFateOfStep(write, reader))
                .min(Comparator.naturalOrder())
                .orElse(Fate.UNKNOWN);
    }

    private Fate findFateOfStep(List<?> write, int reader) {
        List<Integer> reads =
                IntStream.range(reader, history.size())
                        .filter(i -> history.outcome(i) == Outcome.OK)
                        .filter(i -> findReads(i, write).findAny().isPresent())
                        .boxed()
                        .toList();
        if (reads.stream()
                .filter(i -> history.returnRank(reader) < history.invokeRank(i))
                .flatMap(i -> findReads(i, write))
                .anyMatch(read -> hasValueOf(read, write))) {
            return Fate.SURVIVED;
        }
        return "append".equals(write.getFirst()) && reads.stream().anyMatch(survival::isFinal)
                ? Fate.LOST
                : Fate.UNKNOWN;
    }

    /// Lists the steps of a transaction, each as `[f, key, value]`.
    private Stream<List<?>> listSteps(int transaction) {
        Operation operation = history.operation(transaction);
        Object steps =
                Core.seen(operation).filter(List.class::isInstance).orElse(operation.argument());
        return steps instanceof List<?> all
                ? all.stream()
                        .<List<?>>mapMulti((step, out) -> {
                            if (step instanceof List<?> parts && parts.size() == 3) {
                                out.accept(parts);
                            }
                        })
                : Stream.empty();
    }

    private Stream<List<?>> findReads(int transaction, List<?> write) {
        return listSteps(transaction)
                .filter(step -> isRead(step) && Objects.equals(step.get(1), write.get(1)));
    }

    private static boolean isRead(List<?> step) {
        return "r".equals(step.getFirst()) || "read".equals(step.getFirst());
    }

    private static boolean hasValueOf(List<?> read, List<?> write) {
        return shows(Core.orAbsent(read.getLast()), Core.orAbsent(write.getLast()));
    }
}
