package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.KeyTag;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/// Reads the planned keys of a Java test with its own operations, and one tagged key, before the run. Only the test's model knows what
/// an empty key answers; without a model, a planned key counts as empty if it answers as the tagged one does.
final class OwnKeyProbe {
    /// How long the probe waits for the first answer. Some clients fail on a key that does not exist, so it may never come.
    private static final long FIRST_ANSWER_NANOS = 15_000_000_000L;

    private final JavaTest test;
    private final Workload workload;
    private final SetupCalls calls;
    private final Polling polling;
    private final Map<String, Result> answers = new LinkedHashMap<>();

    /// What the probe has found.
    ///
    /// @param isTaggedKeyEmpty whether the tagged key could be read, and fits the model's initial state
    /// @param withData the first planned key that is not empty
    record Findings(boolean isTaggedKeyEmpty, Optional<String> withData) {}

    /// @param workload must have a read
    OwnKeyProbe(JavaTest test, Workload workload, SetupCalls calls, Polling polling) {
        this.test = test;
        this.workload = workload;
        this.calls = calls;
        this.polling = polling;
    }

    /// Waits for the first answer, and reads each key, outside the history.
    ///
    /// @param isStartOver whether the time for the start is over
    CompletableFuture<Findings> run(List<String> planned, KeyTag tag, LongPredicate isStartOver) {
        String tagged = tag.apply(planned.getFirst());
        LongPredicate isOver = isStartOver.or(polling.patience(FIRST_ANSWER_NANOS));
        return calls.outsideHistory(() ->
                        awaitAnswer(planned.getFirst(), isOver)
                                .thenCompose(any -> SetupCalls.forAll(planned, this::read))
                                .thenCompose(any -> read(tagged)))
                .thenApply(isAnswered ->
                        new Findings(
                                isAnswered && isEmpty(tagged, tagged),
                                planned.stream()
                                        .filter(key ->
                                                answers.containsKey(key) && !isEmpty(key, tagged))
                                        .findFirst()));
    }

    private CompletableFuture<Boolean> awaitAnswer(String key, LongPredicate isOver) {
        return read(key)
                .thenCompose(isAnswered ->
                        isAnswered || isOver.test(polling.scheduler().nanos())
                                ? completedFuture(isAnswered)
                                : polling.pause().thenCompose(later -> awaitAnswer(key, isOver)));
    }

    /// Reads a key and stores its answer. Completes with whether a node answered, even if the key has no value.
    private CompletableFuture<Boolean> read(String key) {
        return calls.sendUntilAnswered(() -> workload.read(key).orElseThrow(), answers.size())
                .thenApply(call -> {
                    call.flatMap(SetupCalls.Call::seen).ifPresent(seen -> answers.put(key, seen));
                    return answers.containsKey(key);
                });
    }

    private boolean isEmpty(String key, String tagged) {
        Result answer = Objects.requireNonNull(answers.get(key));
        return test.testModel()
                .map(model -> fitsInitialState(model, workload.read(key).orElseThrow(), answer))
                .orElseGet(() -> KeyProbe.isSame(answer, answers.getOrDefault(tagged, answer)));
    }

    private static <S> boolean fitsInitialState(Model<S> model, Operation read, Result answer) {
        // A history gives the values the form that a model gets.
        HistoryBuilder history = new HistoryBuilder();
        Result argument =
                read.argument() == null ? new Result.Unknown() : new Result.Value(read.argument());
        history.invoke(0, 0, read.f(), read.key(), argument, null, null);
        history.ok(1, 0, answer);
        try {
            return model.step(model.initial(), Call.of(history.build(), 0)).isPresent();
        } catch (RuntimeException | AssertionError e) {
            // A model across keys may know only the planned ones.
            return false;
        }
    }
}
