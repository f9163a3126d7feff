package dev.ordeal.workloads.run.upgrades;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Futures;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.episodes.EpisodeRequests;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.SerialValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The requests of [VersionProbes]. A script opens a fresh key, and sends the operations of one of the [RequestPaths]. A batch has a script
/// for each path and each node that clients call.
final class KeyScripts {
    /// After a restart, each stale connection of a pool may fail one request.
    static final int ATTEMPTS = 5;

    /// Only an answer matters here, and not how soon it comes.
    private static final long EXTRA_TIMEOUT_NANOS = 5_000_000_000L;

    /// One key, and the requests that have not succeeded on it yet.
    ///
    /// @param lane the number of its client, from 0
    /// @param done the names of those that have
    record Script(String key, int lane, List<String> done, Deque<Operation> left) {
        List<String> upToNext() {
            return Stream.concat(done.stream(), Stream.of(left.getFirst().f())).toList();
        }
    }

    private final DescribedWorkload workload;
    private final OwnLoad own;
    private final SerialCheck comparison;
    private final Clients clients;
    private final EpisodeRequests requests;
    private final LoadTime time;
    private final int lanes;
    private final RequestPaths paths;
    private final List<List<String>> refusedPaths;
    private final boolean hasSecondKeys;
    private int keys;

    KeyScripts(Scenario plan, Cluster cluster, Clients clients, LoadTime time) {
        RunSpec spec = plan.spec();
        this.workload = (DescribedWorkload) spec.workload();
        this.own = workload.own().orElseThrow();
        this.comparison = spec.versionComparison().orElseThrow();
        this.clients = clients;
        this.time = time;
        requests = new EpisodeRequests(workload, cluster, clients, time);
        lanes = cluster.clientNodes().size();
        paths = new RequestPaths(comparison);
        refusedPaths = Objects.requireNonNull(spec.upgradeFrom()).refusedPaths();
        hasSecondKeys =
                own.load().stream()
                        .flatMap(kind -> kind.values().values().stream())
                        .anyMatch(OwnLoad.Drawn.OtherKey.class::isInstance);
    }

    /// Empty if no operation is left.
    List<Script> newBatch() {
        List<Script> batch = new ArrayList<>();
        for (List<String> path : paths.listPaths()) {
            for (int lane = 0; lane < lanes; lane++) {
                batch.add(newScript(lane, path));
            }
        }
        return batch;
    }

    private Script newScript(int lane, List<String> path) {
        Script script =
                new Script(SerialKeys.key(keys++), lane, new ArrayList<>(), new ArrayDeque<>());
        keysOf(script).forEach(key -> script.left.addAll(workload.openings(key)));
        for (int role = 1; role <= path.size(); role++) {
            Operation drawn =
                    workload.ofKind(path.get(role - 1), script.key, Integer.toString(role));
            script.left.add(
                    SerialValues.of(
                            FreshKeys.withValue(drawn, SerialKeys.value(script.key, role)),
                            own.load(),
                            role));
        }
        return script;
    }

    private List<String> keysOf(Script script) {
        return hasSecondKeys
                ? List.of(script.key, SerialKeys.secondKey(script.key))
                : List.of(script.key);
    }

    /// Leaves the requests out of later scripts at which these have stopped. Returns whether there were any.
    boolean dropFailedRequests(List<Script> batch) {
        if (!batch.stream().allMatch(this::isOpened)) {
            paths.dropAll();
            return false;
        }
        boolean hasDropped = false;
        for (Script script : batch) {
            if (!script.left.isEmpty()) {
                hasDropped |= paths.drop(script.upToNext());
            }
        }
        return hasDropped;
    }

    boolean isOpened(Script script) {
        return script.left.stream().noneMatch(this::isOpening);
    }

    private boolean isOpening(Operation operation) {
        return comparison.starts().contains(operation.f());
    }

    /// Sends the next request of each script, waits for their jobs, and so on. A script stops at its first failure.
    ///
    /// @param kept how many requests of each are not sent yet
    CompletableFuture<Void> advance(List<Script> scripts, int kept) {
        List<Script> due = scripts.stream().filter(script -> script.left.size() > kept).toList();
        List<Script> succeeded = new ArrayList<>();
        return Futures.inTurn(due, script -> sendNext(script, succeeded::add))
                .thenCompose(sent ->
                        succeeded.stream().allMatch(script -> script.left.isEmpty())
                                ? completedFuture(null)
                                : awaitJobs().thenCompose(later -> advance(succeeded, kept)));
    }

    private CompletableFuture<Void> sendNext(Script script, Consumer<Script> onSuccess) {
        if (refusedPaths.contains(script.upToNext())) {
            return completedFuture(null);
        }
        Operation next = script.left.getFirst();
        return send(script.lane, next)
                .thenApply(CallResult::completion)
                .thenAccept(result -> {
                    if (result instanceof Completion.Ok
                            || (result instanceof Completion.Refused && isOpening(next))) {
                        script.done.add(script.left.removeFirst().f());
                        onSuccess.accept(script);
                    }
                });
    }

    CompletableFuture<Void> awaitJobs() {
        return time.waitFor(own.settle().toNanos());
    }

    List<Operation> finalReads(Script script) {
        return keysOf(script).stream().flatMap(key -> workload.finalReads(key).stream()).toList();
    }

    /// Through the client that has written, and through that of the next node.
    CompletableFuture<Void> readAtTwoNodes(List<Script> scripts) {
        return forEachRead(
                scripts,
                (lane, read) ->
                        Futures.times(
                                Math.min(2, lanes), next -> send((lane + next) % lanes, read)));
    }

    CompletableFuture<Void> readUntilAnswered(List<Script> scripts) {
        return forEachRead(
                scripts, (lane, read) -> repeat(lane, read, CallResult::isUnserved, ATTEMPTS));
    }

    private CompletableFuture<Void> repeat(
            int lane, Operation read, Predicate<CallResult> hasFailed, int attempts) {
        return send(lane, read)
                .thenCompose(result ->
                        hasFailed.test(result) && attempts > 1
                                ? repeat(lane, read, hasFailed, attempts - 1)
                                : completedFuture(null));
    }

    /// Only for the scripts that are complete. An operation with `at: end` that may change something is left to the user's checks.
    private CompletableFuture<Void> forEachRead(
            List<Script> scripts, BiFunction<Integer, Operation, CompletableFuture<?>> send) {
        FinalChecks checks = own.checks();
        boolean mayRead =
                checks.lastOnlyRead()
                        || checks.serial() != null
                        || (!checks.hasPrograms() && checks.declared().isEmpty());
        return Futures.inTurn(
                scripts.stream().filter(script -> mayRead && script.left.isEmpty()).toList(),
                script ->
                        Futures.inTurn(finalReads(script), read -> send.apply(script.lane, read)));
    }

    /// Counts the calls to stubs, and the rows of the database.
    CompletableFuture<Void> count() {
        List<String> reads =
                new ArrayList<>(comparison.stubs().stream().map(SerialCheck::readOfStub).toList());
        if (comparison.rows() != null) {
            reads.add(VersionCheck.COUNT_ROWS);
        }
        return Futures.inTurn(
                reads,
                read ->
                        repeat(
                                0,
                                new Operation(read, SerialKeys.COMMON_KEY, null),
                                result -> result.error() != null,
                                ATTEMPTS));
    }

    /// The check of progress does not ask again for what fails here, since it may never have worked.
    private CompletableFuture<CallResult> send(int lane, Operation operation) {
        return requests.send(
                        new Episode.Request(clients.pool.firstSpareClient() + lane, operation),
                        EXTRA_TIMEOUT_NANOS)
                .thenApply(result -> {
                    clients.answers.forget(operation.requiredKey());
                    return result;
                });
    }
}
