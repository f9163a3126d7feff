package dev.ordeal.workloads.execute;

import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.virtual.IdlePolling;
import dev.ordeal.nemesis.virtual.NodeVisit;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Progress;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.PluginLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/// The program that carries out a run in virtual time. It is a process of the same simulation as its nodes, so that clients, faults and
/// timers are in virtual time too. [SimulatedJvm] starts it.
final class InsideRun {
    /// The run in the folder of the JVM: the same path in every run, because programs may do things in the order of their paths.
    static final Path FOLDER = Path.of("run");

    static final String PLAN = "plan.json";
    static final String HISTORY = "history.jsonl";
    static final String NODES = "nodes";

    /// The files that describe the system, as the parent process has read them.
    static final String DESCRIPTION = "description.properties";

    /// Why the run failed; missing if it did not.
    static final String FAILURE = "failure.txt";

    /// An empty file that exists if the failure was [that the cluster never answered][Failure#isUnanswered].
    static final String UNANSWERED = "unanswered";

    /// Begins a line of the standard output with the virtual time in nanoseconds, whether the run waits for nodes to start, and its state in words.
    static final String PROGRESS = "ordeal-progress ";

    private static final long PROGRESS_NANOS = 250_000_000L;

    /// Runs the plan in [#FOLDER].
    ///
    /// @param arguments the plugins, if they need a class loader of their own
    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 0) {
            runPlan();
            return;
        }
        // In a simulation, ServiceLoader sees only the context class loader with which a thread
        // started.
        Thread main = new Thread(InsideRun::runPlanUnchecked, "main");
        main.setContextClassLoader(
                PluginLoader.isolate(Stream.of(arguments).map(Path::of).toList()));
        main.start();
    }

    private static void runPlanUnchecked() {
        try {
            runPlan();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void runPlan() throws IOException {
        try {
            DescriptionFiles.pinSnapshot(FOLDER.resolve(DESCRIPTION));
            carryOut(PlanJson.read(Files.readString(FOLDER.resolve(PLAN))));
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            Files.writeString(FOLDER.resolve(FAILURE), Failure.inOneLine(e));
            if (Failure.isUnanswered(e)) {
                Files.writeString(FOLDER.resolve(UNANSWERED), "");
            }
        }
        // Libraries of clients leave threads and shutdown hooks behind.
        Runtime.getRuntime().halt(0);
    }

    /// In every run, also if nobody watches: a run must make the same steps either way.
    private static void tellProgress(EventLoop loop, Runner runner, LiveCluster nodes) {
        Progress progress = runner.progress();
        boolean awaitsNodes = progress.phase() == RunPhase.START || nodes.findWait().isPresent();
        System.out.println(PROGRESS + loop.nanos() + " " + awaitsNodes + " " + progress.inWords());
        Runnable next = () -> tellProgress(loop, runner, nodes);
        if (nodes.sleepsWhenIdle()) {
            IdlePolling.afterProgress(Duration.ofNanos(PROGRESS_NANOS), () -> loop.after(0, next));
        } else {
            var _ = loop.after(PROGRESS_NANOS, next);
        }
    }

    private static void carryOut(Scenario scenario) throws IOException {
        EventLoop loop = new EventLoop();
        ClusterSpec spec = LiveClusters.spec(scenario, FOLDER.resolve(NODES));
        try (LiveCluster nodes = LiveClusters.create(scenario.spec().cluster(), spec, loop);
                HistoryWriter history = new HistoryWriter(FOLDER.resolve(HISTORY))) {
            if (scenario.timing() != null && scenario.rules().probes().sendsProbes()) {
                nodes.useSpeeds(scenario.timing());
            } else if (scenario.timing() != null) {
                nodes.use(scenario.timing());
            }
            if (TrialRun.isAsked()) {
                TrialRun.runInside(scenario, nodes, loop);
                return;
            }
            Runner runner = new Runner(scenario, nodes, history, 0);
            NodeVisit.planIfAsked(nodes, loop);
            var _ = loop.after(0, () -> tellProgress(loop, runner, nodes));
            try {
                loop.runUntil(runner.start());
                loop.runUntil(runner.run());
            } finally {
                runner.close();
            }
        }
    }
}
