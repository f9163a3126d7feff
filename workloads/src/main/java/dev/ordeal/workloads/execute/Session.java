package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.KeptData;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import dev.ordeal.workloads.session.ProjectCopy;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.SystemSecrets;
import dev.ordeal.workloads.session.UserChecks;
import dev.ordeal.workloads.sim.Coverage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One recorded run: its directory, its current plan and its [options][SessionOptions]. An [Executor] takes it through the steps that
/// all kinds of cluster share, and these steps write the record.
///
/// Use a session once, in one thread.
public final class Session {
    private final RunDirectory directory;
    private final SessionOptions options;
    private final OffsetDateTime beganAt;

    /// The length of the load in the first plan. Later plans may be longer.
    private final Duration requestedTime;

    private Scenario scenario;

    /// Whether the plan has been stored. From then on, a run that fails keeps its record.
    private boolean hasStoredPlan;

    /// Null unless the run is [tentative][SessionOptions#tentative], and has reached its end.
    private Outcome.@Nullable Trace trace;

    /// The system whose nodes run; null: they are simulated, or do not run yet.
    private volatile @Nullable TestedSystem system;

    private Session(
            Scenario scenario,
            OffsetDateTime beganAt,
            RunDirectory directory,
            SessionOptions options) {
        this.scenario = scenario;
        this.requestedTime = scenario.spec().time();
        this.beganAt = beganAt;
        this.directory = directory;
        this.options = options;
    }

    /// Creates the folder of a new run, named after its scenario.
    public static Session begin(Scenario scenario, Path results, SessionOptions options) {
        return begin(scenario, results, scenario.spec().title(), options);
    }

    /// Creates the folder of a new run.
    ///
    /// @param title the end of the folder's name, after the time
    public static Session begin(
            Scenario scenario, Path results, String title, SessionOptions options) {
        SystemSecrets.register(scenario.spec().system());
        OldSystems.prepare(scenario.spec(), note -> {});
        OffsetDateTime now =
                OffsetDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS);
        RunDirectory directory = RunDirectory.create(results, now.toLocalDateTime(), title);
        QuotedSecrets.writeProvisional(directory, SystemSecrets.listSecretVariables());
        return new Session(scenario, now, directory, options);
    }

    /// Returns the outcome of a [tentative][SessionOptions#tentative] run; empty if it did not reach its end.
    public Optional<Outcome> outcome(Judgement judgement) {
        return Optional.ofNullable(trace)
                .map(observed -> {
                    RunRecord record = JudgedRun.record(directory);
                    return new Outcome(
                            record,
                            judgement,
                            scenario.strikes(),
                            Coverage.of(record.history()),
                            record.history().endNanos(),
                            observed,
                            null);
                });
    }

    /// Keeps the trace for the [#outcome]; null: the run starts over, and has none yet.
    void keepTrace(Outcome.@Nullable Trace observed) {
        trace = observed;
    }

    SessionOptions options() {
        return options;
    }

    /// Passes a sentence on to the user. It may quote a log or a violation, so its secrets are masked.
    void note(String sentence) {
        options.listeners().notes().accept(Secrets.KNOWN.masked(sentence));
    }

    void showProgress(String line) {
        options.listeners().progress().accept(Secrets.KNOWN.masked(line));
    }

    public RunDirectory directory() {
        return directory;
    }

    /// The plan; once the cluster exists, the part of it that the cluster can run.
    public Scenario plan() {
        return scenario;
    }

    /// Runs `recording`, and adds the run to the site of all runs. If it fails, the record gets the reason, or is deleted if no node was started.
    JudgedRun recordOrCleanUp(Supplier<JudgedRun> recording) {
        try {
            JudgedRun judged = recording.get();
            completeRecord(judged);
            addToSite();
            return judged;
        } catch (RuntimeException | OutOfMemoryError e) {
            if (hasStoredPlan) {
                new ToolLog(Session.class).error("the run failed", e);
                markAsFailed(e);
            } else {
                directory.delete();
            }
            throw e;
        }
    }

    /// Adds the project's files to the record of a violation, and drops the data of nodes that is too large.
    private void completeRecord(JudgedRun judged) {
        boolean isViolated = !judged.judgement().violated().isEmpty();
        if (isViolated) {
            RunOrigin.descriptionOf(scenario.spec())
                    .ifPresent(description -> ProjectCopy.keep(directory, description));
        }
        if (!KeptData.keepsAll()) {
            NodeDataLimit.apply(directory).filter(_ -> isViolated).ifPresent(this::note);
        }
    }

    /// Deletes the data of the nodes after a valid run, unless the user keeps it.
    public void dropDataIfValid(JudgedRun judged) {
        if (judged.exitCode() == ExitCode.VALID.number() && !KeptData.keepsAll()) {
            directory.deleteNodeData();
        }
    }

    /// Stores the reason for a failure. On a full disk the record stays unfinished, and the caller still gets that reason.
    private void markAsFailed(Throwable failure) {
        try {
            RecordDigests.failed(directory, Failure.inOneLine(failure));
            QuotedSecrets.complete(directory);
            addToSite();
            // Point results/latest here, so that the user does not read an earlier run's logs.
            if (!options.purpose().isTentative()) {
                directory.publish();
            }
        } catch (RecordException e) {
            failure.addSuppressed(e);
        }
    }

    /// Reduces the plan to what the cluster can run, and stores it with the files that its checks need. The record must expect only
    /// the faults that the cluster can inject.
    void adaptAndStorePlan(Cluster cluster, long originNanos) {
        scenario = options.setup().adaptation().adapt(scenario, cluster);
        hasStoredPlan = true;
        writeFacts(originNanos);
        PlanJson.write(scenario, directory.plan());
        UserChecks.write(directory, scenario);
        RunOrigin.write(directory.path(), scenario.spec());
        scenario.spec()
                .requestTemplates()
                .ifPresent(templates -> StoredJson.write(directory.requestTemplates(), templates));
    }

    /// Replaces the plan of the record.
    void replan(Scenario other) {
        scenario = other;
        PlanJson.write(scenario, directory.plan());
    }

    /// Stores the plan, creates a [Runner] that writes the history of this record, and lets `driver` run it. Afterwards it stores the
    /// plan again if the runner has extended it.
    void withRunner(Cluster cluster, Drive time, long originNanos, Consumer<Runner> driver) {
        withRunner(new HistoryWriter(directory.history()), cluster, time, originNanos, driver);
    }

    /// Stores the plan, and lets `driver` run a [Runner] that writes to `history`. Closes `history` afterwards.
    void withRunner(
            HistoryWriter history,
            Cluster cluster,
            Drive time,
            long originNanos,
            Consumer<Runner> driver) {
        try (history) {
            adaptAndStorePlan(cluster, originNanos);
            Runner runner =
                    new Runner(
                            scenario,
                            cluster,
                            history,
                            originNanos,
                            Patience.of(scenario).ofPrograms().isZero()
                                    ? null
                                    : draft -> UserChecks.runPrograms(directory, draft::writeTo));
            Runnable stopWatching = options.listeners().watcher().watch(time, runner);
            try {
                driver.accept(runner);
            } finally {
                stopWatching.run();
                runner.close();
                runner.extendedPlan().ifPresent(this::replan);
            }
        }
    }

    /// Writes the `spec.json` of the record, or replaces it.
    void writeFacts(long originNanos) {
        writeFacts(originNanos, List.of());
    }

    /// Writes the `spec.json` of the record with further notes for the reader of the verdict.
    void writeFacts(long originNanos, List<String> moreNotes) {
        List<String> sentences = new ArrayList<>(RecordFacts.listReservations(scenario));
        sentences.addAll(moreNotes);
        List<Bound> bounds = new ArrayList<>(RecordFacts.listSkippedChecks(scenario));
        bounds.addAll(RecordFacts.listContainerBounds(scenario.spec(), directory));
        RunFacts facts =
                RecordFacts.of(
                        scenario,
                        requestedTime,
                        originNanos,
                        beganAt,
                        options.output().repeatCommand().apply(directory),
                        sentences,
                        bounds);
        directory.write(options.purpose().isOfSearch() ? facts.inSearch() : facts);
    }

    /// Adds the run to the site of all runs. The next run repairs what goes wrong here, so this run does not fail.
    private void addToSite() {
        if (!options.output().updatesSite()) {
            return;
        }
        try {
            ResultsSite.update(List.of(directory));
        } catch (RecordException | OutOfMemoryError e) {
            new ToolLog(Session.class).warn("the site of all runs is out of date", e);
        }
    }

    /// Creates the cluster of the plan, without starting its nodes.
    Cluster createCluster(EventLoop loop) {
        ClusterSpec spec = clusterSpec();
        system = spec.system();
        return options.setup().clusters().create(scenario.spec().cluster(), spec, loop);
    }

    /// Adds the system's advice to the failure of its start.
    RuntimeException explainFailedStart(RuntimeException failure) {
        TestedSystem started = system;
        return started == null ? failure : StartAdvice.addTo(failure, started);
    }

    ClusterSpec clusterSpec() {
        return LiveClusters.spec(scenario, directory.nodes()).withNotes(this::note);
    }
}
