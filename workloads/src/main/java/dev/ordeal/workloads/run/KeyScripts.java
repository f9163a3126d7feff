package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.SerialKeys;
import dev.ordeal.checker.serial.VersionCheck;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.SerialValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The requests of [VersionProbes]. A script opens a fresh key, and sends the operations in the order of the description, up to one that
/// changes something. A batch has each such script for each node that clients call, so each change is once the last thing on its key.
final class KeyScripts {
    /// After a restart, each stale connection of a pool may fail one request.
    static final int ATTEMPTS = 5;

    /// Only an answer matters here, and not how soon it comes.
    private static final long EXTRA_TIMEOUT_NANOS = 5_000_000_000L;

    /// One key, and the requests that have not succeeded on it yet.
    ///
    /// @param lane the number of its client, from 0
    record Script(String key, int lane, Deque<Operation> left) {}

    private final DescribedWorkload workload;
    private final OwnLoad own;
    private final SerialCheck comparison;
    private final Clients clients;
    private final EpisodeRequests requests;
    private final LoadTime time;
    private final int lanes;
    private final List<String> kinds = new ArrayList<>();
    private final boolean hasSecondKeys;
    private int keys;

    KeyScripts(RunSpec spec, Cluster cluster, Clients clients, LoadTime time) {
        this.workload = (DescribedWorkload) spec.workload();
        this.own = workload.own().orElseThrow();
        this.comparison = spec.versionComparison().orElseThrow();
        this.clients = clients;
        this.time = time;
        requests = new EpisodeRequests(workload, cluster, clients, time);
        lanes = cluster.clientNodes().size();
        comparison.requests().stream()
                .map(SerialCheck.Request::operation)
                .distinct()
                .filter(name -> !comparison.reads().contains(name))
                .forEach(kinds::add);
        hasSecondKeys =
                own.load().stream()
                        .flatMap(kind -> kind.values().values().stream())
                        .anyMatch(OwnLoad.Drawn.OtherKey.class::isInstance);
    }

    /// Empty if no operation is left.
    List<Script> newBatch() {
        List<Script> batch = new ArrayList<>();
        for (int length = 1; length <= kinds.size(); length++) {
            for (int lane = 0;
                    lane < lanes && (length == kinds.size() || changes(kinds.get(length - 1)));
                    lane++) {
                batch.add(newScript(lane, length));
            }
        }
        return batch;
    }

    private boolean changes(String kind) {
        return comparison.requests().stream()
                .anyMatch(request -> request.operation().equals(kind) && !request.reads());
    }

    private Script newScript(int lane, int length) {
        Script script = new Script(SerialKeys.key(keys++), lane, new ArrayDeque<>());
        keysOf(script).forEach(key -> script.left.addAll(workload.openings(key)));
        for (int role = 1; role <= length; role++) {
            Operation drawn =
                    workload.ofKind(kinds.get(role - 1), script.key, Integer.toString(role));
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

    /// Leaves the operations out of later scripts at which these have stopped. Returns whether there were any.
    boolean dropFailedKinds(List<Script> batch) {
        if (!batch.stream().allMatch(this::isOpened)) {
            kinds.clear();
        }
        return kinds.removeAll(
                batch.stream()
                        .flatMap(script -> script.left.stream().limit(1))
                        .map(Operation::f)
                        .toList());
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
        Operation next = script.left.getFirst();
        return send(script.lane, next)
                .thenApply(CallResult::completion)
                .thenAccept(result -> {
                    if (result instanceof Completion.Ok
                            || (result instanceof Completion.Refused && isOpening(next))) {
                        script.left.removeFirst();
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
                        new Episode.Request(clients.firstSpareClient() + lane, operation),
                        EXTRA_TIMEOUT_NANOS)
                .thenApply(result -> {
                    clients.answers.forget(operation.requiredKey());
                    return result;
                });
    }
}
