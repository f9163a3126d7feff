package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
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
    private final String fresh;
    private final String other;

    /// Whether the trial has changed the first key of the load, which must then be opened again.
    private boolean hasChangedFirstKey;

    /// @param lagNanos how long a change may take to show
    FreshKeyTrial(
            RunSpec spec, Clients clients, Recorder recorder, Polling polling, long lagNanos) {
        this.lagNanos = lagNanos;
        this.workload = spec.workload();
        this.clients = clients;
        this.recorder = recorder;
        this.polling = polling;
        patienceNanos = spec.cluster().healing().toNanos();
        fresh = workload.key(spec.keys() + 1);
        // A key that needs an opening cannot be read without one.
        other = workload.key(hasOpening() ? 1 : spec.keys() + 2);
    }

    private boolean hasOpening() {
        return workload.opening(fresh).isPresent();
    }

    boolean hasChangedFirstKey() {
        return hasChangedFirstKey;
    }

    /// Completes with whether the key works.
    CompletableFuture<Boolean> run() {
        return polling.until(polling.patience(patienceNanos), clients::idle)
                .thenCompose(idle -> {
                    clients.giveUp();
                    recorder.stopRecordingOperations();
                    return send(
                            Stream.concat(workload.opening(fresh).stream(), Stream.of(read(fresh)))
                                    .toList());
                })
                .thenCompose(first ->
                        !first.isEmpty() && (hasOpening() || isEmpty(first.getLast()))
                                ? keepsChange(first.getLast())
                                : completedFuture(false))
                .whenComplete((works, failure) -> recorder.resumeRecordingOperations());
    }

    private CompletableFuture<Boolean> keepsChange(Result before) {
        return send(List.of(read(other), workload.change(fresh, VALUE), read(other), read(fresh)))
                .thenCompose(seen -> {
                    boolean isShared = !seen.isEmpty() && !seen.get(0).equals(seen.get(2));
                    hasChangedFirstKey = isShared && hasOpening();
                    if (seen.isEmpty() || isShared) {
                        return completedFuture(false);
                    }
                    return lagNanos == 0
                            ? completedFuture(!seen.getLast().equals(before))
                            : showsLater(before, seen.getFirst(), polling.patience(lagNanos));
                });
    }

    /// Reads until the change shows on its key, and tests that the other key is then still as it was.
    private CompletableFuture<Boolean> showsLater(
            Result before, Result ofOther, LongPredicate isOver) {
        return send(List.of(read(fresh), read(other)))
                .thenCompose(seen -> {
                    if (seen.isEmpty() || isOver.test(polling.scheduler().nanos())) {
                        return completedFuture(false);
                    }
                    return seen.getFirst().equals(before)
                            ? showsLater(before, ofOther, isOver)
                            : completedFuture(seen.getLast().equals(ofOther));
                });
    }

    private Operation read(String key) {
        return workload.read(key).orElseThrow();
    }

    private static boolean isEmpty(Result seen) {
        return seen instanceof Result.Value(Object value)
                && (value == null || value.equals(List.of()) || value.toString().equals("0"));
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
                                                clients.begin(
                                                        client,
                                                        next,
                                                        completion -> {
                                                            if (completion
                                                                    instanceof Completion.Ok ok) {
                                                                results.add(ok.seen());
                                                            } else {
                                                                failures.add(completion);
                                                            }
                                                        }));
                            }
                            return isOver;
                        })
                .thenApply(ended -> {
                    clients.giveUp();
                    return results.size() == operations.size() ? results : List.of();
                });
    }
}
