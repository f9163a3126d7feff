package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.session.SystemSecrets;
import dev.ordeal.workloads.session.UserChecks;
import dev.ordeal.workloads.sim.Coverage;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The folder and the options of one recorded run. An [Executor] runs it.
///
/// Use a session once, in one thread.
public final class Session {
    private Scenario scenario;
    private final OffsetDateTime at;
    private final RunDirectory directory;
    private String repeat;
    Consumer<String> notes = note -> {};
    Consumer<String> progress = line -> {};
    boolean isOfSearch;
    boolean isTentative;
    boolean choosesRate;

    /// Null unless the run is [#tentative], and has reached its end.
    Outcome.@Nullable Trace trace;

    /// Whether a judgement has the violation that an earlier run of the plan showed; null: there was no such run.
    @Nullable Predicate<Judgement> repeatsViolation;

    /// Null: that of the executor.
    @Nullable Cancellation endOfControls;

    private Adaptation adaptation = (plan, cluster) -> plan;
    private Watcher watcher = (time, runner) -> () -> {};
    private ClusterFactory clusters = LiveClusters::create;
    private boolean isAdapted;
    private boolean listsItself = true;
    boolean writesReports = true;

    /// The system whose nodes run; null: they are simulated, or do not run yet.
    private volatile @Nullable TestedSystem system;

    /// Null: nobody debugs the run.
    SimulatedJvm.@Nullable Debugging debugging;

    public interface Adaptation {
        /// Returns the part of the scenario that the cluster can carry out. Called before any node starts. If it throws, there is
        /// no run and no record.
        Scenario to(Scenario scenario, Cluster cluster);
    }

    public interface ClusterFactory {
        Cluster create(ClusterKind kind, ClusterSpec spec, EventLoop loop);
    }

    public interface Watcher {

        /// Begins to watch a run, and returns how to end that.
        Runnable watch(Drive time, Runner runner);
    }

    private Session(Scenario scenario, OffsetDateTime at, RunDirectory directory) {
        this.scenario = scenario;
        this.at = at;
        this.directory = directory;
        this.repeat = Program.command("replay", directory.plan());
    }

    /// Creates the folder of a new run, named after its scenario.
    public static Session begin(Scenario scenario, Path results) {
        return begin(scenario, results, scenario.spec().title());
    }

    /// Creates the folder of a new run.
    ///
    /// @param title the end of the folder's name, after the time
    public static Session begin(Scenario scenario, Path results, String title) {
        SystemSecrets.register(scenario.spec().system());
        OldSystems.prepare(scenario.spec(), note -> {});
        OffsetDateTime now =
                OffsetDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS);
        RunDirectory directory = RunDirectory.create(results, now.toLocalDateTime(), title);
        return new Session(scenario, now, directory);
    }

    /// Names this command line in the record, for repeating the run.
    public Session repeatedBy(String command) {
        repeat = command;
        return this;
    }

    public Session adapting(Adaptation toCluster) {
        adaptation = toCluster;
        return this;
    }

    /// Says whether the user has left the rate open. A run on real nodes then takes the plan's rate as an upper limit, and
    /// stores its plan with the rate that it has chosen.
    public Session choosingRate(boolean isOpen) {
        choosesRate = isOpen && RunDefaults.fitsLoadToMachine(scenario.spec());
        return this;
    }

    /// Lets `factory` create the cluster of a run in real time.
    public Session on(ClusterFactory factory) {
        clusters = factory;
        return this;
    }

    public Session watchedBy(Watcher ofRunner) {
        watcher = ofRunner;
        return this;
    }

    /// Gives sentences about the cluster to `reader`, on any thread.
    public Session withNotes(Consumer<String> reader) {
        notes = reader;
        return this;
    }

    /// Gives `reader` the progress of a run in virtual time, a line each second, on any thread. Other runs have a [Watcher].
    public Session withProgress(Consumer<String> reader) {
        progress = reader;
        return this;
    }

    /// Makes this run one of a search with several seeds: it may lack some of the kinds of faults. Whoever searches asks for each
    /// kind once, over all runs.
    public Session ofSearch() {
        isOfSearch = true;
        return this;
    }

    /// Makes this run the repetition of one that was violated. In virtual time it gets a new process, and is not repeated again if it
    /// shows the same violation.
    public Session repeating(Predicate<Judgement> hasSameViolation) {
        repeatsViolation = hasSameViolation;
        return this;
    }

    /// Lets this end the runs that test a violated upgrade on each version alone, although the run itself cannot be cancelled.
    public Session withControlsUntil(Cancellation interrupt) {
        endOfControls = interrupt;
        return this;
    }

    /// Leaves the site of all runs to the caller. It takes longer with each run, so whoever makes many writes it less often.
    public Session unlisted() {
        listsItself = false;
        return this;
    }

    /// For a record of which only copies are reported. A report of a large application can take a minute.
    public Session withoutReports() {
        writesReports = false;
        return unlisted();
    }

    /// Makes a run in virtual time serve as a try, too: it has an [#outcome], and the caller publishes or deletes its record.
    public Session tentative() {
        isTentative = true;
        return unlisted();
    }

    /// Of a [#tentative] run; empty if it did not reach its end.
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

    /// Lets a debugger into the JVM in which the nodes run in virtual time.
    ///
    /// @param atNanos the time at which all threads stop and wait for it
    public Session debuggedAt(int port, long atNanos) {
        Runnable waits =
                () ->
                        notes.accept(
                                String.format(
                                        Locale.ROOT,
                                        "at %.3f s, all threads are suspended: attach a debugger to localhost:%s",
                                        atNanos / 1e9,
                                        port));
        debugging = new SimulatedJvm.Debugging(port, atNanos, waits);
        return this;
    }

    public RunDirectory directory() {
        return directory;
    }

    /// The plan; once the cluster exists, the part of it that the cluster can run.
    public Scenario plan() {
        return scenario;
    }

    /// Runs `recording`, and lists the run on the site. If it fails, the record gets the reason, or is deleted if no node was started.
    JudgedRun complete(Supplier<JudgedRun> recording) {
        try {
            JudgedRun judged = recording.get();
            listRun();
            return judged;
        } catch (RuntimeException e) {
            if (isAdapted) {
                LoggerFactory.getLogger(Session.class).error("the run failed", e);
                RecordDigests.failed(directory, Failure.inOneLine(e));
                listRun();
            } else {
                directory.delete();
            }
            throw e;
        }
    }

    /// Stores the part of the plan that the cluster can run. The record must expect only the faults that it can inject.
    void adaptTo(Cluster cluster, long originNanos) {
        scenario = adaptation.to(scenario, cluster);
        isAdapted = true;
        writeFacts(originNanos);
        Folders.write(directory.plan(), PlanJson.write(scenario));
        UserChecks.write(directory, scenario);
        RunOrigin.write(directory.path(), scenario.spec());
        scenario.spec()
                .requestTemplates()
                .ifPresent(templates -> StoredJson.write(directory.requestTemplates(), templates));
    }

    /// Replaces the plan of the record.
    void replan(Scenario other) {
        scenario = other;
        Folders.write(directory.plan(), PlanJson.write(scenario));
    }

    /// Hands `driver` a runner that writes the history of this record.
    void drive(Cluster cluster, Drive time, long originNanos, Consumer<Runner> driver) {
        try (HistoryWriter history = new HistoryWriter(directory.history())) {
            adaptTo(cluster, originNanos);
            Runner runner =
                    new Runner(
                            scenario,
                            cluster,
                            history,
                            originNanos,
                            Patience.of(scenario).ofPrograms().isZero()
                                    ? null
                                    : draft -> UserChecks.runPrograms(directory, draft::writeTo));
            Runnable endOfWatching = watcher.watch(time, runner);
            try {
                driver.accept(runner);
            } finally {
                endOfWatching.run();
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
        RunFacts facts = RecordFacts.of(scenario, originNanos, at, repeat, sentences);
        directory.write(isOfSearch ? facts.inSearch() : facts);
    }

    /// Adds the run to the site of all runs. The next run repairs what goes wrong here, so this run does not fail.
    private void listRun() {
        if (!listsItself) {
            return;
        }
        try {
            ResultsSite.update(List.of(directory));
        } catch (RecordException e) {
            LoggerFactory.getLogger(Session.class).warn("the site of all runs is out of date", e);
        }
    }

    Cluster createCluster(EventLoop loop) {
        ClusterSpec spec = clusterSpec();
        system = spec.system();
        return clusters.create(scenario.spec().cluster(), spec, loop);
    }

    /// What the start waits for, if not for the nodes.
    public Optional<String> waitsFor() {
        TestedSystem started = system;
        return started == null ? Optional.empty() : started.waitsFor();
    }

    ClusterSpec clusterSpec() {
        return LiveClusters.spec(scenario, directory.nodes()).withNotes(notes);
    }
}
