package dev.ordeal.workloads.run.recovery;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.events.KeyProbe;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.run.clients.AnswerLog.Target;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Repeats the described operations that a healed system has not answered, with growing pauses, until it does or its time is over.
public final class ProgressProbes {
    private static final long POLL_NANOS = 50_000_000L;
    private static final long MIN_PAUSE_NANOS = 1_000_000_000L;

    /// A pause is this part of the time since the first attempt. Each attempt may leave a connection waiting for a lock, so there must be
    /// fewer of them than a database has connections.
    private static final long PAUSES_PER_ELAPSED_TIME = 3;

    /// Above the values of every plan, and still a 32-bit integer.
    private static final int FIRST_VALUE = 2_000_000_000;

    private static final class Probe {
        final Target target;
        int attempts;
        @Nullable String error;

        Probe(Target target) {
            this.target = target;
        }
    }

    private final DescribedWorkload workload;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Clients clients;
    private final Recorder recorder;
    private final long healedNanos;
    private final long deadlineNanos;
    private final long stepNanos;
    private int sent;

    /// Create it when the faults are healed.
    ///
    /// @param patience how long the system may take to recover
    /// @param stepNanos the usual time limit of a step after the load
    public ProgressProbes(
            DescribedWorkload workload,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            Duration patience,
            long stepNanos) {
        this.workload = workload;
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.clients = clients;
        this.recorder = recorder;
        this.healedNanos = scheduler.nanos();
        this.deadlineNanos = healedNanos + patience.toNanos();
        this.stepNanos = stepNanos;
    }

    /// Waits for the kinds of the load that worked before healing, and have not worked since.
    public CompletableFuture<Void> awaitKinds() {
        if (scheduler.nanos() >= deadlineNanos) {
            return completedFuture(null);
        }
        List<Probe> open = createProbes(clients.answers.stuckKinds(healedNanos));
        Predicate<CallResult> isFinal =
                result -> result.isAnswerIn(workload) || result.isRejection();
        return repeat(deadlineNanos, () -> sendRound(open, isFinal, probe -> {}));
    }

    /// Waits for operations of the end that have failed since this time, if their kind has worked before.
    ///
    /// @param attempt tries them again, and completes with true if all were answered
    public CompletableFuture<Void> awaitFinalReads(
            long sinceNanos, Supplier<CompletableFuture<Boolean>> attempt) {
        Supplier<Boolean> isHopeless =
                () -> {
                    var failing = clients.answers.failingKinds(sinceNanos);
                    return load().last().stream()
                            .map(OwnLoad.Kind::name)
                            .noneMatch(failing::contains);
                };
        if (scheduler.nanos() >= deadlineNanos || isHopeless.get()) {
            return completedFuture(null);
        }
        return repeat(
                deadlineNanos, () -> attempt.get().thenApply(done -> done || isHopeless.get()));
    }

    /// Probes each key whose last operation of some kind got no answer. That operation may have left a lock, which operations on other
    /// keys do not notice. Call it after the last read of any check.
    public CompletableFuture<Void> probeKeys() {
        List<Probe> open = createProbes(clients.answers.stuckKeys(healedNanos));
        if (open.isEmpty()) {
            return completedFuture(null);
        }
        recorder.stopRecordingOperations();
        return repeat(
                        Math.max(deadlineNanos, scheduler.nanos() + stepNanos),
                        () -> sendRound(open, end -> !end.isUnserved(), this::record))
                .thenRun(() -> open.forEach(this::record));
    }

    private OwnLoad load() {
        return workload.own().orElseThrow();
    }

    private List<Probe> createProbes(List<Target> targets) {
        return new ArrayList<>(
                targets.stream()
                        .filter(target ->
                                load().load().stream()
                                        .anyMatch(kind -> kind.name().equals(target.f())))
                        .map(Probe::new)
                        .toList());
    }

    private void record(Probe probe) {
        String key = Objects.requireNonNull(probe.target.key());
        recorder.add(now ->
                new KeyProbe(now, probe.target.f(), key, probe.attempts, probe.error).event());
    }

    /// Makes attempts until one completes with true. The last one begins at `untilNanos` or later.
    private CompletableFuture<Void> repeat(
            long untilNanos, Supplier<CompletableFuture<Boolean>> attempt) {
        return repeat(scheduler.nanos(), untilNanos, attempt);
    }

    private CompletableFuture<Void> repeat(
            long firstNanos, long untilNanos, Supplier<CompletableFuture<Boolean>> attempt) {
        boolean isLast = scheduler.nanos() >= untilNanos;
        return attempt.get()
                .thenCompose(done -> {
                    if (done || isLast) {
                        return completedFuture(null);
                    }
                    long now = scheduler.nanos();
                    long pause =
                            Math.min(
                                    (now - firstNanos) / PAUSES_PER_ELAPSED_TIME, untilNanos - now);
                    return FinalRounds.sleep(
                                    cluster, Duration.ofNanos(Math.max(MIN_PAUSE_NANOS, pause)))
                            .thenCompose(later -> repeat(firstNanos, untilNanos, attempt));
                });
    }

    /// Sends each open probe once, one at a time, and removes those with a final outcome. Completes with true if none is left.
    private CompletableFuture<Boolean> sendRound(
            List<Probe> open, Predicate<CallResult> isFinal, Consumer<Probe> onAnswer) {
        CompletableFuture<Void> earlier = completedFuture(null);
        for (Probe probe : List.copyOf(open)) {
            earlier =
                    earlier.thenCompose(done -> send(probe.target))
                            .thenAccept(result -> {
                                probe.attempts++;
                                probe.error = isFinal.test(result) ? null : result.error();
                                if (probe.error == null) {
                                    open.remove(probe);
                                    onAnswer.accept(probe);
                                }
                            });
        }
        return earlier.thenApply(done -> open.isEmpty());
    }

    /// Each attempt draws new values, so that one which the application cannot handle is no lack of progress.
    private CompletableFuture<CallResult> send(Target target) {
        String key = Objects.requireNonNullElse(target.key(), workload.key(1));
        Operation operation =
                workload.ofKind(target.f(), key, Integer.toString(FIRST_VALUE + sent++));
        CompletableFuture<CallResult> outcome = new CompletableFuture<>();
        begin(operation, scheduler.nanos() + stepNanos, outcome);
        return outcome;
    }

    /// @param giveUpNanos until when it waits for a free client
    private void begin(
            Operation operation, long giveUpNanos, CompletableFuture<CallResult> outcome) {
        Optional<ClientSlot> client = clients.free(sent, operation);
        if (client.isPresent()) {
            clients.send(client.get(), operation, outcome::complete);
            var _ =
                    scheduler.after(
                            stepNanos,
                            () -> {
                                if (!outcome.isDone()) {
                                    clients.giveUp();
                                }
                            });
        } else if (scheduler.nanos() >= giveUpNanos) {
            outcome.complete(
                    new CallResult(new Completion.Unknown("no client was free"), Responses.NONE));
        } else {
            var _ = scheduler.after(POLL_NANOS, () -> begin(operation, giveUpNanos, outcome));
        }
    }
}
