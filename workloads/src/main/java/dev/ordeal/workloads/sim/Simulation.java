package dev.ordeal.workloads.sim;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.Deliveries;
import dev.ordeal.nemesis.sim.EndlessWorkException;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.RunException;
import dev.ordeal.workloads.run.Runner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Simulates runs in virtual time, in the calling thread.
public final class Simulation {
    private static final int MINIMUM_OPERATIONS = 1;

    public static final long ORIGIN_NANOS = 0;

    /// The greatest number of steps of a run, for each pair of nodes and each second of load. A correct service needs 50, and 300
    /// with many faults.
    private static final long MOST_STEPS = 5_000;

    /// Added to the seconds of load, because the start and the end of a run are work too.
    private static final long START_SECONDS = 5;

    /// No run of usual length is so long, whatever its faults.
    private static final long LONG_NANOS = 200_000_000_000L;

    /// A placeholder for the directory of nodes that write no files.
    private static final Path IN_MEMORY = Path.of("simulated");

    private Simulation() {}

    /// The simulated system of this name.
    ///
    /// @throws IllegalArgumentException if there is none
    public static SimulatedSystem system(String name) {
        return SimulatedSystems.named(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("\"" + name + "\" cannot be simulated"));
    }

    public static Tuning tuning(RunSpec spec) {
        return SimulatedSystems.named(spec.system())
                .map(system -> system.usual(spec.seed(), spec.needs(Control.CLOCK)))
                .orElseGet(Tuning.None::new);
    }

    public static Conditions calm(RunSpec spec) {
        return Conditions.calm(SimulatedSystems.tuning(spec.system()));
    }

    /// Creates the cluster of a run. Its nodes write their streams to files.
    ///
    /// @param directory gets a folder for each node
    public static SimulatedCluster cluster(Scenario scenario, Path directory, VirtualTime time) {
        return cluster(scenario, directory, time, true, null);
    }

    private static SimulatedCluster cluster(
            Scenario scenario,
            Path directory,
            VirtualTime time,
            boolean recorded,
            @Nullable Consumer<Delivery> onCarried) {
        RunSpec spec = scenario.spec();
        return new SimulatedCluster(
                system(spec.system()),
                NodeId.first(spec.nodes()),
                directory,
                time,
                scenario.conditions(),
                spec.seed(),
                new Deliveries(scenario.deliveries(), onCarried),
                Optional.ofNullable(spec.bug()),
                recorded);
    }

    /// The result of a run.
    ///
    /// @param strikes the strikes with their actual times and nodes
    /// @param simulatedNanos the duration of the run in virtual time
    public record Outcome(
            RunRecord record,
            Judgement judgement,
            List<Strike> strikes,
            Coverage coverage,
            long simulatedNanos) {
        public Outcome {
            strikes = List.copyOf(strikes);
        }

        /// The events to add to those of many runs. A run that is a hundred times as long as others has none: it would decide the sum
        /// alone.
        public Coverage inSwarm() {
            return simulatedNanos > LONG_NANOS ? new Coverage() : coverage;
        }

        /// The verdict without the check of assumptions. That check would reject runs that test too little, but in a swarm only
        /// the sum of all runs must test enough.
        public Verdict verdict() {
            Stream<Finding> promises =
                    judgement.findings().stream().filter(Finding::isAboutAPromise);
            return Verdict.worst(promises.map(Finding::verdict).toList());
        }
    }

    /// Simulates a run and judges it. Writes no files.
    public static Outcome run(Draw draw) {
        return run(draw, List.of());
    }

    /// Simulates a run and judges it without some checks. Writes no files.
    ///
    /// @param ignored the names of these checks
    /// @throws IllegalStateException as [#run(Draw)]
    public static Outcome run(Draw draw, List<String> ignored) {
        try {
            return run(draw.scenario().ignoring(ignored));
        } catch (RuntimeException e) {
            throw new IllegalStateException("seed " + draw.spec().seed() + ": " + e, e);
        }
    }

    public static Outcome run(Scenario scenario) {
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        try (SimulatedCluster cluster = cluster(scenario, IN_MEMORY, time, false, null)) {
            Runner runner = carryOut(scenario, cluster, time, history);
            Deployment nodes = cluster.deployment();
            long healing = ClusterKind.SIM.healing().toNanos();
            Expectations expected =
                    new Expectations(List.of(), MINIMUM_OPERATIONS, ORIGIN_NANOS, healing);
            // A run that was stopped has no end, as in its files.
            RecordState state = new RecordState(true, List.of(), List.of(), List.of());
            RunRecord run =
                    new RunRecord(
                            history.history(), nodes.streams(), scenario.checks(), expected, state);
            Judgement judgement = new Judge().judge(run, Bounds.defaults());
            Coverage coverage = Coverage.of(run.history());
            coverage.count(Coverage.REPEATED, runner.repeated());
            nodes.happenings().forEach(coverage::count);
            return new Outcome(run, judgement, runner.strikes(), coverage, time.nanos());
        }
    }

    /// Simulates a run and returns the delivery of every message. Those of a link are in the order of their message numbers.
    static List<Delivery> deliveries(Scenario scenario) {
        VirtualTime time = new VirtualTime();
        List<Delivery> deliveries = new ArrayList<>();
        try (SimulatedCluster cluster =
                cluster(scenario, IN_MEMORY, time, false, deliveries::add)) {
            var unused = carryOut(scenario, cluster, time, new HistoryInMemory());
        }
        return deliveries;
    }

    /// Carries out a simulated run. If the nodes work without end, or never answer, the record says so and has no end.
    ///
    /// @param onStart called when the cluster has started
    public static void carryOut(RunSpec spec, Runner runner, VirtualTime time, Runnable onStart) {
        long seconds = spec.time().toSeconds() + START_SECONDS;
        long most = MOST_STEPS * spec.nodes() * spec.nodes() * seconds;
        try {
            time.runUntil(runner.start(), most);
            onStart.run();
            time.runUntil(runner.run(), most);
        } catch (EndlessWorkException e) {
            runner.broken(
                    "nodes come to rest",
                    "the simulation was stopped after "
                            + e.getMessage()
                            + ", many times more than a correct service needs: the nodes keep each other busy");
        } catch (RunException e) {
            runner.broken("a new cluster answers", String.valueOf(e.getMessage()));
        }
    }

    private static Runner carryOut(
            Scenario scenario, SimulatedCluster cluster, VirtualTime time, HistoryLog history) {
        Runner runner =
                new Runner(
                        scenario.spec(),
                        scenario.plan(),
                        cluster,
                        history,
                        ORIGIN_NANOS,
                        scenario.rules().startTimeout());
        if (scenario.spec().stopOnViolation()) {
            runner.stopAtViolationOf(scenario.checks());
        }
        carryOut(scenario.spec(), runner, time, () -> {});
        return runner;
    }
}
