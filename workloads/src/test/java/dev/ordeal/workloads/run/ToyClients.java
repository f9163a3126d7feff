package dev.ordeal.workloads.run;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Responses;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.workloads.execute.ExternalRun;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.load.ExternalClients;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.run.recording.Recorder;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.platform.commons.support.ReflectionSupport;

/// The clients of a test with `ordeal.chaos`, on a cluster in virtual time. Each node has one, which reads and writes the key `k1`.
/// Like those of a test, they record no nodes.
public final class ToyClients implements ExternalClients {
    private static final long PAUSE_NANOS = 50_000_000L;

    /// One call of a method of [HistoryLog].
    private record Event(long nanos, Method method, List<Object> arguments) {}

    private final Cluster cluster;
    private final SplittableRandom random;
    private final List<Event> events = new ArrayList<>();
    private final HistoryLog log = createLog();
    private final Recorder calls;
    private final Map<String, Long> servedNanos = new HashMap<>();
    private long processes;
    private long values;
    private long changes;
    private int openCalls;
    private boolean haveStopped;

    private ToyClients(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.calls = new Recorder(log, cluster.scheduler(), 0);
    }

    /// Starts the cluster, runs a plan from `ExternalPlans` on it, and returns the history.
    public static History run(Scenario plan, Cluster cluster, Drive time) {
        ToyClients clients = new ToyClients(cluster, plan.spec().seed());
        time.runUntil(cluster.start());
        cluster.clientNodes().forEach(clients::startProcess);
        Polling polling = new Polling(time);
        time.runUntil(polling.until(now -> false, () -> clients.answers() > 0));
        new ExternalRun(cluster, time, clients.log, 0).run(plan, clients);
        clients.haveStopped = true;
        time.runUntil(polling.until(now -> false, () -> clients.openCalls == 0));
        return clients.history();
    }

    /// Creates a log that only collects its events, because the clients and the runner each have a clock of their own.
    private HistoryLog createLog() {
        return (HistoryLog)
                Proxy.newProxyInstance(
                        HistoryLog.class.getClassLoader(),
                        new Class<?>[] {HistoryLog.class},
                        (proxy, method, arguments) -> {
                            long nanos =
                                    arguments[0] instanceof NemesisEvent event
                                            ? event.timeNanos()
                                            : (Long) arguments[0];
                            events.add(new Event(nanos, method, Arrays.asList(arguments)));
                            return null;
                        });
    }

    private void startProcess(NodeId node) {
        long process = processes++;
        send(node, process, cluster.connect(node, process));
    }

    private void send(NodeId node, long process, Connection connection) {
        if (haveStopped) {
            return;
        }
        openCalls++;
        Operation operation =
                random.nextBoolean()
                        ? Operation.read("k1")
                        : new Operation("write", "k1", String.valueOf(++values));
        long beganNanos = cluster.scheduler().nanos();
        connection.identify(operation);
        calls.invoke(process, operation, "a node", Optional.empty());
        connection.call(
                operation,
                Duration.ofSeconds(1),
                answer -> {
                    openCalls--;
                    calls.complete(
                            process,
                            operation,
                            new CallResult(answer, Responses.NONE),
                            Recorder.NOW);
                    if (answer instanceof Completion.Ok) {
                        servedNanos.merge(operation.f(), beganNanos, Math::max);
                        changes += operation.reads() ? 0 : 1;
                    }
                    cluster.scheduler()
                            .after(
                                    PAUSE_NANOS,
                                    answer instanceof Completion.Unknown
                                            ? () -> startProcess(node)
                                            : () -> send(node, process, connection));
                });
    }

    @Override
    public long answers() {
        return changes;
    }

    @Override
    public boolean haveFinished() {
        return true;
    }

    @Override
    public boolean haveStopped() {
        return haveStopped;
    }

    @Override
    public boolean areServedSince(long nanos) {
        return servedNanos.values().stream().allMatch(began -> began >= nanos);
    }

    @Override
    public History history() {
        HistoryInMemory memory = new HistoryInMemory();
        events.stream()
                .sorted(Comparator.comparingLong(Event::nanos))
                .forEach(event ->
                        ReflectionSupport.invokeMethod(
                                event.method, memory, event.arguments.toArray()));
        return memory.history();
    }
}
