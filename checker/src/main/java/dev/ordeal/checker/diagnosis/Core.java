package dev.ordeal.checker.diagnosis;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.model.Absent;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operations of a core, in the order of their calls, with their descriptions.
final class Core {
    private final History history;
    private final List<Operation> operations;
    private final boolean manyNodes;
    private final LossOrLag lossOrLag;
    private final Damage.@Nullable Fate fate;

    Core(History history, int[] core) {
        this(history, core, new LossOrLag(history), null);
    }

    Core(History history, int[] core, LossOrLag lossOrLag, Damage.@Nullable Fate fate) {
        this.fate = fate;
        this.lossOrLag = lossOrLag;
        this.history = history;
        this.operations = Arrays.stream(core).sorted().mapToObj(history::operation).toList();
        Set<String> nodes = operations.stream().map(this::findAnsweringNode).collect(toSet());
        manyNodes = nodes.size() == operations.size() && !nodes.contains("null");
    }

    List<Operation> operations() {
        return operations;
    }

    History history() {
        return history;
    }

    LossOrLag lossOrLag() {
        return lossOrLag;
    }

    /// The fate of the write that these operations have missed, if a survey has found it.
    Optional<Damage.Fate> fate() {
        return Optional.ofNullable(fate);
    }

    int size() {
        return operations.size();
    }

    boolean has(Operation operation) {
        return operations.stream().anyMatch(one -> one.index() == operation.index());
    }

    boolean all(Predicate<Operation> kind) {
        return operations.stream().allMatch(kind);
    }

    List<Operation> where(Predicate<Operation> kind) {
        return operations.stream().filter(kind).toList();
    }

    /// Everything that was done to the same object, which may be a million operations.
    Stream<Operation> ofTheSameObject() {
        int key = history.keyId(operations.getFirst().index());
        return history.operationsOnKey(key).mapToObj(history::operation);
    }

    /// Whether one operation had returned before the other was called.
    boolean before(Operation one, Operation other) {
        return history.returnRank(one.index()) < history.invokeRank(other.index());
    }

    /// The nodes, if that distinguishes the operations, otherwise the processes.
    String who(Operation operation) {
        return manyNodes ? findAnsweringNode(operation) : "process " + operation.process();
    }

    private String findAnsweringNode(Operation operation) {
        return String.valueOf(history.answeringNode(operation.index()));
    }

    /// `n3 answered 7`, or `process 4 read 7`.
    String saw(Operation operation, String how) {
        String read = manyNodes ? " answered " : " read ";
        return who(operation) + how + read + value(seen(operation).orElse(null));
    }

    /// The time from the end of one to the beginning of the other.
    String gap(Operation ended, Operation began) {
        return Descriptions.span(history, began.invokedNanos() - ended.returnedNanos());
    }

    String between(Operation first, Operation second) {
        return Descriptions.span(history, second.returnedNanos() - first.returnedNanos());
    }

    static String value(@Nullable Object value) {
        return Descriptions.value(value);
    }

    static Object orAbsent(@Nullable Object value) {
        return Objects.requireNonNullElse(value, Absent.ABSENT);
    }

    static boolean answered(Operation operation) {
        return operation.outcome() == Outcome.OK;
    }

    /// The result of a successful operation, [Absent#ABSENT] for *absent*; empty if it is unknown.
    static Optional<Object> seen(Operation operation) {
        return answered(operation) && operation.result() instanceof Result.Value(Object value)
                ? Optional.of(orAbsent(value))
                : Optional.empty();
    }
}
