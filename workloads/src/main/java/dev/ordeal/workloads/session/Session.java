package dev.ordeal.workloads.session;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.jvm.ChangedFiles;
import dev.ordeal.nemesis.jvm.FileNotes;
import dev.ordeal.nemesis.jvm.LinuxCluster;
import dev.ordeal.nemesis.jvm.OutsideNames;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Carries out one run of a scenario: it starts the cluster, records the run, judges it and writes the reports. It prints
/// nothing.
///
/// Use a session once, in one thread.
public final class Session {
    /// After this number of failures in a row, further runs of the same kind are left out, because their environment is broken.
    public static final int MAX_FAILURES = 3;

    /// The judge's time after an interrupt.
    private static final Bounds HASTY =
            Bounds.defaults()
                    .withTime(Duration.ofSeconds(2))
                    .withExplainTime(Duration.ofSeconds(1));

    private static final String NOT_REPEATED =
            "this violation was not yet repeated in a new process. To confirm it: ";

    private final Scenario scenario;
    private final OffsetDateTime at;
    private final RunDirectory directory;
    private String repeat;
    private Consumer<String> notes = note -> {};
    private Consumer<String> progress = line -> {};
    private boolean ofSearch;
    private boolean listsItself = true;

    /// The part of the scenario that the cluster carries out; null: there is no record.
    private @Nullable Scenario adapted;

    /// The run in a simulated JVM; null: it was not in one, or did not end.
    private @Nullable RepeatedRun inJvm;

    /// The system whose nodes run; null: they are simulated, or do not run yet.
    private volatile @Nullable TestedSystem system;

    /// Null: nobody debugs the run.
    private SimulatedJvm.@Nullable Debugging debugging;

    private boolean interrupted;

    /// How to end the current stage of the run early; null: there is nothing to end.
    private @Nullable Runnable ending;

    public interface Adaptation {
        /// Returns the part of the scenario that the cluster can carry out. Called before any node starts. If it throws, there is
        /// no run and no record.
        Scenario to(Scenario scenario, Cluster cluster);
    }

    public interface Watcher {
        Watcher NONE = (time, runner) -> () -> {};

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
        ofSearch = true;
        return this;
    }

    /// Leaves the site of all runs to the caller. It takes longer with each run, so whoever makes many writes it less often.
    public Session unlisted() {
        listsItself = false;
        return this;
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
                                        "at %.3f s, all threads stand still: attach a debugger to"
                                                + " localhost:%s",
                                        atNanos / 1e9,
                                        port));
        debugging = new SimulatedJvm.Debugging(port, atNanos, waits);
        return this;
    }

    /// Ends the run early, within about ten seconds, from any thread: the load ends, and what was recorded until then is judged.
    /// Not for simulated runs.
    public synchronized void interrupt() {
        interrupted = true;
        if (ending != null) {
            ending.run();
        }
    }

    /// Sets how to end the current stage early (null: there is nothing to end), and tells whether the user has interrupted the run.
    private synchronized boolean endWith(@Nullable Runnable end) {
        ending = end;
        return interrupted;
    }

    /// Begins a stage that ends at once if the user interrupted an earlier one.
    private void enter(Runnable end) {
        if (endWith(end)) {
            end.run();
        }
    }

    public RunDirectory directory() {
        return directory;
    }

    /// Starts the nodes, carries out the scenario, stops the nodes and judges the record. Blocks until then.
    ///
    /// @throws RuntimeException if the run failed; its record is kept and contains the reason
    public JudgedRun run(Adaptation adaptation, Watcher watcher) {
        try {
            if (scenario.spec().cluster().isVirtual()) {
                carryOutInJvm(adaptation);
            } else {
                carryOut(adaptation, watcher);
            }
            RecordDigests.write(directory);
            JudgedRun judged = confirmed(judge());
            listRun();
            return judged;
        } catch (RuntimeException e) {
            if (adapted != null) {
                LoggerFactory.getLogger(Session.class).error("the run failed", e);
                RecordDigests.failed(directory, Failure.inOneLine(e));
                listRun();
            } else {
                directory.delete();
            }
            throw e;
        }
    }

    private void carryOut(Adaptation adaptation, Watcher watcher) {
        boolean simulated = scenario.spec().cluster() == ClusterKind.SIM;
        EventLoop loop = new EventLoop();
        VirtualTime virtual = new VirtualTime();
        Drive time = simulated ? virtual : loop;
        long originNanos = time.nanos();
        directory.write(facts(scenario, originNanos));
        try (Cluster nodes =
                        simulated
                                ? Simulation.cluster(scenario, directory.nodes(), virtual)
                                : cluster(loop);
                HistoryWriter history = new HistoryWriter(directory.history())) {
            Scenario possible = adapt(adaptation, nodes, originNanos);
            RunSpec spec = scenario.spec();
            Runner runner =
                    new Runner(
                            spec,
                            possible.plan(),
                            nodes,
                            history,
                            originNanos,
                            scenario.rules().startTimeout());
            if (scenario.spec().stopOnViolation()) {
                runner.stopAtViolationOf(scenario.checks());
            }
            enter(() -> time.after(0, runner::interrupt));
            Runnable endOfWatching = watcher.watch(time, runner);
            try {
                if (simulated) {
                    Simulation.carryOut(scenario.spec(), runner, virtual, directory::publish);
                    RunInputs.write(directory, possible);
                } else {
                    time.runUntil(runner.start());
                    // Only now the system is certainly downloaded and knows its version, on which
                    // its reservations depend.
                    directory.write(facts(possible, originNanos));
                    directory.publish();
                    time.runUntil(runner.run());
                }
            } finally {
                endOfWatching.run();
                runner.close();
            }
        }
    }

    /// The part of the scenario that the cluster can carry out. The record must expect only the faults that it can inject.
    private Scenario adapt(Adaptation adaptation, Cluster nodes, long originNanos) {
        Scenario possible = adaptation.to(scenario, nodes);
        adapted = possible;
        directory.write(facts(possible, originNanos));
        Folders.write(directory.plan(), PlanJson.write(possible));
        CheckPrograms.write(directory, possible.spec().checkPrograms());
        RunOrigin.write(directory.path(), possible.spec());
        return possible;
    }

    private List<String> options() {
        return LiveClusters.options(scenario.spec().cluster(), spec());
    }

    /// The run happens in another process, whose clock starts at zero.
    private void carryOutInJvm(Adaptation adaptation) {
        if (scenario.spec().cluster() != ClusterKind.JVM) {
            LinuxCluster.requireMachine(); // Before there is a record: no seed is to blame.
        }
        directory.write(facts(scenario, 0));
        Scenario possible;
        try (Cluster never = cluster(new EventLoop())) {
            possible = adapt(adaptation, never, 0);
        }
        directory.publish();
        SimulatedJvm jvm =
                debugging == null
                        ? SimulatedJvm.idleOrNew(options())
                        : SimulatedJvm.start(options(), debugging);
        inJvm = runIn(jvm, possible);
    }

    /// @return null if the user has interrupted the run: its record is cut
    private @Nullable RepeatedRun runIn(SimulatedJvm jvm, Scenario possible) {
        boolean isNew = jvm.isNew();
        if (debugging == null) {
            jvm.reportTo(progress);
        }
        enter(jvm::kill);
        try {
            SimulatedJvm.Outcome outcome = jvm.run(possible, directory, null);
            if (endWith(null)) {
                jvm.close(); // It may have been killed since.
            } else {
                jvm.release();
            }
            RunInputs.write(directory, possible);
            writeNotes(List.of());
            return new RepeatedRun(possible, outcome, isNew);
        } catch (ClusterException e) {
            if (endWith(null)) {
                if (jvm.cut(directory)) {
                    return null;
                }
                throw new ClusterException("interrupted before the first node had started", e);
            }
            jvm.close();
            if (isNew) {
                throw e;
            }
            return runIn(SimulatedJvm.start(options()), possible);
        }
    }

    /// Gives the record of a run in virtual time its usual notes, and these.
    private void writeNotes(List<String> more) {
        Scenario possible = Objects.requireNonNull(adapted);
        List<String> sentences = new ArrayList<>(reservations(possible.spec()));
        DiskNotes.kind(possible).ifPresent(sentences::add);
        OutsideNames.sentence(directory.nodes()).ifPresent(sentences::add);
        ChangedFiles.sentence(directory.nodes()).ifPresent(sentences::add);
        sentences.addAll(FileNotes.sentences(directory.nodes()));
        sentences.addAll(more);
        directory.write(facts(possible, 0, sentences));
    }

    private JudgedRun noted(JudgedRun judged, List<String> sentences) {
        writeNotes(sentences);
        RecordDigests.write(directory);
        return judged.reportedAgain(directory);
    }

    /// A violation in virtual time counts only if the same seed gives it again: otherwise something decided that no seed does. Until
    /// then its record says so, however this process ends.
    private JudgedRun confirmed(JudgedRun judged) {
        if (!isViolated(judged) || !scenario.spec().cluster().isVirtual()) {
            return judged;
        }
        RepeatedRun run = endWith(null) ? null : inJvm;
        if (run != null) {
            String sentence = Printable.line(judged.judgement().verdict().sentence());
            notes.accept(
                    "seed %s: found, repeating it: %s".formatted(scenario.spec().seed(), sentence));
        }
        String replay = Program.command("replay", directory.plan());
        JudgedRun unrepeated = noted(judged, List.of(NOT_REPEATED + replay));
        if (run == null) {
            return unrepeated;
        }
        Optional<String> doubt;
        try {
            doubt = run.difference(directory, this::newJvm);
        } catch (ClusterException e) {
            if (endWith(null)) {
                return unrepeated;
            }
            throw e;
        }
        if (doubt.isEmpty()) {
            return noted(judged, DiskNotes.ofViolation(run.scenario(), directory, this::verdictOf));
        }
        writeNotes(List.of());
        if (!run.isInNewJvm() && !endWith(null)) {
            // Earlier runs in the JVM decided, which no seed repeats: a run in a new one may.
            inJvm = runIn(SimulatedJvm.start(options()), run.scenario());
            RecordDigests.write(directory);
            JudgedRun again = judge();
            if (isViolated(again)) {
                return confirmed(again);
            }
        }
        RepeatedRun.setAside(directory, doubt.get());
        return judge();
    }

    private static boolean isViolated(JudgedRun judged) {
        return judged.exitCode() == ExitCode.VIOLATED.number();
    }

    /// Tries a variant of the scenario.
    private Verdict verdictOf(Scenario variant) {
        try (SimulatedJvm jvm = newJvm()) {
            return Attempt.in(jvm, variant).outcome().judgement().verdict();
        } catch (ClusterException e) {
            return new Verdict.Undecided(Failure.inOneLine(e));
        }
    }

    /// An interrupt ends it.
    private SimulatedJvm newJvm() {
        SimulatedJvm jvm = SimulatedJvm.start(options());
        jvm.reportTo(line -> progress.accept("again " + line));
        enter(jvm::kill);
        return jvm;
    }

    /// Judges the record. After an interrupt it takes seconds, so that a large record may be undecided; `check` judges it again.
    private JudgedRun judge() {
        Bounds bounds = endWith(Thread.currentThread()::interrupt) ? HASTY : Bounds.defaults();
        try {
            return JudgedRun.run(directory, null, new Judge(), bounds);
        } finally {
            endWith(null);
        }
    }

    /// Repeats a simulated run to record it, and judges the record. Earlier runs of the same scenario left no record.
    public JudgedRun simulate() {
        return run((possible, cluster) -> possible, Watcher.NONE);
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

    private Cluster cluster(EventLoop loop) {
        ClusterSpec spec = spec();
        system = spec.system();
        return LiveClusters.create(scenario.spec().cluster(), spec, loop);
    }

    /// What the start waits for, if not for the nodes.
    public Optional<String> waitsFor() {
        TestedSystem started = system;
        return started == null ? Optional.empty() : started.waitsFor();
    }

    private ClusterSpec spec() {
        return LiveClusters.spec(scenario, directory.nodes()).withNotes(notes);
    }

    private RunFacts facts(Scenario run, long originNanos) {
        return facts(run, originNanos, reservations(run.spec()));
    }

    private RunFacts facts(Scenario run, long originNanos, List<String> reservations) {
        RunFacts facts = facts(run, originNanos, at, repeat, reservations);
        return ofSearch ? facts.inSearch() : facts;
    }

    /// The specification of a run, as the judge and the reports read it.
    static RunFacts facts(
            Scenario scenario,
            long originNanos,
            OffsetDateTime at,
            String repeat,
            List<String> reservations) {
        RunSpec spec = scenario.spec();
        return new RunFacts(
                spec.workload().name(),
                spec.systemName(),
                spec.cluster().toString(),
                spec.nodes(),
                spec.clients(),
                spec.rate(),
                spec.time().toNanos(),
                spec.timeout().toNanos(),
                spec.keys(),
                spec.faults().stream().map(Fault::text).toList(),
                spec.seed(),
                spec.bug(),
                spec.fsync(),
                spec.stopOnViolation(),
                scenario.checks(),
                originNanos,
                at.toString(),
                repeat,
                reservations);
    }

    /// What the maintainers of the system do not promise under these faults.
    private static List<String> reservations(RunSpec spec) {
        Optional<TestedSystem> system =
                spec.cluster() == ClusterKind.SIM
                        ? Optional.empty()
                        : Systems.named(spec.system()).map(spec.cluster()::running);
        List<String> all = new ArrayList<>();
        system.flatMap(TestedSystem::reservation).ifPresent(all::add);
        if (spec.needs(Control.POWER)) {
            system.flatMap(TestedSystem::lateSync).ifPresent(all::add);
        }
        return all;
    }
}
