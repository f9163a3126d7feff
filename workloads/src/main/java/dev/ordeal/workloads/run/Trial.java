package dev.ordeal.workloads.run;

import dev.ordeal.checker.declared.DeclaredCheck;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Starts a cluster and sends each kind of operation once, without faults, and then the reads of the checks. It judges nothing.
public final class Trial {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration START_RETRY = Duration.ofSeconds(1);

    /// What a trial has shown.
    ///
    /// @param failure why it ended early; empty if it did not
    public record Report(List<Transcript.Entry> entries, List<String> secrets, String failure) {}

    private final Scenario plan;
    private final Workload workload;
    private final Cluster cluster;
    private final EventLoop loop;
    private final DraftHistory draft;
    private final Clients clients;

    public Trial(Scenario plan, Cluster cluster, EventLoop loop) {
        this.plan = plan;
        this.workload = plan.spec().workload();
        this.cluster = cluster;
        this.loop = loop;
        Recorder recorder = new Recorder(new HistoryInMemory(), loop, loop.nanos());
        this.draft = recorder.beginDraft();
        this.clients = new Clients(plan.spec(), cluster, recorder);
    }

    public Report run() {
        Transcript transcript = new Transcript();
        String failure = "";
        try (clients) {
            cluster.sessions().orElseThrow().transcribeTo(transcript);
            clients.beginSessions(plan.plan());
            loop.runUntil(cluster.start());
            sendAll();
        } catch (ClusterException e) {
            failure = String.valueOf(e.getMessage());
        }
        return new Report(transcript.entries(), transcript.secrets(), failure);
    }

    private void sendAll() {
        List<Operation> operations = new ArrayList<>();
        for (int key = 1; key <= plan.spec().keys(); key++) {
            operations.addAll(workload.openings(workload.key(key)));
        }
        operations.addAll(oneOfEachKind());
        sendWhenStarted(operations.removeFirst());
        operations.forEach(this::send);
        workload.own().ifPresent(own -> sleep(own.settle()));
        workload.finalReads(workload.key(1)).forEach(this::send);
        History sent = draft.history();
        for (DeclaredCheck check : plan.spec().finalChecks().declared()) {
            check.reads(sent)
                    .forEach(read ->
                            send(
                                    new Operation(
                                            read.f(),
                                            read.key(),
                                            read.values().isEmpty() ? null : read.values())));
        }
    }

    /// A built-in workload first reads a key that is absent, and compares only after it has written.
    private List<Operation> oneOfEachKind() {
        String key = workload.key(1);
        if (workload instanceof DescribedWorkload described) {
            return described.oneOfEachKind(key);
        }
        Map<String, Operation> byKind = new LinkedHashMap<>();
        workload.read(key).ifPresent(read -> byKind.put(read.f(), read));
        Stream.concat(
                        plan.plan().demands().stream().limit(2),
                        plan.plan().arrivals().stream().map(arrival -> arrival.operation()))
                .forEach(operation -> byKind.putIfAbsent(operation.f(), operation));
        return List.copyOf(byKind.values());
    }

    /// A proxy accepts connections before the application behind it does.
    private void sendWhenStarted(Operation first) {
        long deadline = loop.nanos() + plan.rules().startTimeout().toNanos();
        while (Transcript.mayBeStarting(send(first)) && loop.nanos() < deadline) {
            sleep(START_RETRY);
        }
    }

    private Completion send(Operation operation) {
        CompletableFuture<Completion> outcome = new CompletableFuture<>();
        ClientSlot client =
                clients.free(0, operation)
                        .orElseThrow(() -> new ClusterException("no node serves " + operation.f()));
        clients.begin(client, operation, outcome::complete);
        loop.runUntil(outcome);
        // A client pauses after a failure, and releases a lock that it got.
        while (!client.free()) {
            sleep(POLL);
        }
        return outcome.join();
    }

    private void sleep(Duration time) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        var unused = loop.after(time.toNanos(), () -> over.complete(null));
        loop.runUntil(over);
    }
}
