package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.virtual.NodeVisit;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.ReplayComparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/// A run in virtual time that stands still at the moment of a [NodeVisit], until it is closed. It leaves no record.
public final class VisitedRun implements AutoCloseable {
    private static final long POLL_MILLIS = 20;

    private final Scenario scenario;
    private final Path directory;
    private final SimulatedJvm jvm;

    public VisitedRun(Scenario scenario, Consumer<String> notes) throws IOException {
        this.scenario = scenario;
        List<String> options =
                new ArrayList<>(
                        LiveClusters.options(
                                scenario.spec().cluster(),
                                LiveClusters.spec(scenario, Path.of("")).withNotes(notes)));
        directory = Files.createTempDirectory("ordeal-visit");
        options.add("-D" + NodeVisit.DIRECTORY + "=" + directory);
        jvm = SimulatedJvm.start(options);
    }

    /// Carries out the run up to the visit; empty if it ends earlier.
    ///
    /// @throws ClusterException if it fails before
    public Optional<NodeVisit.Answer> goTo(NodeVisit visit)
            throws IOException, InterruptedException {
        visit.write(directory);
        FutureTask<?> run = new FutureTask<>(() -> jvm.attempt(scenario));
        Thread.ofPlatform().daemon().start(run);
        while (!run.isDone() && NodeVisit.answer(directory).isEmpty()) {
            Thread.sleep(POLL_MILLIS);
        }
        if (run.state() == Future.State.FAILED) {
            throw new ClusterException(
                    String.valueOf(run.exceptionNow().getMessage()), run.exceptionNow());
        }
        return NodeVisit.answer(directory);
    }

    /// The file with the standard output of the command.
    public Path output() {
        return NodeVisit.output(directory);
    }

    /// A sentence, unless the run so far is the beginning of a recorded one.
    public Optional<String> differenceFrom(RunDirectory recorded) {
        return new ReplayComparison(recorded, jvm.lastTry()).difference(/* isBeginning= */ true);
    }

    @Override
    public void close() throws IOException {
        jvm.close();
        Folders.delete(directory);
    }
}
