package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Judgement;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.Program;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// How a [Session] runs its plan. Start with [#DEFAULT], and change what you need:
///
/// ```java
/// Session.begin(plan, results, SessionOptions.DEFAULT.ofSearch().unlisted())
/// ```
public record SessionOptions(Purpose purpose, Setup setup, Output output, Listeners listeners) {
    /// A single run of the whole plan, with reports, that tells nobody of its progress.
    public static final SessionOptions DEFAULT =
            new SessionOptions(
                    new Purpose(/* isOfSearch= */ false, /* isTentative= */ false, null, null),
                    new Setup(
                            LiveClusters::create,
                            (plan, cluster) -> plan,
                            /* choosesRate= */ false,
                            null),
                    new Output(
                            directory -> Program.command("replay", directory.plan()),
                            /* writesReports= */ true,
                            /* updatesSite= */ true),
                    new Listeners(note -> {}, line -> {}, (time, runner) -> () -> {}));

    /// What the run is for.
    ///
    /// @param isOfSearch see [SessionOptions#ofSearch]
    /// @param isTentative see [SessionOptions#tentative]
    /// @param hasSameViolation whether a judgement has the violation that an earlier run of the plan showed; null: there was no such run
    /// @param endOfControls see [SessionOptions#withControlsUntil]; null: the cancellation of the executor
    public record Purpose(
            boolean isOfSearch,
            boolean isTentative,
            @Nullable Predicate<Judgement> hasSameViolation,
            @Nullable Cancellation endOfControls) {}

    /// How the cluster is created, and how the plan is fitted to it.
    ///
    /// @param choosesRate see [SessionOptions#choosingRate]
    /// @param debugger null: nobody debugs the run
    public record Setup(
            ClusterFactory clusters,
            Adaptation adaptation,
            boolean choosesRate,
            @Nullable DebuggerStop debugger) {}

    /// What the run writes beside its record.
    ///
    /// @param repeatCommand gives the command line that repeats the run in a directory
    /// @param updatesSite whether the run adds itself to the site of all runs
    public record Output(
            Function<RunDirectory, String> repeatCommand,
            boolean writesReports,
            boolean updatesSite) {}

    /// Who hears of the run while it lasts. They may be called on any thread.
    ///
    /// @param notes receives sentences for the user
    /// @param progress receives a line each second: the progress of a run in virtual time, and of the steps after any run
    /// @param watcher follows the progress of other runs
    public record Listeners(Consumer<String> notes, Consumer<String> progress, Watcher watcher) {}

    /// The time of a simulated run at which all threads stop, and the port on which they then wait for a debugger.
    public record DebuggerStop(int port, long atNanos) {}

    public interface Adaptation {
        /// Returns the part of the scenario that the cluster can run. Called before any node starts. If it throws, there is
        /// no run and no record.
        Scenario adapt(Scenario scenario, Cluster cluster);
    }

    public interface ClusterFactory {
        Cluster create(ClusterKind kind, ClusterSpec spec, EventLoop loop);
    }

    public interface Watcher {
        /// Begins to watch a run, and returns how to end that.
        Runnable watch(Drive time, Runner runner);
    }

    /// Makes this run one of a search with several seeds: it may lack some of the kinds of faults. The search asks for each
    /// kind once, over all runs.
    public SessionOptions ofSearch() {
        return with(
                new Purpose(
                        true,
                        purpose.isTentative,
                        purpose.hasSameViolation,
                        purpose.endOfControls));
    }

    /// Makes a run in virtual time serve as a try, too: it has an [outcome][Session#outcome], and the caller publishes or deletes its record.
    public SessionOptions tentative() {
        return with(new Purpose(
                        purpose.isOfSearch, true, purpose.hasSameViolation, purpose.endOfControls))
                .unlisted();
    }

    /// Makes this run the repetition of one that was violated. In virtual time it gets a new process, and is not repeated again if it
    /// shows the same violation.
    public SessionOptions repeating(Predicate<Judgement> hasSameViolation) {
        return with(
                new Purpose(
                        purpose.isOfSearch,
                        purpose.isTentative,
                        hasSameViolation,
                        purpose.endOfControls));
    }

    /// Lets `interrupt` end the runs that test a violated upgrade on each version alone, although the run itself cannot be cancelled.
    public SessionOptions withControlsUntil(Cancellation interrupt) {
        return with(
                new Purpose(
                        purpose.isOfSearch,
                        purpose.isTentative,
                        purpose.hasSameViolation,
                        interrupt));
    }

    /// Lets `factory` create the cluster of a run in real time.
    public SessionOptions on(ClusterFactory factory) {
        return with(new Setup(factory, setup.adaptation, setup.choosesRate, setup.debugger));
    }

    public SessionOptions adapting(Adaptation toCluster) {
        return with(new Setup(setup.clusters, toCluster, setup.choosesRate, setup.debugger));
    }

    /// Says whether the user has left the rate open. A run on real nodes then takes the plan's rate as an upper limit, and
    /// stores its plan with the rate that it has chosen.
    public SessionOptions choosingRate(boolean isOpen) {
        return with(new Setup(setup.clusters, setup.adaptation, isOpen, setup.debugger));
    }

    /// Lets a debugger into the JVM in which the nodes run in virtual time.
    public SessionOptions debugging(DebuggerStop stop) {
        return with(new Setup(setup.clusters, setup.adaptation, setup.choosesRate, stop));
    }

    /// Names this command line in the record, for repeating the run.
    public SessionOptions repeatedBy(String command) {
        return repeatedBy(directory -> command);
    }

    /// The same for a command line that depends on the directory of the run.
    public SessionOptions repeatedBy(Function<RunDirectory, String> command) {
        return with(new Output(command, output.writesReports, output.updatesSite));
    }

    /// Leaves the site of all runs to the caller. Updating it takes longer with each run, so a caller with many runs does it less often.
    public SessionOptions unlisted() {
        return with(new Output(output.repeatCommand, output.writesReports, false));
    }

    /// For a record of which only copies are reported. A report of a large application can take a minute.
    public SessionOptions withoutReports() {
        return with(new Output(output.repeatCommand, false, false));
    }

    public SessionOptions withNotes(Consumer<String> reader) {
        return with(new Listeners(reader, listeners.progress, listeners.watcher));
    }

    public SessionOptions withProgress(Consumer<String> reader) {
        return with(new Listeners(listeners.notes, reader, listeners.watcher));
    }

    public SessionOptions watchedBy(Watcher watcher) {
        return with(new Listeners(listeners.notes, listeners.progress, watcher));
    }

    private SessionOptions with(Purpose other) {
        return new SessionOptions(other, setup, output, listeners);
    }

    private SessionOptions with(Setup other) {
        return new SessionOptions(purpose, other, output, listeners);
    }

    private SessionOptions with(Output other) {
        return new SessionOptions(purpose, setup, other, listeners);
    }

    private SessionOptions with(Listeners other) {
        return new SessionOptions(purpose, setup, output, other);
    }
}
