package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.RunStop;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The probes that the [plan][dev.ordeal.workloads.plan.ProbePlan] of a run asks for: the [StartProbe], the [StrikeProbes] and the [Exam].
public final class Probes {
    /// Null if the plan has no probes.
    private @Nullable StartProbe start;

    private @Nullable RetryProbe retries;

    /// Null unless its strikes have probes.
    private @Nullable StrikeProbes strikes;

    /// Makes the exam for the key that gets its writes; null if the plan has none.
    private @Nullable Function<String, Exam> newExam;

    public Probes(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            RunKeys keys,
            RecoveryWait recovery,
            RunStop stop) {
        ProbeCalls calls = new ProbeCalls(scenario.spec(), cluster, clients, keys);
        ExamPlan exam = scenario.rules().probes().exam();
        // A takeover leaves a bare majority.
        boolean needsMoreNodes =
                Goals.findServicePromise(scenario)
                        .filter(ServicePromise::needsMoreThanMajority)
                        .isPresent();
        if (exam != null && !needsMoreNodes) {
            LoadTime time = new LoadTime(cluster.scheduler(), new CompletableFuture<>());
            stop.onEarlyEnd(() -> time.over().complete(null));
            ProbeStrikes ofExam = new ProbeStrikes(scenario, cluster, recorder, time);
            newExam =
                    key ->
                            new Exam(
                                    exam,
                                    scenario.spec(),
                                    cluster,
                                    recorder,
                                    calls,
                                    ofExam,
                                    time,
                                    key);
        }
        if (!scenario.rules().probes().sendsProbes()) {
            return;
        }
        ProbePlanner planner = new ProbePlanner(scenario);
        start = new StartProbe(calls, scenario.spec().lacking());
        LoadTime load = new LoadTime(cluster.scheduler(), stop.loadOver());
        retries =
                new RetryProbe(
                        planner.planRetries(), cluster, recorder, clients, calls, recovery, load);
        if (planner.probesStrikes() && !scenario.strikes().isEmpty()) {
            strikes =
                    new StrikeProbes(
                            scenario, planner, cluster, recorder, calls, recovery, load, retries);
        }
    }

    /// Sends the first probe, and prepares the keys of the next. Call it when the cluster has given its first answers.
    public CompletableFuture<Void> runBeforeLoad() {
        if (strikes != null) {
            strikes.keepKeysUnchanged();
        }
        return (start == null ? CompletableFuture.<Void>completedFuture(null) : start.run())
                .thenCompose(
                        probed -> retries == null ? completedFuture(null) : retries.runBeforeLoad())
                .thenCompose(probed -> strikes == null ? completedFuture(null) : strikes.prepare());
    }

    /// Runs the exam of the healed cluster, and completes with whether there was one.
    ///
    /// @param key one that has been changed after healing
    /// @param made the strikes of the load, with their nodes
    public CompletableFuture<Boolean> runExam(String key, List<Strike> made) {
        return newExam == null ? completedFuture(false) : newExam.apply(key).run(made);
    }

    public StrikeProber ofStrikes() {
        return strikes == null ? StrikeProber.NONE : strikes;
    }
}
