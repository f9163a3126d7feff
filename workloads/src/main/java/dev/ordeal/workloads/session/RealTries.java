package dev.ordeal.workloads.session;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.ChanceShrinker;
import dev.ordeal.workloads.sim.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Carries out the tries of a [ChanceShrinker] on real nodes, in a folder of their own. Only the last one with the violation becomes a
/// run among the results.
public final class RealTries implements ChanceShrinker.Tries, AutoCloseable {
    private static final String SHOWN = "violated";

    private final Path results;
    private final Path folder;
    private final long deadlineNanos;
    private final Consumer<Try> listener;

    /// Null until a try has one, if the caller knows none.
    private @Nullable Violation violation;

    private @Nullable Kept kept;
    private long lastTookNanos;
    private int count;
    private int failuresInARow;
    private volatile @Nullable Session running;
    private volatile boolean stopped;

    /// A try that has ended.
    ///
    /// @param outcome in words
    public record Try(int number, Scenario scenario, String outcome) {
        public boolean shows() {
            return outcome.equals(SHOWN);
        }
    }

    /// A try with the violation, whose record is kept.
    ///
    /// @param story as that of a [JudgedRun]
    public record Kept(RunDirectory directory, Violation violation, List<String> story) {}

    /// Makes the folder for the tries among the results.
    ///
    /// @param violation what a try must show; null: the first that one shows
    public RealTries(
            Path results, @Nullable Violation violation, Duration within, Consumer<Try> listener) {
        this.results = results;
        this.violation = violation;
        this.deadlineNanos = System.nanoTime() + within.toNanos();
        this.listener = listener;
        try {
            this.folder = Files.createTempDirectory(Files.createDirectories(results), "shrinking-");
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// The first violation of a recorded run.
    public static Optional<Violation> violationOf(RunDirectory run) {
        return Violation.first(new Judge().judge(JudgedRun.record(run), Bounds.defaults()));
    }

    /// Ends the current try early, and allows no other. Any thread may call it.
    public void stop() {
        stopped = true;
        Session session = running;
        if (session != null) {
            session.interrupt();
        }
    }

    /// A try is expected to take as long as the last one.
    @Override
    public boolean hasTimeFor(int tries) {
        return !stopped
                && (count == 0 || deadlineNanos - System.nanoTime() > tries * lastTookNanos);
    }

    /// Starts new nodes for the try. One that fails does not show the violation.
    ///
    /// @throws RuntimeException if the first try fails, or several in a row: the environment is broken
    @Override
    public boolean shows(Scenario scenario) {
        long beganNanos = System.nanoTime();
        Session session = Session.begin(scenario, folder, "shrunk-" + scenario.spec().title());
        session.repeatedBy(Program.command("replay", amongResults(session.directory()).plan()));
        running = session;
        count++;
        try {
            JudgedRun judged = session.run((whole, cluster) -> whole, Session.Watcher.NONE);
            failuresInARow = 0;
            boolean shows = keepIfShown(session.directory(), judged);
            listener.accept(new Try(count, scenario, outcome(shows, judged)));
            return shows;
        } catch (RuntimeException e) {
            if (!stopped && (count == 1 || ++failuresInARow == Session.MAX_FAILURES)) {
                throw e;
            }
            listener.accept(new Try(count, scenario, "failed: " + Failure.inOneLine(e)));
            return false;
        } finally {
            running = null;
            lastTookNanos = System.nanoTime() - beganNanos;
        }
    }

    private boolean keepIfShown(RunDirectory directory, JudgedRun judged) {
        if (violation == null) {
            violation = Violation.first(judged.judgement()).orElse(null);
        }
        if (violation == null || !violation.isIn(judged.judgement())) {
            directory.delete();
            return false;
        }
        if (kept != null) {
            kept.directory.delete();
        }
        kept = new Kept(directory, violation, judged.story());
        return true;
    }

    private static String outcome(boolean shows, JudgedRun judged) {
        if (shows) {
            return SHOWN;
        }
        return judged.judgement().violated().isEmpty() ? "not violated" : "another violation";
    }

    private RunDirectory amongResults(RunDirectory tried) {
        return new RunDirectory(results.resolve("runs").resolve(tried.path().getFileName()));
    }

    /// Makes the last try with the violation the latest run of the results; empty if no try had it.
    public Optional<Kept> publish() {
        if (kept == null) {
            return Optional.empty();
        }
        RunDirectory directory = amongResults(kept.directory);
        try {
            Folders.move(kept.directory.path(), directory.path());
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
        directory.publish();
        ResultsSite.update(List.of(directory));
        return Optional.of(new Kept(directory, kept.violation, kept.story));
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
