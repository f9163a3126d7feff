package dev.ordeal.workloads.run.episodes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.plan.Episode.Recovery;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Futures;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.strikes.ArmedTriggers;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Sends the requests of episodes, and repeats those that must succeed. A future with a text completes with the problem, if there is one.
public final class EpisodeRequests {
    private static final long POLL_NANOS = 50_000_000L;
    private static final long MIN_PAUSE_NANOS = 250_000_000L;

    /// A pause is this part of the time since the first attempt.
    private static final long PAUSES_PER_ELAPSED_TIME = 2;

    /// Above the values that [FreshKeys] gives to requests.
    private static final int FIRST_VALUE = 500_001;

    private final Workload workload;
    private final Cluster cluster;
    private final Clients clients;
    private final LoadTime load;
    private final ArmedTriggers triggers;
    private int repeatedProbes;

    /// The number of requests so far.
    int sent;

    public EpisodeRequests(Workload workload, Cluster cluster, Clients clients, LoadTime load) {
        this.workload = workload;
        this.cluster = cluster;
        this.clients = clients;
        this.load = load;
        triggers = new ArmedTriggers(cluster, load.over());
    }

    CompletableFuture<Void> sendInTurn(List<Request> requests) {
        return Futures.inTurn(requests, request -> send(request, 0));
    }

    /// Sends a request after its delay, as soon as its client is free.
    ///
    /// @param extraNanos how much longer than usual the client waits for the answer
    public CompletableFuture<CallResult> send(Request request, long extraNanos) {
        return load.waitFor(request.delayNanos())
                .thenCompose(due -> sendWhenFree(request, extraNanos));
    }

    private CompletableFuture<CallResult> sendWhenFree(Request request, long extraNanos) {
        ClientSlot client =
                clients.pool.ofEpisode(request.client(), request.operation()).orElse(null);
        if (load.isOver() || client == null) {
            return completedFuture(
                    new CallResult(new Completion.Failed("it was not sent"), Responses.NONE));
        }
        if (!client.free()) {
            return load.waitFor(POLL_NANOS).thenCompose(later -> sendWhenFree(request, extraNanos));
        }
        sent++;
        CompletableFuture<CallResult> outcome = new CompletableFuture<>();
        clients.beginPatiently(
                client, request.operation(), Duration.ofNanos(extraNanos), outcome::complete);
        return outcome;
    }

    /// Repeats each operation that opens a key until it is answered.
    CompletableFuture<Optional<String>> open(String key, long limitNanos) {
        CompletableFuture<Optional<String>> earlier = completedFuture(Optional.empty());
        for (Operation opening : workload.openings(key)) {
            earlier =
                    earlier.thenCompose(problem ->
                            problem.isPresent()
                                    ? completedFuture(problem)
                                    : repeat(limitNanos, () -> open(opening)));
        }
        return earlier;
    }

    private CompletableFuture<Optional<String>> open(Operation opening) {
        return send(new Request(0, opening), 0)
                .thenApply(result ->
                        result.isAnswerIn(workload)
                                ? Optional.empty()
                                : unanswered(opening, result));
    }

    /// Repeats the probe until it is answered, and the services in the background have done their part.
    CompletableFuture<Optional<String>> prove(Recovery recovery, long limitNanos) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        Map<Trigger, CompletableFuture<?>> events = new LinkedHashMap<>();
        if (cluster.isExact()) {
            recovery.events()
                    .forEach(event ->
                            events.put(event, triggers.awaitReached(event, load.nanos(), over)));
        }
        return repeat(limitNanos, () -> probe(recovery, events))
                .whenComplete((problem, failure) -> over.complete(null));
    }

    private CompletableFuture<Optional<String>> probe(
            Recovery recovery, Map<Trigger, CompletableFuture<?>> events) {
        Operation operation =
                FreshKeys.withValue(
                        recovery.probe().operation(),
                        Integer.toString(FIRST_VALUE + repeatedProbes++));
        return send(recovery.probe().with(operation), 0)
                .thenCompose(result -> {
                    if (result.completion() instanceof Completion.Ok) {
                        return awaitEvents(operation, events, recovery.waitNanos());
                    }
                    // A refused request starts no work in the background.
                    boolean isServed = result.isAnswerIn(workload) || !result.isUnserved();
                    return completedFuture(
                            isServed ? Optional.empty() : unanswered(operation, result));
                });
    }

    private CompletableFuture<Optional<String>> awaitEvents(
            Operation probe, Map<Trigger, CompletableFuture<?>> events, long waitNanos) {
        CompletableFuture<Void> all =
                CompletableFuture.allOf(events.values().toArray(CompletableFuture[]::new));
        return CompletableFuture.anyOf(all, load.waitFor(waitNanos))
                .thenApply(either ->
                        events.entrySet().stream()
                                .filter(event -> !event.getValue().isDone())
                                .map(Map.Entry::getKey)
                                .findFirst()
                                .map(missing ->
                                        "\"%s\" is answered, but %s no longer gets to \"%s\""
                                                .formatted(
                                                        probe.f(),
                                                        missing.node() == null
                                                                ? "the system"
                                                                : missing.node(),
                                                        missing.event())));
    }

    private static Optional<String> unanswered(Operation operation, CallResult result) {
        return Optional.of(
                "\"%s\" of %s gets no answer: %s"
                        .formatted(operation.f(), operation.key(), result.error()));
    }

    private CompletableFuture<Optional<String>> repeat(
            long limitNanos, Supplier<CompletableFuture<Optional<String>>> attempt) {
        return repeat(load.nanos(), limitNanos, attempt);
    }

    private CompletableFuture<Optional<String>> repeat(
            long firstNanos,
            long limitNanos,
            Supplier<CompletableFuture<Optional<String>>> attempt) {
        return attempt.get()
                .thenCompose(problem -> {
                    long elapsed = load.nanos() - firstNanos;
                    if (problem.isEmpty() || elapsed >= limitNanos || load.isOver()) {
                        return completedFuture(problem);
                    }
                    return load.waitFor(
                                    Math.max(MIN_PAUSE_NANOS, elapsed / PAUSES_PER_ELAPSED_TIME))
                            // A service may crash only when it notices the fault.
                            .thenCompose(later ->
                                    load.isOver() ? completedFuture(null) : cluster.restart())
                            .thenCompose(restarted -> repeat(firstNanos, limitNanos, attempt));
                });
    }
}
