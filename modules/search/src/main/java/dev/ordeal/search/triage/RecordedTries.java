package dev.ordeal.search.triage;

import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries out the tries of a [ChanceShrinker] on real nodes, in a folder of their own. Only the last one with the violation becomes a
/// run among the results.
final class RecordedTries implements ChanceShrinker.Tries, AutoCloseable {

    private final Path results;
    private final Path folder;
    private final long deadlineNanos;
    private final Cancellation deadline;
    private final Triage.Listener listener;

    /// Null until a try has one, if the caller knows none.
    private @Nullable BugId bug;

    private @Nullable Confirmed kept;
    private long lastTookNanos;
    private int count;
    private int failuresInARow;

    /// Makes the folder for the tries among the results.
    ///
    /// @param bug what a try must show; null: the first that one shows
    RecordedTries(
            Path results,
            @Nullable BugId bug,
            Duration within,
            Cancellation interrupt,
            Triage.Listener listener) {
        this.results = results;
        this.bug = bug;
        this.deadline = interrupt.orAfter(within);
        this.deadlineNanos = System.nanoTime() + within.toNanos();
        this.listener = listener;
        try {
            this.folder = PrivateFolders.createTemporary(results, "shrinking-");
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// A try is expected to take as long as the last one.
    @Override
    public boolean hasTimeFor(int tries) {
        return !deadline.isCancelled()
                && (count == 0 || deadlineNanos - System.nanoTime() > tries * lastTookNanos);
    }

    /// Starts new nodes for the try. One that fails does not show the violation.
    ///
    /// @throws RuntimeException if the first try fails, or several in a row: the environment is broken
    @Override
    public boolean shows(Scenario scenario) {
        long beganNanos = System.nanoTime();
        Session session =
                Session.begin(
                        scenario,
                        folder,
                        "shrunk-" + scenario.spec().title(),
                        SessionOptions.DEFAULT.repeatedBy(directory ->
                                Program.command("replay", amongResults(directory).plan())));

        count++;
        try {
            JudgedRun judged = Executor.of(scenario, deadline).record(session);
            failuresInARow = 0;
            boolean shows = keepIfShown(scenario, session.directory(), judged);
            String other =
                    judged.judgement().violated().isEmpty() ? "not violated" : "another violation";
            listener.tried(count, scenario, shows ? "violated" : other);
            if (shows) {
                listener.progress(count, scenario);
            }
            return shows;
        } catch (RuntimeException e) {
            if (!deadline.isCancelled()
                    && (count == 1 || ++failuresInARow == Search.MAX_FAILURES)) {
                throw e;
            }
            listener.tried(count, scenario, "failed: " + Failure.inOneLine(e));
            return false;
        } finally {

            lastTookNanos = System.nanoTime() - beganNanos;
        }
    }

    private boolean keepIfShown(Scenario plan, RunDirectory directory, JudgedRun judged) {
        if (bug == null) {
            bug = BugId.worst(plan, judged.judgement()).orElse(null);
        }
        Optional<Violation> violation =
                Optional.ofNullable(bug)
                        .flatMap(wanted -> Violation.of(wanted, plan, judged.judgement()));
        if (violation.isEmpty()) {
            directory.delete();
            return false;
        }
        if (kept != null) {
            kept.directory().delete();
        }
        kept = new Confirmed(violation.get(), directory, judged);
        return true;
    }

    private RunDirectory amongResults(RunDirectory tried) {
        return new RunDirectory(results.resolve("runs").resolve(tried.path().getFileName()));
    }

    /// Makes the last try with the violation the latest run of the results; empty if no try had it.
    Optional<Confirmed> publish() {
        if (kept == null) {
            return Optional.empty();
        }
        RunDirectory directory = amongResults(kept.directory());
        try {
            Folders.move(kept.directory().path(), PrivateFolders.create(directory.path()));
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
        // The commands in its reports name the folder.
        JudgedRun judged = kept.judged().reportedAgain(directory);
        directory.publish();
        ResultsSite.update(List.of(directory));
        return Optional.of(new Confirmed(kept.violation(), directory, judged));
    }

    @Override
    public void close() {
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
