package dev.ordeal.workloads.run.upgrades;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionBatch;
import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Futures;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.upgrades.KeyScripts.Script;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Compares two versions of an application. It sends equal batches of [KeyScripts] before, during and after a [Rollout], and records a
/// [VersionBatch] for each. Most have fresh keys. In each state of the rollout, one more batch gets its last requests on objects
/// that were created before the deployment.
public final class VersionProbes implements Rollout.Probes {
    /// Long enough for a job that runs every minute.
    private static final Duration SETTLE_IN_SIMULATION = Duration.ofSeconds(70);

    private static final Duration SETTLE_IN_REAL_TIME = Duration.ofSeconds(3);

    /// A worker counts as ready as soon as it has been started.
    private static final long BOOT_NANOS = 3_000_000_000L;

    /// The pause grows by this much with each batch that fails in a mixed state.
    private static final long BACKOFF_NANOS = 250_000_000L;

    /// The pause before a failed request on an old object is repeated. It doubles each time, so the attempts take a minute.
    private static final long FIRST_RETRY_NANOS = 4_000_000_000L;

    private final Cluster cluster;
    private final Recorder recorder;
    private final Supplier<History> history;
    private final SerialCheck comparison;
    private final LoadTime time;
    private final KeyScripts scripts;
    private final boolean counts;
    private final Duration settle;
    private final Patience patience;

    private final List<Script> all = new ArrayList<>();

    /// So many of these come first. Later scripts are completed after the upgrade if they have failed.
    private int warmUpScripts;

    /// Batches that lack only their last requests.
    private final Deque<List<Script>> prepared = new ArrayDeque<>();

    /// Batches that were prepared before the deployment, one for each state that is still to come.
    private final Deque<List<Script>> oldObjects = new ArrayDeque<>();

    /// The last batch of the previous state, which the next one must be able to read.
    private List<Script> previous = List.of();

    public VersionProbes(Scenario plan, Cluster cluster, Clients clients, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        RunSpec spec = plan.spec();
        history = recorder.keepEvents();
        comparison = spec.versionComparison().orElseThrow();
        time = new LoadTime(cluster.scheduler(), new CompletableFuture<>());
        scripts = new KeyScripts(plan, cluster, clients, time);
        counts = plan.onlyComparesVersions();
        Duration usual = spec.cluster().isVirtual() ? SETTLE_IN_SIMULATION : SETTLE_IN_REAL_TIME;
        settle = comparison.waits() ? usual : spec.workload().own().orElseThrow().settle();
        patience = Patience.ofVersionCheck(plan);
    }

    /// Sends and records nothing more.
    public void cancel() {
        time.over().complete(null);
    }

    /// Call it before the load.
    public CompletableFuture<Void> probeOldVersion() {
        return warmUp().thenRun(() -> warmUpScripts = all.size())
                .thenCompose(warm -> sendReferences(Stage.OLD))
                .thenCompose(sent -> readAll(Stage.OLD_READS));
    }

    /// The first requests often create more than later ones, such as their user.
    private CompletableFuture<Void> warmUp() {
        return send(Stage.WARM_UP, "")
                .thenCompose(batch ->
                        scripts.dropFailedRequests(batch) ? warmUp() : completedFuture(null));
    }

    /// Sends batches in the order that they have around a stop. A field that depends on that order, such as the total of a user's cart,
    /// then differs between the references, and is not compared.
    private CompletableFuture<Void> sendInterleaved(Stage stage, int count) {
        List<List<Script>> batches = Stream.generate(this::newBatch).limit(count).toList();
        return Futures.inTurn(
                batches,
                batch ->
                        recordBatch(
                                stage,
                                "",
                                batch,
                                () ->
                                        prepare(batches)
                                                .thenCompose(
                                                        ready -> completeAndRead(batch, batch))));
    }

    private CompletableFuture<Void> prepare(Collection<List<Script>> batches) {
        return scripts.advance(batches.stream().flatMap(List::stream).toList(), 1);
    }

    private CompletableFuture<Void> completeAndRead(List<Script> batch, List<Script> read) {
        return scripts.advance(batch, 0)
                .thenCompose(sent -> scripts.awaitJobs())
                .thenCompose(later -> scripts.readAtTwoNodes(read));
    }

    private CompletableFuture<Void> sendReferences(Stage stage) {
        return (counts
                        ? sleep(settle)
                                .thenCompose(later ->
                                        recordBatch(Stage.COUNTS, "", List.of(), scripts::count))
                        : CompletableFuture.<Void>completedFuture(null))
                .thenCompose(counted -> sendInterleaved(stage, VersionCheck.REFERENCES - 1))
                .thenCompose(sent -> send(stage, ""))
                .thenAccept(batch -> previous = batch)
                .thenCompose(sent -> sleep(settle));
    }

    @Override
    public CompletableFuture<Void> beforeDeployment(int states) {
        Stream.generate(this::newBatch).limit(states).forEach(oldObjects::add);
        return prepare(oldObjects);
    }

    @Override
    public CompletableFuture<Void> beforeStops(int stops) {
        Stream.generate(this::newBatch).limit(1L + stops).forEach(prepared::add);
        return prepare(prepared).thenCompose(ready -> whileStopped("just before a stop"));
    }

    /// If the stopped service is a worker, one version queues these jobs, and the other one gets them.
    @Override
    public CompletableFuture<Void> whileStopped(String state) {
        List<Script> batch = prepared.remove();
        return recordBatch(Stage.STOP, state, batch, () -> scripts.advance(batch, 0));
    }

    @Override
    public CompletableFuture<Void> inMixedState(String state) {
        return time.waitFor(BOOT_NANOS)
                .thenCompose(booted -> sendUntilConclusive(state, 0))
                .thenCompose(clear -> useOldObjects(state));
    }

    /// Call it when fresh keys have shown that the downtime is over.
    private CompletableFuture<Void> useOldObjects(String state) {
        return oldObjects.isEmpty()
                ? completedFuture(null)
                : repeatUntilServed(oldObjects.remove(), state, 0);
    }

    private CompletableFuture<Void> repeatUntilServed(
            List<Script> batch, String state, int failures) {
        return recordBatch(Stage.OLD_OBJECTS, state, batch, () -> completeAndRead(batch, batch))
                .thenCompose(sent ->
                        failures + 1 < KeyScripts.ATTEMPTS
                                        && !time.isOver()
                                        && VersionCheck.lastBatchFails(history.get())
                                ? sleep(Duration.ofNanos(FIRST_RETRY_NANOS << failures))
                                        .thenCompose(later ->
                                                repeatUntilServed(batch, state, failures + 1))
                                : completedFuture(null));
    }

    private CompletableFuture<Void> sendUntilConclusive(String state, int sent) {
        return send(Stage.MIXED, state)
                .thenCompose(batch -> {
                    if (!time.isOver() && VersionCheck.needsAnotherBatch(history.get())) {
                        return time.waitFor(sent * BACKOFF_NANOS)
                                .thenCompose(later -> sendUntilConclusive(state, sent + 1));
                    }
                    previous = batch;
                    return completedFuture(null);
                });
    }

    /// Call it after the load. Completes with the final reads that the user's checks need for its keys.
    public CompletableFuture<List<Operation>> probeNewVersion() {
        if (VersionChange.isUnfinished(history.get())) {
            cancel();
        }
        return time.waitFor(BOOT_NANOS)
                .thenCompose(booted -> send(Stage.NEW_WARM_UP, "just after the upgrade"))
                .thenCompose(warm -> completeFailedScripts(0))
                .thenCompose(completed -> useOldObjects("after the whole upgrade"))
                .thenCompose(used -> sendReferences(Stage.NEW))
                .thenCompose(sent -> awaitLateWork(settle))
                .thenApply(compared ->
                        all.stream()
                                .filter(scripts::isOpened)
                                .flatMap(script -> scripts.finalReads(script).stream())
                                .toList());
    }

    private CompletableFuture<Void> completeFailedScripts(int attempts) {
        List<Script> failed =
                all.stream()
                        .skip(warmUpScripts)
                        .filter(script ->
                                !script.left().isEmpty()
                                        && oldObjects.stream()
                                                .noneMatch(batch -> batch.contains(script)))
                        .toList();
        return failed.isEmpty() || attempts == KeyScripts.ATTEMPTS
                ? completedFuture(null)
                : time.waitFor(attempts * BOOT_NANOS)
                        .thenCompose(later -> scripts.advance(failed, 0))
                        .thenCompose(sent -> completeFailedScripts(attempts + 1));
    }

    private CompletableFuture<Void> awaitLateWork(Duration waited) {
        return readAll(Stage.NEW_READS)
                .thenCompose(read ->
                        patience.readAfter(waited)
                                .filter(next ->
                                        !time.isOver() && VersionCheck.missesData(history.get()))
                                .map(next ->
                                        sleep(next.minus(waited))
                                                .thenCompose(later -> awaitLateWork(next)))
                                .orElseGet(() ->
                                        recordBatch(
                                                Stage.END,
                                                "",
                                                List.of(),
                                                () -> completedFuture(null))));
    }

    private CompletableFuture<Void> readAll(Stage stage) {
        return recordBatch(
                stage,
                "",
                List.of(),
                () ->
                        scripts.readUntilAnswered(all)
                                .thenCompose(
                                        read -> counts ? scripts.count() : completedFuture(null)));
    }

    private CompletableFuture<List<Script>> send(Stage stage, String state) {
        List<Script> batch = newBatch();
        List<Script> read =
                stage == Stage.MIXED
                        ? Stream.concat(batch.stream(), previous.stream()).toList()
                        : batch;
        return recordBatch(stage, state, batch, () -> completeAndRead(batch, read))
                .thenApply(done -> batch);
    }

    private List<Script> newBatch() {
        List<Script> batch = time.isOver() ? List.of() : scripts.newBatch();
        all.addAll(batch);
        return batch;
    }

    private CompletableFuture<Void> recordBatch(
            Stage stage,
            String state,
            List<Script> batch,
            Supplier<CompletableFuture<Void>> requests) {
        long fromNanos = recorder.now();
        List<String> keys = batch.stream().map(Script::key).toList();
        return requests.get()
                .thenRun(() -> {
                    if (!time.isOver()) {
                        recorder.add(now ->
                                new VersionBatch(
                                                stage,
                                                state,
                                                keys,
                                                comparison.reads(),
                                                comparison.ignored(),
                                                fromNanos,
                                                now)
                                        .event());
                    }
                });
    }

    private CompletableFuture<Void> sleep(Duration duration) {
        cluster.sleepWhenIdle();
        return time.waitFor(duration.toNanos());
    }
}
