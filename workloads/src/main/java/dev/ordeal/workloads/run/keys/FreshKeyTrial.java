package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.KeyTag;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.QueueWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests before the load that a fresh key works: it is empty, it keeps a change, and that change does not show on another key.
/// A system may have rows only for the keys of `--keys`, or a client may ignore the key. Retiring keys would then look like lost
/// data, so the trial itself stays out of the history too.
final class FreshKeyTrial {
    /// It uses so many keys after those of `--keys`.
    static final int KEYS = 2;

    /// A cluster that has just started may fail a few requests.
    private static final int ATTEMPTS = 20;

    /// A number that no plan writes.
    private static final String VALUE = "99999999";

    private final Workload workload;
    private final Clients clients;
    private final Recorder recorder;
    private final Polling polling;
    private final long patienceNanos;
    private final long lagNanos;
    private final int plannedKeys;

    /// Whether the trial has changed the first key of the load, which must then be opened again.
    private boolean hasChangedFirstKey;

    enum Outcome {
        WORKS,
        /// The key keeps a change to itself, but it had a value before.
        NOT_EMPTY,
        FAILS
    }

    /// @param lagNanos how long a change may take to show
    FreshKeyTrial(
            RunSpec spec, Clients clients, Recorder recorder, Polling polling, long lagNanos) {
        this.lagNanos = lagNanos;
        this.workload = spec.workload();
        this.clients = clients;
        this.recorder = recorder;
        this.polling = polling;
        patienceNanos = spec.cluster().healing().toNanos();
        plannedKeys = spec.keys();
    }

    private boolean hasOpening() {
        return workload.opening(workload.key(1)).isPresent();
    }

    boolean hasChangedFirstKey() {
        return hasChangedFirstKey;
    }

    /// Tries the key after the planned ones, which are already in use. Completes with whether it works. A key that is not empty may
    /// be a planned one under another name, so the trial does not change it.
    CompletableFuture<Boolean> run() {
        String fresh = workload.key(plannedKeys + 1);
        // A key that needs an opening cannot be read without one.
        String other = workload.key(hasOpening() ? 1 : plannedKeys + 2);
        return outsideHistory(() ->
                readAfter(workload.opening(fresh).stream().toList(), fresh)
                        .thenCompose(before ->
                                before.isPresent() && isUnused(fresh, before.get())
                                        ? keepsChange(
                                                workload.change(fresh, VALUE),
                                                before.get(),
                                                List.of(other))
                                        : completedFuture(false)));
    }

    /// Tries a key with this tag, before the run has used any key.
    ///
    /// @param creations gives the operations that create a key
    /// @param watched further keys on which the change must not show
    CompletableFuture<Outcome> runOnTaggedKeys(
            KeyTag tag, Function<String, List<Operation>> creations, List<String> watched) {
        Operation change = tag.apply(workload.change(workload.key(plannedKeys + 1), VALUE));
        String fresh = workload.keys(change).getFirst();
        String other = tag.apply(workload.key(plannedKeys + 2));
        List<Operation> preparations =
                Stream.of(other, fresh)
                        .flatMap(key ->
                                Stream.concat(
                                        creations.apply(key).stream(),
                                        workload.opening(key).stream()))
                        .toList();
        List<String> others = Stream.concat(Stream.of(other), watched.stream()).toList();
        return outsideHistory(() ->
                readAfter(preparations, fresh)
                        .thenCompose(before -> {
                            if (before.isEmpty()) {
                                return completedFuture(Outcome.FAILS);
                            }
                            Outcome ifKept =
                                    isUnused(fresh, before.get())
                                            ? Outcome.WORKS
                                            : Outcome.NOT_EMPTY;
                            return keepsChange(change, before.get(), others)
                                    .thenApply(keeps -> keeps ? ifKept : Outcome.FAILS);
                        }));
    }

    private <T> CompletableFuture<T> outsideHistory(Supplier<CompletableFuture<T>> steps) {
        return polling.until(polling.patience(patienceNanos), clients::idle)
                .thenCompose(idle -> {
                    clients.giveUp();
                    recorder.stopRecordingOperations();
                    return steps.get();
                })
                .whenComplete((result, failure) -> recorder.resumeRecordingOperations());
    }

    /// Sends these operations, and then reads the key. Completes with empty if one of them never succeeded.
    private CompletableFuture<Optional<Result>> readAfter(
            List<Operation> preparations, String key) {
        return send(Stream.concat(preparations.stream(), Stream.of(read(key))).toList())
                .thenApply(seen -> seen.isEmpty() ? Optional.empty() : Optional.of(seen.getLast()));
    }

    private boolean isUnused(String key, Result seen) {
        return hasOpening() || KeyProbe.isEmpty(workload, read(key), seen);
    }

    /// Completes with whether the change shows on its own key, and on none of the others.
    private CompletableFuture<Boolean> keepsChange(
            Operation change, Result before, List<String> others) {
        Operation readFresh = read(workload.keys(change).getFirst());
        List<Operation> readOthers = others.stream().map(this::read).toList();
        int count = others.size();
        return send(Stream.of(readOthers, List.of(change), readOthers, List.of(readFresh))
                        .flatMap(List::stream)
                        .toList())
                .thenCompose(seen -> {
                    if (seen.isEmpty()) {
                        return completedFuture(false);
                    }
                    List<Result> ofOthers = seen.subList(0, count);
                    if (!areSame(ofOthers, seen.subList(count + 1, 2 * count + 1))) {
                        hasChangedFirstKey = hasOpening();
                        return completedFuture(false);
                    }
                    boolean shows = !KeyProbe.isSame(seen.getLast(), before);
                    // A dequeue has taken the element, so it would not show a second time.
                    return lagNanos == 0 || (shows && workload instanceof QueueWorkload)
                            ? completedFuture(shows)
                            : showsLater(
                                    Stream.concat(Stream.of(readFresh), readOthers.stream())
                                            .toList(),
                                    before,
                                    ofOthers,
                                    polling.patience(lagNanos));
                });
    }

    /// Reads until the change shows on its key, and tests that the other keys are then still as they were.
    ///
    /// @param reads that of the changed key, and then those of the others
    private CompletableFuture<Boolean> showsLater(
            List<Operation> reads, Result before, List<Result> ofOthers, LongPredicate isOver) {
        return send(reads)
                .thenCompose(seen -> {
                    if (seen.isEmpty()) {
                        return completedFuture(false);
                    }
                    if (!KeyProbe.isSame(seen.getFirst(), before)) {
                        return completedFuture(areSame(seen.subList(1, seen.size()), ofOthers));
                    }
                    return isOver.test(polling.scheduler().nanos())
                            ? completedFuture(false)
                            : showsLater(reads, before, ofOthers, isOver);
                });
    }

    private static boolean areSame(List<Result> first, List<Result> second) {
        return IntStream.range(0, first.size())
                .allMatch(i -> KeyProbe.isSame(first.get(i), second.get(i)));
    }

    private Operation read(String key) {
        return workload.read(key).orElseThrow();
    }

    /// Sends the operations one after the other, and completes with their results; with none if one never succeeded.
    private CompletableFuture<List<Result>> send(List<Operation> operations) {
        List<Result> results = new ArrayList<>();
        List<Completion> failures = new ArrayList<>();
        return polling.until(
                        polling.patience(patienceNanos),
                        () -> {
                            boolean isOver =
                                    results.size() == operations.size()
                                            || failures.size() == ATTEMPTS;
                            if (!isOver && clients.idle()) {
                                Operation next = operations.get(results.size());
                                clients.free(failures.size(), next)
                                        .ifPresent(client ->
                                                clients.send(
                                                        client,
                                                        next,
                                                        result ->
                                                                result.seenBy(next)
                                                                        .ifPresentOrElse(
                                                                                results::add,
                                                                                () ->
                                                                                        failures
                                                                                                .add(
                                                                                                        result
                                                                                                                .completion()))));
                            }
                            return isOver;
                        })
                .thenApply(ended -> {
                    clients.giveUp();
                    return results.size() == operations.size() ? results : List.of();
                });
    }
}
