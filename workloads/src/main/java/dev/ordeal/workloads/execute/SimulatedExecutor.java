package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.sim.EndlessWorkException;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.RunInputs;
import dev.ordeal.workloads.session.SetupRecorder;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/// Runs plans on simulated state machines, in the calling thread.
public record SimulatedExecutor(Cancellation cancellation) implements Executor {
    private static final int MINIMUM_OPERATIONS = 1;

    public static final long ORIGIN_NANOS = 0;

    /// The greatest number of steps of a run, for each pair of nodes and each second of load. A correct service needs 50, and 300
    /// with many faults.
    private static final long MOST_STEPS = 5_000;

    /// Added to the seconds of load, because the start and the end of a run are work too.
    private static final long START_SECONDS = 5;

    /// Added for each held strike, which may last a minute beyond the load. A correct service needs no more steps in that minute.
    private static final long HELD_STRIKE_SECONDS = 4;

    /// A placeholder for the directory of nodes that write no files.
    private static final Path IN_MEMORY = Path.of("simulated");

    @Override
    public Outcome run(Scenario scenario) {
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        Cancellation.Registration abort = cancellation.onCancel(time::abort);
        try (abort;
                SimulatedCluster cluster =
                        Simulation.cluster(scenario, IN_MEMORY, time, false, null)) {
            Runner runner = carryOut(scenario, cluster, time, history);
            Deployment nodes = cluster.deployment();
            RunRecord run = toRecord(scenario, history, nodes);
            Judgement judgement = new Judge().judge(run, Bounds.defaults());
            Coverage coverage = Coverage.of(run.history());
            coverage.count(Coverage.REPEATED, runner.sentRetries());
            nodes.happenings().forEach(coverage::count);
            return new Outcome(
                    run,
                    judgement,
                    runner.strikes(),
                    coverage,
                    time.nanos(),
                    Outcome.Trace.NONE,
                    null);
        } catch (CancellationException e) {
            return Outcome.empty(Outcome.Cut.CANCELLED);
        }
    }

    /// Simulates a run and returns its record, for a caller that judges it with bounds of its own.
    public static RunRecord simulate(Scenario scenario) {
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        try (SimulatedCluster cluster =
                Simulation.cluster(scenario, IN_MEMORY, time, false, null)) {
            var _ = carryOut(scenario, cluster, time, history);
            return toRecord(scenario, history, cluster.deployment());
        }
    }

    private static RunRecord toRecord(
            Scenario scenario, HistoryInMemory history, Deployment nodes) {
        long healing = ClusterKind.SIM.healing().toNanos();
        Expectations expected =
                new Expectations(List.of(), MINIMUM_OPERATIONS, ORIGIN_NANOS, healing);
        // A run that was stopped has no end, as in its files.
        RecordState state = new RecordState(true, List.of(), List.of(), List.of());
        return new RunRecord(
                history.history(), nodes.streams(), scenario.checks(), expected, state);
    }

    /// A recorded simulation ignores the cancellation: it is short, and the same seed must give the same record.
    @Override
    public JudgedRun record(Session session) {
        return session.recordOrCleanUp(() ->
                new ExtendedRecording(session, new Cancellation())
                        .record(() -> recordOnce(session)));
    }

    private static JudgedRun recordOnce(Session session) {
        VirtualTime time = new VirtualTime();
        RunDirectory directory = session.directory();
        session.writeFacts(ORIGIN_NANOS);
        try (Cluster cluster = Simulation.cluster(session.plan(), directory.nodes(), time)) {
            session.withRunner(
                    cluster,
                    time,
                    ORIGIN_NANOS,
                    runner -> carryOut(session.plan(), runner, time, directory::publish));
        }
        RunInputs.write(directory, session.plan());
        SetupRecorder.write(directory, session.plan(), ClusterSetup.NONE);
        RecordDigests.write(directory);
        return new SessionJudge(session, new Cancellation()).judge();
    }

    @Override
    public boolean isDeterministic() {
        return true;
    }

    /// Simulates a run and returns the delivery of every message. Those of a link are in the order of their message numbers.
    public static List<Delivery> deliveries(Scenario scenario) {
        VirtualTime time = new VirtualTime();
        List<Delivery> deliveries = new ArrayList<>();
        try (SimulatedCluster cluster =
                Simulation.cluster(scenario, IN_MEMORY, time, false, deliveries::add)) {
            var _ = carryOut(scenario, cluster, time, new HistoryInMemory());
        }
        return deliveries;
    }

    /// Carries out a simulated run. If the nodes work without end, or never answer, the record says so and has no end.
    ///
    /// @param onStart called when the cluster has started
    public static void carryOut(Scenario plan, Runner runner, VirtualTime time, Runnable onStart) {
        RunSpec spec = plan.spec();
        long held = plan.strikes().stream().filter(plan.rules().probes()::holds).count();
        long seconds = spec.time().toSeconds() + START_SECONDS + held * HELD_STRIKE_SECONDS;
        long most = MOST_STEPS * spec.nodes() * spec.nodes() * seconds;
        try {
            time.runUntil(runner.start(), most);
            onStart.run();
            time.runUntil(runner.run(), most);
        } catch (EndlessWorkException e) {
            runner.recordBrokenRule(
                    "nodes come to rest",
                    "the simulation was stopped after "
                            + e.getMessage()
                            + ", many times more than a correct service needs: the nodes keep each other busy");
        } catch (RunException e) {
            runner.recordBrokenRule("a new cluster answers", String.valueOf(e.getMessage()));
        }
    }

    private static Runner carryOut(
            Scenario plan, SimulatedCluster cluster, VirtualTime time, HistoryLog history) {
        Runner runner = new Runner(plan, cluster, history, ORIGIN_NANOS);
        carryOut(plan, runner, time, () -> {});
        return runner;
    }
}
