package dev.ordeal.workloads.run;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.applicationchecks.declared.NoRows;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.DraftHistory;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.recovery.CheckReads;
import dev.ordeal.workloads.run.recovery.ReadSchedule;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Starts a cluster and sends each kind of operation once, without faults, and then evaluates the declared checks.
public final class Trial {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration START_RETRY = Duration.ofSeconds(1);

    /// Somebody is watching, so a trial waits less for late work than a run.
    private static final Duration WAIT_IN_REAL_TIME = Duration.ofSeconds(15);

    private static final Duration WAIT_IN_VIRTUAL_TIME = Duration.ofMinutes(2);

    /// A server may log an error after it has sent the response.
    private static final Duration LOGGING = Duration.ofMillis(200);

    /// How long all nodes of a replicated system may turn requests away, because they are still electing a leader.
    private static final Duration FIRST_ELECTION = Duration.ofSeconds(10);

    /// What a trial has shown.
    ///
    /// @param failure why it ended early; empty if it did not
    public record Report(List<Transcript.Entry> entries, List<TriedCheck> checks, String failure) {}

    private final Scenario plan;
    private final Workload workload;
    private final Cluster cluster;
    private final EventLoop loop;
    private final DraftHistory draft;
    private final Clients clients;
    private final Recorder recorder;
    private final Transcript transcript = new Transcript();
    private final List<TriedCheck> checks = new ArrayList<>();

    /// The client whose node has answered last.
    private int preferredClient;

    private long electedByNanos;

    public Trial(Scenario plan, Cluster cluster, EventLoop loop) {
        this.plan = plan;
        this.workload = plan.spec().workload();
        this.cluster = cluster;
        this.loop = loop;
        this.recorder = new Recorder(new HistoryInMemory(), loop, loop.nanos());
        this.draft = recorder.beginDraft();
        this.clients = new Clients(plan.spec(), cluster, recorder);
    }

    /// Runs the trial, and writes its history for the check programs.
    public Report run(Path history) {
        String failure = "";
        try (clients) {
            cluster.sessions().orElseThrow().transcribeTo(transcript);
            clients.beginSessions(plan.plan());
            loop.runUntil(cluster.start());
            electedByNanos = loop.nanos() + FIRST_ELECTION.toNanos();
            sendAll();
            if (cluster.tellsLeaders() && !awaitLeader()) {
                checks.add(describeMissingLeader());
            }
        } catch (ClusterException e) {
            failure = String.valueOf(e.getMessage());
        }
        try (HistoryWriter writer = new HistoryWriter(history)) {
            draft.writeTo(writer);
        }
        return new Report(transcript.entries(), List.copyOf(checks), failure);
    }

    private void sendAll() {
        List<Operation> operations = new ArrayList<>();
        for (int key = 1; key <= plan.spec().keys(); key++) {
            operations.addAll(workload.openings(workload.key(key)));
        }
        operations.addAll(oneOfEachKind());
        sendWhenStarted(operations.removeFirst());
        operations.forEach(this::send);
        List<DeclaredCheck> declared = plan.spec().finalChecks().declared();
        List<DeclaredCheck> neverSawWork = declared.stream().filter(this::seesNoWorkNow).toList();
        recorder.add(now -> new NemesisEvent.PhaseEntered(now, RunPhase.HEAL));
        Duration settle = workload.own().map(OwnLoad::settle).orElse(Duration.ZERO);
        sleep(settle);
        recorder.add(now -> new NemesisEvent.PhaseEntered(now, RunPhase.FINAL));
        workload.finalReads(workload.key(1)).forEach(this::send);
        List<Finding> findings = judge(declared, settle);
        for (int i = 0; i < declared.size(); i++) {
            Finding finding = findings.get(i);
            List<String> details = new ArrayList<>(declared.get(i).comparisons(draft.history()));
            finding.bounds().forEach(bound -> details.add(bound.sentence()));
            if (neverSawWork.contains(declared.get(i))
                    && finding.verdict() instanceof Verdict.Valid) {
                details.add(
                        "note: the query had no row right after the operations either, so make sure that it can find unfinished work");
            }
            checks.add(TriedCheck.ofDeclared(finding, details));
        }
    }

    /// Returns whether a node claims to lead within the time of an election. It asks repeatedly, because a query can time out.
    /// The time counts from now, because the requests may have lasted until `electedByNanos`.
    private boolean awaitLeader() {
        long deadline = loop.nanos() + FIRST_ELECTION.toNanos();
        while (loop.runUntil(cluster.leaders()).isEmpty()) {
            if (loop.nanos() >= deadline) {
                return false;
            }
            sleep(START_RETRY);
        }
        return true;
    }

    /// A missing log line does not fail the trial, because a program may buffer its log.
    private TriedCheck describeMissingLeader() {
        return new TriedCheck(
                "leader",
                plan.spec().findsLeaderInLogs()
                        ? TriedCheck.Result.UNTESTED
                        : TriedCheck.Result.UNDECIDED,
                "no node leads, so no fault could aim at the leader",
                List.of(loop.runUntil(cluster.explainNoLeader())));
    }

    /// Whether a `no_rows` check that waits for work finds none while it is most likely under way. The read leaves no trace.
    private boolean seesNoWorkNow(DeclaredCheck check) {
        if (!(check.promise() instanceof NoRows) || !check.waits()) {
            return false;
        }
        int entries = transcript.entries().size();
        draft.hold();
        check.reads(draft.history()).forEach(this::send);
        Verdict verdict = check.judge(draft.history(), Duration.ZERO).verdict();
        draft.drop(DraftHistory.Part.CHECK_READ);
        transcript.keepFirst(entries);
        return verdict instanceof Verdict.Valid;
    }

    /// Reads until no work is missing, or the time is over. The transcript keeps the last round.
    private List<Finding> judge(List<DeclaredCheck> declared, Duration waited) {
        int entries = transcript.entries().size();
        ReadSchedule schedule =
                new ReadSchedule(
                        plan,
                        waited,
                        plan.spec().cluster().isVirtual()
                                ? WAIT_IN_VIRTUAL_TIME
                                : WAIT_IN_REAL_TIME);
        Supplier<List<Finding>> findings =
                () -> {
                    History history = draft.history();
                    return declared.stream()
                            .map(check -> check.judge(history, Patience.of(plan).ofDeclared()))
                            .toList();
                };
        for (ReadSchedule.Step step = schedule.first();
                step != null;
                step = schedule.next(findings).orElse(null)) {
            step.before()
                    .ifPresent(wait -> {
                        transcript.keepFirst(entries);
                        sleep(wait.length());
                        recorder.add(now -> LateWork.event(now, wait.note()));
                    });
            read(step.checks());
        }
        return findings.get();
    }

    private void read(List<DeclaredCheck> declared) {
        History sent = draft.history();
        for (DeclaredCheck check : declared) {
            DeclaredCheck.Reads reads = check.allReads(sent);
            reads.required().forEach(this::send);
            for (DeclaredCheck.Read read : reads.optional()) {
                send(read);
                transcript.amendLast(List.of(), /* isOptional= */ true);
            }
        }
    }

    private void send(DeclaredCheck.Read read) {
        send(CheckReads.operation(read));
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
        long deadline = loop.nanos() + plan.rules().waits().startTimeout().toNanos();
        while (Transcript.mayBeStarting(send(first)) && loop.nanos() < deadline) {
            sleep(START_RETRY);
        }
    }

    private Completion send(Operation operation) {
        boolean isReplicated =
                cluster.clientNodes().size() > 1
                        && (workload.own().isEmpty() || cluster.tellsLeaders());
        if (!isReplicated) {
            return send(operation, clientFor(0, operation)).completion();
        }
        CallResult result = sendToEachNode(operation);
        while (mayTryElsewhere(result) && loop.nanos() < electedByNanos) {
            sleep(START_RETRY);
            result = sendToEachNode(operation);
        }
        return result.completion();
    }

    /// Stops at the first node that answers. The transcript has the last attempt, and the errors of the others.
    private CallResult sendToEachNode(Operation operation) {
        List<String> errors = new ArrayList<>();
        while (true) {
            ClientSlot client = clientFor(preferredClient, operation);
            CallResult result = send(operation, client);
            if (!mayTryElsewhere(result) || errors.size() == cluster.clientNodes().size() - 1) {
                if (!errors.isEmpty()) {
                    errors.addFirst("that was at %s, after:".formatted(client.node()));
                    transcript.amendLast(errors, /* isOptional= */ false);
                }
                return result;
            }
            errors.add("  %s: %s".formatted(client.node(), result.error()));
            preferredClient++;
        }
    }

    /// Whether to send a failed operation to the next node. The checks of a description's own operations would notice one that took
    /// effect twice. A response that matches two entries of the description must be shown, and another node's would hide it.
    private boolean mayTryElsewhere(CallResult result) {
        String error = result.error();
        return error != null
                && !error.contains(HttpOutcomes.CONFLICT)
                && (workload.own().isEmpty()
                        || result.completion() instanceof Completion.Failed
                        || result.saysNotLeader());
    }

    private ClientSlot clientFor(int preferred, Operation operation) {
        return clients.free(preferred, operation)
                .orElseThrow(() -> new ClusterException("no node serves " + operation.f()));
    }

    private CallResult send(Operation operation, ClientSlot client) {
        NewLogLines log = new NewLogLines(cluster);
        CompletableFuture<CallResult> outcome = new CompletableFuture<>();
        clients.send(client, operation, outcome::complete);
        loop.runUntil(outcome);
        // A client pauses after a failure, and releases a lock that it got.
        while (!client.free()) {
            sleep(POLL);
        }
        if (outcome.join().responses().errorKind() == ErrorKind.NOT_SERVED) {
            sleep(LOGGING);
            loop.runUntil(cluster.lookAtNodes());
            transcript.amendLast(log.lines(), /* isOptional= */ false);
        }
        return outcome.join();
    }

    private void sleep(Duration time) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        var _ = loop.after(time.toNanos(), () -> over.complete(null));
        loop.runUntil(over);
    }
}
