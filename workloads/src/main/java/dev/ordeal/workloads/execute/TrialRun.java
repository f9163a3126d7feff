package dev.ordeal.workloads.execute;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Transcript;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Trial;
import dev.ordeal.workloads.run.TriedCheck;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.UserChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/// Carries out a [Trial] in real or in virtual time. It leaves no record, only the directories of the nodes.
public final class TrialRun {
    /// The system property that makes the run of a [SimulatedJvm] a trial.
    private static final String PROPERTY = "ordeal.trial";

    private static final String REPORT = "trial.json";
    private static final String HISTORY = "trial.jsonl";

    private TrialRun() {}

    /// Runs the trial of a plan's workload, and then its check programs.
    ///
    /// @param nodes the directory for the nodes, which is emptied first
    public static Trial.Report run(
            Scenario plan, Path nodes, Consumer<String> notes, Cancellation cancellation)
            throws IOException {
        Path history = nodes.resolveSibling(HISTORY);
        Trial.Report report = trial(plan, nodes, history, notes, cancellation);
        if (!report.failure().isEmpty() || plan.spec().checkPrograms().isEmpty()) {
            return report;
        }
        List<TriedCheck> checks = new ArrayList<>(report.checks());
        UserChecks.runPrograms(plan, history)
                .forEach(finding -> checks.add(TriedCheck.ofProgram(finding)));
        return new Trial.Report(report.entries(), checks, report.failure());
    }

    /// Says which further log patterns would add which rules, after a trial of a replicated store that has used this directory.
    public static List<String> suggestLogPatterns(RunSpec spec, TestedSystem system, Path nodes) {
        List<NodeStreams> logged =
                NodeId.first(spec.nodes()).stream()
                        .map(NodeId::name)
                        .filter(node ->
                                Files.exists(nodes.resolve(node).resolve(NodeStreams.LOGGED)))
                        .map(node -> NodeStreams.readLogged(node, nodes.resolve(node)))
                        .toList();
        Path history = nodes.resolveSibling(HISTORY);
        boolean isReplicated =
                spec.nodes() > 1 && (system instanceof Leadership || !logged.isEmpty());
        return isReplicated && Files.exists(history)
                ? ClusterFacts.logged(Histories.readWritten(history), logged, 0).hints()
                : List.of();
    }

    private static Trial.Report trial(
            Scenario plan,
            Path nodes,
            Path history,
            Consumer<String> notes,
            Cancellation cancellation)
            throws IOException {
        Folders.delete(nodes);
        Files.createDirectories(Objects.requireNonNull(nodes.toAbsolutePath().getParent()));
        ClusterSpec spec = LiveClusters.spec(plan, nodes.toAbsolutePath()).withNotes(notes);
        if (plan.spec().cluster().isVirtual()) {
            return inVirtualTime(plan, spec, nodes, history, cancellation);
        }
        EventLoop loop = new EventLoop();
        Runnable interrupt =
                () -> {
                    throw new ClusterException("interrupted");
                };
        Cancellation.Registration stop = cancellation.onCancel(() -> loop.after(0, interrupt));
        try (stop;
                Cluster cluster = LiveClusters.create(plan.spec().cluster(), spec, loop)) {
            Trial.Report report = new Trial(plan, cluster, loop).run(history);
            boolean hasStarted = report.entries().stream().anyMatch(Transcript.Entry::isAnswered);
            return hasStarted || report.failure().isEmpty()
                    ? report
                    : new Trial.Report(
                            report.entries(),
                            report.checks(),
                            StartAdvice.addTo(report.failure(), spec.system()));
        }
    }

    private static Trial.Report inVirtualTime(
            Scenario plan, ClusterSpec spec, Path nodes, Path history, Cancellation cancellation)
            throws IOException {
        if (plan.spec().cluster() != ClusterKind.ONE_JVM) {
            LinuxCluster.requireMachine();
        }
        List<String> options =
                new ArrayList<>(Preparation.run(plan.spec().cluster(), spec, cancellation));
        options.add("-D" + PROPERTY + "=true");
        SimulatedJvm jvm = SimulatedJvm.start(options);
        Cancellation.Registration stop = cancellation.onCancel(jvm::kill);
        StartLimit limit = StartLimit.watch(jvm, plan);
        try (jvm;
                stop;
                limit) {
            var _ = jvm.attempt(plan);
            Folders.move(jvm.lastTry().nodes(), nodes);
            RecordedSecrets.register(nodes);
            Files.copy(
                    jvm.lastTry().path().resolve(HISTORY),
                    history,
                    StandardCopyOption.REPLACE_EXISTING);
            Trial.Report report =
                    JSON.readValue(
                            jvm.lastTry().path().resolve(REPORT).toFile(), Trial.Report.class);
            return new Trial.Report(
                    report.entries(),
                    report.checks(),
                    report.failure().replace(jvm.lastTry().nodes().toString(), nodes.toString()));
        } catch (ClusterException e) {
            throw limit.whyExceeded().map(why -> new ClusterException(why, e)).orElse(e);
        }
    }

    static boolean isAsked() {
        return System.getProperty(PROPERTY) != null;
    }

    /// The part that [InsideRun] runs.
    static void runInside(Scenario plan, Cluster cluster, EventLoop loop) throws IOException {
        Files.write(
                InsideRun.FOLDER.resolve(REPORT),
                JSON.writeValueAsBytes(
                        new Trial(plan, cluster, loop).run(InsideRun.FOLDER.resolve(HISTORY))));
    }
}
