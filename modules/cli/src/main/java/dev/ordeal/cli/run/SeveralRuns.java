package dev.ordeal.cli.run;

import dev.ordeal.cli.run.SeveralResults.Rest;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.results.site.Run;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The runs of several seeds: here, one after the other or, in virtual time, on all cores, or on other machines. Use an instance once.
final class SeveralRuns implements Search.Listener<Run> {
    /// The page of all runs takes at most this part of the time, however many there are.
    private static final int TIME_PER_LISTING = 100;

    private final RecordOptions how;
    private final RunCommand command;
    private final boolean keepGoing;
    private final SessionOptions options;
    private final SeriesPrinter printer;
    private final PrintWriter messages;

    private final List<Run> runs = new ArrayList<>();
    private int failuresInARow;
    private long nextListingNanos = System.nanoTime();
    private @Nullable Rest rest;

    private volatile boolean interrupted;
    private final Cancellation cancellation = new Cancellation();

    /// @param options those of each run; their adaptation refuses a run whose faults its cluster cannot inject
    SeveralRuns(
            RecordOptions how,
            RunCommand command,
            SeriesPrinter printer,
            boolean keepGoing,
            SessionOptions options) {
        this.printer = printer;
        this.options = options.ofSearch().unlisted();
        this.how = how;
        this.command = command;
        this.keepGoing = keepGoing;
        this.messages = how.messages();
    }

    /// @param machines null: only this one
    SeveralResults carryOut(Seeds seeds, @Nullable Campaign machines, ClusterKind cluster)
            throws InterruptedException {
        if (machines == null) {
            carryOutHere(seeds, cluster);
        } else {
            carryOutElsewhere(seeds, machines);
        }
        // An interrupt shortens the runs that are under way, also the last one.
        boolean isComplete = runs.size() == seeds.count() && !interrupted;
        return new SeveralResults(seeds.count(), runs, isComplete ? null : rest, List.of());
    }

    private void carryOutHere(Seeds seeds, ClusterKind cluster) throws InterruptedException {
        String what = ": the current run is checked within about 10 s, and no other one begins";
        Interrupt handler =
                Interrupt.stopping(
                        what,
                        () -> {
                            interrupted = true;
                            cancellation.cancel();
                        },
                        messages);
        Threads threads = cluster.isVirtual() ? Threads.sideBySide() : Threads.inTurn();
        try (handler) {
            new Search(cluster, cancellation)
                    .on(threads)
                    .atMost(seeds.count())
                    .run(
                            index -> command.scenario(command.spec(seeds.first() + index)),
                            this::run,
                            this);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (EnvironmentFailures.isShortage(e)) {
                rest = new Rest(ExitCode.UNDECIDED, EnvironmentFailures.describeShortage(e));
            } else if (e instanceof RunException || e instanceof ClusterException) {
                // Nothing was started, because this machine cannot do it.
                rest = new Rest(ExitCode.FAILED, Failure.inOneLine(e));
            } else {
                throw e;
            }
        } finally {
            cancellation.cancel();
        }
        if (rest == null && interrupted) {
            rest = new Rest(ExitCode.UNDECIDED, "interrupted");
        }
        if (!runs.isEmpty()) {
            pointAtLastRun();
            listRuns();
        }
    }

    private void pointAtLastRun() {
        try {
            directoryOf(runs.getLast()).publish();
        } catch (RecordException e) {
            messages.println(e.getMessage());
        }
    }

    @Override
    public boolean accept(Run run) {
        if (interrupted && SeveralResults.code(run) == ExitCode.FAILED) {
            // The interrupt came while its nodes were starting, so it counts as not run.
            directoryOf(run).delete();
            return false;
        }
        if (!add(run, null)) {
            cancellation.cancel();
        }
        return rest == null;
    }

    /// Deletes a run that began before the last result was known. It stays if it is violated and no earlier violation has ended the search.
    @Override
    public void acceptLate(Run run) {
        boolean endedAtViolation = rest != null && rest.code() == ExitCode.VIOLATED;
        if (SeveralResults.code(run) == ExitCode.VIOLATED && !endedAtViolation) {
            add(run, null);
        } else {
            directoryOf(run).delete();
        }
    }

    private RunDirectory directoryOf(Run run) {
        return new RunDirectory(how.results().resolve("runs").resolve(run.name()));
    }

    private void listRuns() {
        long began = System.nanoTime();
        try {
            var _ = new ResultsSite(how.results()).refresh(Set.of());
        } catch (RecordException e) {
            messages.println("the page of all runs is out of date: " + e.getMessage());
        }
        nextListingNanos = began + TIME_PER_LISTING * (System.nanoTime() - began);
    }

    private void carryOutElsewhere(Seeds seeds, Campaign machines) throws InterruptedException {
        try {
            LongStream all = LongStream.rangeClosed(seeds.first(), seeds.last());
            Iterator<WorkerRun> units = all.mapToObj(command::buildWorkerRun).iterator();
            machines.run(units, outcome -> add(outcome.run(), outcome.host()));
        } catch (IllegalStateException e) {
            rest = new Rest(ExitCode.FAILED, Failure.inOneLine(e));
        }
    }

    /// @throws RuntimeException if nothing was started; then there is no record
    private Run run(Scenario scenario, Executor executor) {
        String repeat = command.repeat(scenario.spec());
        TerminalRun run = printer.begin(scenario, repeat, options);
        String name = run.directory().path().getFileName().toString();
        try {
            JudgedRun judged = run.run(executor);
            printer.keep(name, judged);
            return new Run(name, judged.summarize(run.directory()));
        } catch (RuntimeException e) {
            if (!Files.exists(run.directory().path()) || EnvironmentFailures.isShortage(e)) {
                throw e;
            }
            return new Run(name, RunSummary.read(run.directory()).failed(Failure.inOneLine(e)));
        }
    }

    /// @param host the machine that has its record; null: this one
    private boolean add(Run run, @Nullable String host) {
        runs.add(run);

        if (host == null && System.nanoTime() - nextListingNanos >= 0) {
            listRuns();
        }
        printer.print(run, directoryOf(run), host);
        ExitCode code = SeveralResults.code(run);
        failuresInARow = code == ExitCode.FAILED ? failuresInARow + 1 : 0;
        if (interrupted) {
            rest = new Rest(ExitCode.UNDECIDED, "interrupted");
        } else if (code == ExitCode.VIOLATED && !keepGoing) {
            rest = new Rest(code, "a run is violated, and --keep-going is not set");
        } else if (failuresInARow == Search.MAX_FAILURES) {
            rest =
                    new Rest(
                            code,
                            "the last %s runs were aborted by errors".formatted(failuresInARow));
        }
        return rest == null;
    }
}
