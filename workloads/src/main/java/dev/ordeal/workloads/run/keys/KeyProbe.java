package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.workload.Counter;
import dev.ordeal.workloads.workload.QueueWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/// Reads the first keys of a plan, to find out whether they have data from before the run. The reads stay out of the history.
final class KeyProbe {
    /// Every run writes its first keys, so these show what an earlier one has left.
    private static final int MAX_KEYS = 100;

    /// Transactions and rounds do not take their keys from `--keys`.
    private static final int MIN_KEYS = 30;

    /// How long the probe waits for the first answer. Some clients fail on a key that does not exist, so it may never come.
    private static final long FIRST_ANSWER_NANOS = 15_000_000_000L;

    private final Scenario scenario;
    private final Workload workload;
    private final SetupCalls calls;
    private final Polling polling;

    private final List<String> withData = new ArrayList<>();
    private final List<String> unanswered = new ArrayList<>();
    private final List<SetupCalls.Call> unconfirmed = new ArrayList<>();

    /// What the probe has found.
    ///
    /// @param withData the keys that have data, in the order of the plan
    /// @param unanswered the keys that could not be read
    /// @param unconfirmed reads of a value that the same node did not return again. Old data does not do that, so it is for the checks to judge
    record Findings(
            List<String> withData, List<String> unanswered, List<SetupCalls.Call> unconfirmed) {}

    KeyProbe(Scenario scenario, SetupCalls calls, Polling polling) {
        this.scenario = scenario;
        this.workload = scenario.spec().workload();
        this.calls = calls;
        this.polling = polling;
    }

    /// Waits for the first answer, and reads each key.
    ///
    /// @param otherKeys further keys whose read shows that the cluster answers, even if the first key cannot be read
    /// @param isStartOver whether the time for the start is over
    CompletableFuture<Findings> run(List<String> otherKeys, LongPredicate isStartOver) {
        List<String> keys = listKeys();
        List<String> asked = Stream.concat(Stream.of(keys.getFirst()), otherKeys.stream()).toList();
        return calls.outsideHistory(() ->
                        awaitFirstAnswer(
                                        asked,
                                        0,
                                        isStartOver.or(polling.patience(FIRST_ANSWER_NANOS)))
                                .thenCompose(client -> examineAll(keys, client)))
                .thenApply(done ->
                        new Findings(
                                keys.stream().filter(withData::contains).toList(),
                                keys.stream().filter(unanswered::contains).toList(),
                                List.copyOf(unconfirmed)));
    }

    private List<String> listKeys() {
        int count = Math.clamp(scenario.spec().keys(), MIN_KEYS, MAX_KEYS);
        RunPlan plan = scenario.plan();
        // A shrunk plan may have lost its final reads, but its load is short.
        return Stream.of(
                        plan.demands().stream().limit(1),
                        plan.finalReads().stream().limit(count),
                        plan.arrivals().stream().limit(count).map(arrival -> arrival.operation()))
                .flatMap(operations -> operations)
                .flatMap(operation -> workload.keys(operation).stream())
                .distinct()
                .limit(count)
                .toList();
    }

    /// Completes with the client that got an answer; with empty if none did in time.
    ///
    /// @param keys the first is read three times before the others get their turns
    private CompletableFuture<Optional<Integer>> awaitFirstAnswer(
            List<String> keys, int attempt, LongPredicate isOver) {
        String key = keys.get(attempt / 3 % keys.size());
        return calls.send(read(key), attempt)
                .thenCompose(call -> {
                    if (call.flatMap(SetupCalls.Call::seen).isPresent()) {
                        return key.equals(keys.getFirst())
                                ? examineAnswer(call.orElseThrow())
                                        .thenApply(done -> Optional.of(attempt))
                                : completedFuture(Optional.of(attempt));
                    }
                    return isOver.test(polling.scheduler().nanos())
                            ? completedFuture(Optional.empty())
                            : polling.pause()
                                    .thenCompose(
                                            later -> awaitFirstAnswer(keys, attempt + 1, isOver));
                });
    }

    private CompletableFuture<Boolean> examineAll(
            List<String> keys, Optional<Integer> firstClient) {
        if (firstClient.isEmpty()) {
            return completedFuture(unanswered.addAll(keys));
        }
        return SetupCalls.forAll(keys, key -> examine(key, firstClient.get() + keys.indexOf(key)));
    }

    private CompletableFuture<Boolean> examine(String key, int client) {
        return calls.sendUntilAnswered(() -> read(key), client)
                .thenCompose(call -> {
                    if (call.flatMap(SetupCalls.Call::seen).isEmpty()) {
                        unanswered.add(key);
                        return completedFuture(null);
                    }
                    return examineAnswer(call.orElseThrow());
                })
                .thenApply(done -> true);
    }

    /// Notes a key whose read has shown data. If possible it reads again, so that a wrong answer does not pass for old data.
    private CompletableFuture<Void> examineAnswer(SetupCalls.Call first) {
        if (!hasData(first)) {
            return completedFuture(null);
        }
        String key = workload.keys(first.operation()).getFirst();
        if (takesData() || scenario.staleReadsCheck().isPresent()) {
            withData.add(key);
            return completedFuture(null);
        }
        return calls.sendTo(first.node(), first.operation())
                .thenAccept(second -> {
                    Optional<Result> again = second.flatMap(SetupCalls.Call::seen);
                    if (again.isEmpty() || isSame(first.seen().orElseThrow(), again.get())) {
                        withData.add(key);
                    } else {
                        unconfirmed.add(first);
                    }
                });
    }

    /// Whether two reads show the same data. The elements of a set come in any order.
    static boolean isSame(Result first, Result second) {
        return first.equals(second)
                || (first instanceof Result.Value(List<?> some)
                        && second instanceof Result.Value(List<?> others)
                        && new HashSet<>(some).equals(new HashSet<>(others)));
    }

    private boolean hasData(SetupCalls.Call read) {
        return !isEmpty(workload, read.operation(), read.seen().orElseThrow());
    }

    /// Whether a read has shown a key as it is before its first change.
    static boolean isEmpty(Workload workload, Operation read, Result seen) {
        if (!(seen instanceof Result.Value(Object value))) {
            return false;
        }
        if (read.f().equals(Operation.TXN)
                && value instanceof List<?> steps
                && steps.size() == 1
                && steps.getFirst() instanceof List<?> step
                && step.size() == 3) {
            value = step.getLast();
        }
        return value == null
                || value.equals(List.of())
                || (workload instanceof Counter && value.toString().equals("0"));
    }

    /// Whether a read removes what it returns.
    private boolean takesData() {
        return workload instanceof QueueWorkload;
    }

    private Operation read(String key) {
        return workload.read(key).orElseThrow();
    }
}
