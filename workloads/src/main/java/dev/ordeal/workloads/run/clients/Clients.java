package dev.ordeal.workloads.run.clients;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.checker.nodes.FailedAssertions;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.DeepResults;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.client.Padding;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Retry;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.LeaseProbe;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.LastSeen;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sends operations through the [clients of a run][ClientPool], and records their beginnings and ends. It repeats an operation only if
/// the plan says so.
public final class Clients implements AutoCloseable {
    /// The pause of a client after a failure. A node that is down refuses at once. Without the pause, its clients would take most
    /// operations of the load, and all of them would fail.
    private static final long AFTER_FAILURE_NANOS = 200_000_000L;

    /// The pause of a client in real time while the whole cluster is down. Clients that keep reconnecting take the cores from starting nodes.
    private static final long IN_OUTAGE_NANOS = 800_000_000L;

    /// The cluster counts as down after this many failures for each client, without an answer to any.
    private static final int FAILURES_OF_OUTAGE = 3;

    /// The query of a check may scan a table, after logging in.
    private static final Duration MORE_FOR_CHECKS = Duration.ofSeconds(5);

    private final Scheduler scheduler;
    private final Recorder recorder;
    private final RunSpec spec;
    private final Cluster cluster;
    public final ClientPool pool;

    /// The open operations, in the order in which they began.
    private final Map<ClientSlot, Call> open = new LinkedHashMap<>();

    private final ClientOpener opener;

    private final LastSeen seen = new LastSeen();
    public final Retries retries;

    /// Only of described operations and test commands.
    public final AnswerLog answers;

    /// It learns of results only if the workload reads every node at the end.
    public final RefusingNodes refusingNodes = new RefusingNodes();

    /// The last failure of each node, for a message about a cluster that never worked.
    private final Map<NodeId, String> failures = new TreeMap<>();

    public long ok;
    public long failed;
    public long unknown;

    /// Whether an assertion has failed inside one of the user's operations, which is a violation.
    public boolean hasFailedAssertion;

    /// The answers to operations that are not reads. Many systems answer reads before they have recovered.
    long answeredChanges;

    private long failuresSinceAnswer;
    private boolean closed;
    private @Nullable Duration longTimeout;
    private @Nullable UnreadableAnswers unreadable;
    private @Nullable LeaderSeekers seekers;
    private @Nullable KeyTag keyTag;
    private @Nullable NodeId lastWriter;
    private @Nullable Padding padding;
    private @Nullable SequencedSet<String> changedKeys;

    /// Creates the clients that a run of this plan needs.
    public static Clients of(Scenario scenario, Cluster cluster, Recorder recorder) {
        RunSpec spec = scenario.spec();
        ClientPool pool =
                new ClientPool(
                        spec,
                        cluster,
                        recorder.leaseProbe,
                        scenario.plan().episodes(),
                        spec.clients() - SpareClients.removedFrom(scenario).clients(),
                        scenario.settlesFinalReads() || scenario.exam().isPresent(),
                        scenario.rules().probes().sendsProbes());
        Clients clients = new Clients(spec, cluster, recorder, pool);
        int valueBytes = scenario.rules().settings().valueBytes();
        clients.padding = valueBytes == 0 ? null : new Padding(valueBytes);
        clients.changedKeys =
                scenario.rules().probes().sendsProbes() || scenario.exam().isPresent()
                        ? new LinkedHashSet<>()
                        : null;
        return clients;
    }

    public Clients(RunSpec spec, Cluster cluster, Recorder recorder) {
        this(
                spec,
                cluster,
                recorder,
                new ClientPool(
                        spec,
                        cluster,
                        recorder.leaseProbe,
                        List.of(),
                        0,
                        /* reachesEveryNode= */ false,
                        /* hasProbes= */ false));
    }

    private Clients(RunSpec spec, Cluster cluster, Recorder recorder, ClientPool pool) {
        this.spec = spec;
        this.scheduler = cluster.scheduler();
        this.recorder = recorder;
        this.opener = new ClientOpener(spec, scheduler, recorder::wasDisturbed);
        this.answers = new AnswerLog(spec.workload());
        this.retries = new Retries(cluster, recorder, spec.timeout());
        this.cluster = cluster;
        this.pool = pool;
    }

    /// Lets the clients of a described system notice unreadable answers, and move away from a node that refuses them.
    public void adaptToAnswers(Scenario scenario) {
        if (cluster.sessions().isEmpty()) {
            return;
        }
        boolean isBuiltIn = spec.workload().own().isEmpty();
        unreadable = isBuiltIn ? new UnreadableAnswers() : null;
        // A log-in, an episode and a test command belong to their node.
        boolean mayMove =
                isBuiltIn
                        || (cluster.tellsLeaders()
                                && spec.workload().name().equals(OwnLoad.OPERATIONS)
                                && scenario.plan().episodes().isEmpty()
                                && !cluster.sessions().orElseThrow().hasAccounts());
        seekers =
                mayMove && spec.versionComparison().isEmpty()
                        ? new LeaderSeekers(pool.regular(), pool.nodeCount())
                        : null;
    }

    /// Tells a system with sessions about this run. Call it before the cluster starts.
    public void beginSessions(RunPlan plan) {
        cluster.sessions()
                .ifPresent(sessions ->
                        sessions.beginRun(
                                pool.size(),
                                () -> builtInKeys(plan),
                                flow -> scheduler.after(0, () -> recordFlow(flow))));
    }

    /// From now on, all operations go to the keys with this tag, and the history names those.
    public void tagKeys(KeyTag tag) {
        keyTag = tag;
    }

    /// Lists the keys that a plan of a built-in workload uses.
    public List<String> builtInKeys(RunPlan plan) {
        Workload workload = spec.workload();
        if (workload.own().isPresent()) {
            return List.of();
        }
        Stream<String> planned =
                Stream.concat(
                                plan.finalReads().stream(),
                                plan.arrivals().stream().map(arrival -> arrival.operation()))
                        .flatMap(operation -> workload.keys(operation).stream());
        return Stream.concat(IntStream.rangeClosed(1, spec.keys()).mapToObj(workload::key), planned)
                .distinct()
                .toList();
    }

    private void recordFlow(Map<String, @Nullable Object> flow) {
        if (open.values().stream()
                .anyMatch(call -> Objects.equals(call.process, flow.get("process")))) {
            recorder.recordFlow(flow);
        }
    }

    public String failures() {
        List<String> all = new ArrayList<>();
        failures.forEach((node, why) -> all.add(node + ": " + why));
        return all.isEmpty() ? "no node answered" : String.join("; ", all);
    }

    private void noteChange(Call call) {
        lastWriter = call.slot.node();
        // One of the user's own operations may need no other node.
        if (spec.workload().own().isEmpty()) {
            cluster.noteWrite(call.slot.node(), call.beganNanos);
        }
        if (changedKeys != null && recorder.recordsOperations()) {
            spec.workload().keys(call.operation).forEach(changedKeys::addLast);
        }
    }

    /// Lists the keys on which the history has an acknowledged change, the most recently changed last. It is empty unless the plan
    /// has probes or an exam.
    public List<String> listChangedKeys() {
        return changedKeys == null ? List.of() : List.copyOf(changedKeys);
    }

    /// The node that has last acknowledged a change; empty if none has.
    public Optional<NodeId> lastWriter() {
        return Optional.ofNullable(lastWriter);
    }

    /// Moves a client that a node has turned away to the leader, unless the clients of this run must stay with their nodes.
    public void moveToLeader(ClientSlot client) {
        if (seekers != null) {
            seekers.moveToLeader(client);
        }
    }

    public boolean isClosed() {
        return closed;
    }

    public boolean idle() {
        return open.isEmpty() && opener.count() == 0;
    }

    /// Opens the regular clients ahead of the load, if that [is slow][ClientOpener#isSlow]. One that fails tries again for its first
    /// operation.
    public CompletableFuture<Void> openIfSlow() {
        List<CompletableFuture<Completion>> outcomes = new ArrayList<>();
        for (ClientSlot slot : opener.isSlow() ? pool.regular() : List.<ClientSlot>of()) {
            if (slot.free() && !slot.hasConnection()) {
                CompletableFuture<Completion> opened = new CompletableFuture<>();
                outcomes.add(opened);
                opener.open(
                        slot,
                        slot.begin(),
                        outcome -> {
                            slot.end(outcome);
                            opened.complete(outcome);
                        });
            }
        }
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new));
    }

    /// [Selects a client][ClientPool#free] for an operation; empty if none is free, or no more operations may be open.
    public Optional<ClientSlot> free(int preferred, Operation operation) {
        return open.size() + opener.count() >= pool.maxOpen()
                ? Optional.empty()
                : pool.free(preferred, operation);
    }

    public void begin(ClientSlot slot, Operation planned, Consumer<Completion> then) {
        begin(slot, planned, List.of(), then);
    }

    /// Sends an operation through this client.
    ///
    /// @param again the repetitions of the operation; while its outcome is unknown, the client waits for them
    /// @param then called with the completion, on the scheduler's thread
    public void begin(
            ClientSlot slot, Operation planned, List<Retry> again, Consumer<Completion> then) {
        begin(slot, planned, again, Duration.ZERO, result -> then.accept(result.completion()));
    }

    /// As [#begin], for a caller that also needs the responses.
    public void send(ClientSlot slot, Operation planned, Consumer<CallResult> then) {
        beginPatiently(slot, planned, Duration.ZERO, then);
    }

    /// Sends an operation with a longer timeout than usual.
    ///
    /// @param extra how much longer than usual the client waits for the answer
    public void beginPatiently(
            ClientSlot slot, Operation planned, Duration extra, Consumer<CallResult> then) {
        begin(slot, planned, List.of(), extra, then);
    }

    private void begin(
            ClientSlot slot,
            Operation planned,
            List<Retry> again,
            Duration extra,
            Consumer<CallResult> then) {
        if (!slot.free()) {
            throw new IllegalStateException("process " + slot.process() + " is not free");
        }
        Connection connection = slot.begin();
        if (!opener.mustOpen(connection)) {
            send(invoke(slot, connection, planned, again, then), connection, extra);
            return;
        }
        opener.open(
                slot,
                connection,
                opened -> {
                    Call call = invoke(slot, connection, planned, again, then);
                    if (opened instanceof Completion.Ok) {
                        send(call, connection, extra);
                    } else {
                        end(call, opened);
                    }
                });
    }

    /// Records the beginning of an operation.
    private Call invoke(
            ClientSlot slot,
            Connection connection,
            Operation planned,
            List<Retry> again,
            Consumer<CallResult> then) {
        Operation operation =
                spec.workload().begin(keyTag == null ? planned : keyTag.apply(planned), seen);
        Optional<OperationId> id = connection.identify(operation);
        Call call = new Call(slot, slot.process(), operation, scheduler.nanos(), id, again, then);
        open.put(slot, call);
        recorder.leaseProbe.noteBegun(slot.node(), operation, call.beganNanos);
        recorder.invoke(call.process, operation, slot.node().name(), id, pool.isOfProbes(slot));
        return call;
    }

    private void send(Call call, Connection connection, Duration extra) {
        // In real time, an answer may wait for the scheduler's thread. The history gets the time at
        // which it came.
        boolean notesTime = spec.cluster().isRealTime() && !retries.mayRepeat(call);
        Consumer<Completion> onAnswer =
                answer -> {
                    long answeredNanos = notesTime ? scheduler.nanos() : Recorder.NOW;
                    Consumer<Completion> onOutcome = outcome -> end(call, outcome, answeredNanos);
                    var _ =
                            scheduler.after(
                                    0,
                                    () ->
                                            retries.repeatAfter(
                                                    DeepResults.storable(answer), call, onOutcome));
                };
        Duration timeout = timeout(call.operation).plus(extra);
        Padding values = padding;
        if (values == null) {
            connection.call(call.operation, timeout, onAnswer);
        } else {
            connection.call(
                    values.addTo(call.operation),
                    timeout,
                    answer -> onAnswer.accept(values.removeFrom(call.operation, answer)));
        }
    }

    Optional<Call> findOpenCall(ClientSlot slot) {
        return Optional.ofNullable(open.get(slot));
    }

    /// Returns an operation as it is sent.
    Operation pad(Operation operation) {
        return padding == null ? operation : padding.addTo(operation);
    }

    private Duration timeout(Operation operation) {
        return operation.f().startsWith(DeclaredCheck.READ_PREFIX)
                ? spec.operationTimeout().plus(MORE_FOR_CHECKS)
                : Objects.requireNonNullElse(longTimeout, spec.operationTimeout());
    }

    public void waitLonger(Duration timeout) {
        longTimeout = timeout;
    }

    /// Ends [#waitLonger]. Open operations have the usual timeout left, so that one which hangs does not use up the time for healing.
    public void waitAsUsual() {
        if (longTimeout != null) {
            longTimeout = null;
            List<Call> waiting = List.copyOf(open.values());
            var _ = scheduler.after(spec.operationTimeout().toNanos(), () -> giveUp(waiting));
        }
    }

    private void end(Call call, Completion completion) {
        end(call, completion, Recorder.NOW);
    }

    /// @param answeredNanos the scheduler's time at which the client had the outcome, or [Recorder#NOW]
    private void end(Call call, Completion completion, long answeredNanos) {
        if (!open.remove(call.slot, call)) {
            return; // The operation was already ended as unknown.
        }
        switch (completion) {
            case Completion.Ok done -> {
                countAnswer(call.operation);
                if (!call.operation.reads()) {
                    noteChange(call);
                }
                if (spec.workload().own().isEmpty()) {
                    seen.note(call.operation, done);
                }
            }
            case Completion.Refused refused -> countAnswer(call.operation);
            case Completion.Failed(var why) -> {
                failed++;
                failuresSinceAnswer++;
                if (!call.slot.isOpen()) {
                    opener.noteUnopened(scheduler.nanos() - call.beganNanos);
                }
                failures.put(call.slot.node(), why);
            }
            case Completion.Unknown(var why) -> {
                unknown++;
                hasFailedAssertion |= FailedAssertions.isError(why);
                failures.put(call.slot.node(), why);
            }
        }
        CallResult result = new CallResult(completion, call.slot.responses(completion));
        if (spec.workload().own().isPresent()) {
            answers.add(call.operation, call.beganNanos, scheduler.nanos(), result);
        }
        if (spec.workload().readsEveryNode()) {
            refusingNodes.noteResult(
                    call.slot.node(),
                    call.operation.f(),
                    result,
                    scheduler.nanos(),
                    recorder.wasDisturbed());
        }
        if (completion instanceof Completion.Ok) {
            recorder.roles.noteAcknowledged(call.operation.f(), call.beganNanos, scheduler.nanos());
        }
        recorder.complete(call.process, call.operation, result, answeredNanos);
        if (unreadable != null) {
            unreadable
                    .judge(
                            call.operation,
                            call.beganNanos,
                            scheduler.nanos(),
                            result,
                            call.slot.hasUnreadableAnswer(),
                            recorder.wasDisturbed())
                    .ifPresent(this::endRun);
        }
        call.slot.end(completion);
        if (seekers != null) {
            seekers.noteResult(call.slot, call.operation, result);
        }
        if (completion instanceof Completion.Failed) {
            call.slot.pause();
            var _ = scheduler.after(pauseAfterFailureNanos(), call.slot::resume);
        }
        call.then.accept(result);
        if (completion instanceof Completion.Ok done) {
            spec.workload().then(call.operation, done).ifPresent(next -> followUp(call.slot, next));
            if (pool.probesLeases()) {
                recorder.leaseProbe.noteAcknowledged(
                        call.slot.node(), call.operation, call.beganNanos);
                recorder.leaseProbe.dueReadBack().ifPresent(this::readBack);
            }
        }
    }

    private void endRun(String mistake) {
        var _ =
                scheduler.after(
                        0,
                        () -> {
                            throw new ClusterException(mistake);
                        });
    }

    private void readBack(LeaseProbe.ReadBack due) {
        Optional<ClientSlot> client = pool.freeAt(due.node());
        Optional<Operation> read =
                spec.workload().keys(due.change()).stream()
                        .findFirst()
                        .flatMap(spec.workload()::read)
                        .filter(Operation::reads)
                        .filter(operation -> cluster.serves(due.node(), operation.f()));
        if (client.isPresent() && read.isPresent()) {
            recorder.leaseProbe.noteReadBack();
            begin(client.get(), read.get(), completion -> {});
        }
    }

    private void countAnswer(Operation operation) {
        answeredChanges += operation.reads() ? 0 : 1;
        ok++;
        failuresSinceAnswer = 0;
    }

    private long pauseAfterFailureNanos() {
        boolean isDown = failuresSinceAnswer / pool.sizeWithoutSpares() >= FAILURES_OF_OUTAGE;
        return isDown && spec.cluster().isRealTime() ? IN_OUTAGE_NANOS : AFTER_FAILURE_NANOS;
    }

    /// Begins the next operation of the same client after its delay. Until then the client is not free.
    private void followUp(ClientSlot slot, Workload.FollowUp next) {
        slot.pause();
        Runnable begin =
                () -> {
                    slot.resume();
                    if (!closed) {
                        begin(slot, next.operation(), completion -> {});
                    }
                };
        var _ = scheduler.after(next.after().toNanos(), begin);
    }

    /// Ends every open operation with an unknown outcome. One that still waits for its client to open fails.
    public void giveUp() {
        List<Call> sent = List.copyOf(open.values());
        opener.giveUp("opening the client timed out when the run moved on");
        giveUp(sent);
    }

    private void giveUp(List<Call> calls) {
        for (Call call : calls) {
            end(call, new Completion.Unknown("no answer when the run moved on"));
        }
    }

    public void giveUp(ClientSlot slot, String why) {
        Call call = open.get(slot);
        if (call == null) {
            opener.giveUp(slot, why);
        } else {
            end(call, new Completion.Unknown(why));
        }
    }

    @Override
    public void close() {
        closed = true;
        retries.close();
        giveUp();
        pool.close();
    }

    /// @param id under which the nodes record it; empty: they do not, and it cannot be repeated
    record Call(
            ClientSlot slot,
            long process,
            Operation operation,
            long beganNanos,
            Optional<OperationId> id,
            List<Retry> retries,
            Consumer<CallResult> then) {}
}
