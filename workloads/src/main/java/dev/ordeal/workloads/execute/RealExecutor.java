package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.KeptData;
import dev.ordeal.nemesis.cluster.SuspensionWatch;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.plan.Thinning;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.load.ChosenRate;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.SetupRecorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Runs plans in real time: on processes, in network namespaces or containers, or on attached nodes.
record RealExecutor(Cancellation cancellation) implements Executor {
    /// Runs and judges a plan, and keeps no record. Real nodes need directories, so the run uses a temporary one.
    @Override
    public Outcome run(Scenario plan) {
        try {
            Path results = Files.createTempDirectory("ordeal-try");
            try {
                Session session =
                        Session.begin(
                                plan,
                                results,
                                SessionOptions.DEFAULT
                                        .ofSearch()
                                        .unlisted()
                                        .adapting(LiveClusters::requireFaults));
                Judgement judgement = record(session).judgement();
                RunRecord record = JudgedRun.record(session.directory());
                return Outcome.ofRecord(plan, record, judgement, cancellation);
            } finally {
                Folders.tryToDelete(results);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Creates the cluster, runs the session's plan on it, closes the cluster, and judges the record.
    @Override
    public JudgedRun record(Session session) {
        return session.recordOrCleanUp(() -> {
            EventLoop loop = new EventLoop();
            long originNanos = loop.nanos();
            session.writeFacts(originNanos);
            Cluster cluster = session.createCluster(loop);
            if (!KeptData.keepsAll()) {
                cluster.limitKeptData();
            }
            Cancellation.Registration hurry = cancellation.onCancel(cluster::hurry);
            try (hurry;
                    DiskWatch disk = new DiskWatch(session.directory().path())) {
                try {
                    runWatchingEnvironment(session, cluster, disk, loop, originNanos);
                } finally {
                    closeCluster(cluster, session);
                }
            }
            SetupRecorder.write(session.directory(), session.plan(), cluster.describeSetup());
            RecordDigests.write(session.directory());
            return new UpgradeControls(session, cancellation)
                    .addTo(new SessionJudge(session, cancellation).judge());
        });
    }

    /// Runs the plan, and passes the failures of the engine, the disk and Ordeal's own process to the runner.
    private void runWatchingEnvironment(
            Session session, Cluster cluster, DiskWatch disk, EventLoop loop, long originNanos) {
        session.withRunner(
                new HistoryWriter(disk.open(session.directory().history())),
                cluster,
                loop,
                originNanos,
                runner -> {
                    Consumer<Incident> recordOnLoop =
                            incident -> loop.after(0, () -> runner.recordIncident(incident));
                    cluster.onIncident(runner::recordIncident);
                    disk.start(recordOnLoop);
                    SuspensionWatch suspensions = new SuspensionWatch(recordOnLoop);
                    try (suspensions) {
                        startAndRun(session, runner, loop);
                    }
                });
    }

    /// Closes the cluster. A failure is only a warning, because the record is complete and can still be judged.
    private static void closeCluster(Cluster cluster, Session session) {
        try (var _ = new ProgressTicker(session, "stopping the nodes")) {
            cluster.close();
        } catch (RuntimeException e) {
            new ToolLog(RealExecutor.class).warn("the clean-up failed", e);
            session.note("warning: the clean-up failed: " + Failure.inOneLine(e));
        }
    }

    /// Prepares the images, starts the cluster, warms it up if the rate is still to be chosen, and runs the remaining phases.
    private void startAndRun(Session session, Runner runner, EventLoop loop) {
        Cancellation.Registration interrupt =
                cancellation.onCancel(() -> loop.after(0, runner::interrupt));
        try (interrupt) {
            long originNanos = loop.runUntil(runner.prepareImages());
            session.writeFacts(originNanos);
            try {
                loop.runUntil(runner.start());
            } catch (RuntimeException e) {
                throw session.explainFailedStart(e);
            }
            runner.noteOnOldData().ifPresent(session::note);
            if (session.options().setup().choosesRate()
                    && RunDefaults.fitsLoadToMachine(session.plan().spec())) {
                loop.runUntil(runner.warmUp());
                runner.chosenRate()
                        .ifPresent(rate ->
                                session.replan(Thinning.toRate(session.plan(), rate.perSecond())));
            }
            announceLoad(session, runner.chosenRate().isPresent());
            // Only now the system is certainly downloaded and knows its version, on which its
            // reservations depend.
            session.writeFacts(originNanos);
            session.directory().publish();
            loop.runUntil(runner.run());
            runner.chosenRate()
                    .flatMap(ChosenRate::slowdown)
                    .ifPresent(note -> session.writeFacts(originNanos, List.of(note)));
        }
    }

    /// Tells the user the rate and the number of clients, if the run has chosen either of them.
    private static void announceLoad(Session session, boolean hasChosenRate) {
        RunSpec spec = session.plan().spec();
        if (hasChosenRate || SpareClients.removedFrom(session.plan()).clients() < spec.clients()) {
            session.note(
                    "the load has a rate of %s operations per second%s, and %s"
                            .formatted(
                                    BigDecimal.valueOf(spec.rate())
                                            .stripTrailingZeros()
                                            .toPlainString(),
                                    hasChosenRate ? ", chosen in the warm-up" : "",
                                    Plural.of(spec.clients(), "client")));
        }
    }

    @Override
    public boolean isDeterministic() {
        return false;
    }
}
