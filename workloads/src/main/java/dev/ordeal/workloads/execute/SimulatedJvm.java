package dev.ordeal.workloads.execute;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.virtual.agent.ChildJvm;
import dev.ordeal.virtual.agent.Debugger;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.PluginLoader;
import dev.ordeal.workloads.session.ProcessorTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A child process in which runs happen in virtual time, one after the other. It ends with this process. It loads the tool
/// once. A later run is the same as in a new JVM, as far as we know: who reports a violation has to repeat it in a new one.
final class SimulatedJvm implements AutoCloseable {
    private static final List<String> OPTIONS =
            List.of("-Xss4m", "-XX:+DisplayVMOutputToStderr", "-XX:+ExitOnOutOfMemoryError");

    /// The second compiler saves a third of each run, but first takes about 15 s. So a JVM gets it only when a search has proved long.
    private static final List<String> OPTIMIZING =
            List.of(
                    "-XX:TieredStopAtLevel=4",
                    "-XX:Tier4InvocationThreshold=30000",
                    "-XX:Tier4MinInvocationThreshold=5000",
                    "-XX:Tier4CompileThreshold=60000",
                    "-XX:Tier4BackEdgeThreshold=200000",
                    "-XX:InlineSmallCode=1000");

    /// The CPU time that a JVM uses without the second compiler. The clock would also count what a busy machine spends on other work.
    private static final Duration PLAIN_TIME = Duration.ofSeconds(30);

    /// A JVM that has made fewer runs than this gets the second compiler only after twice that time, because its search may end soon.
    private static final int MANY_RUNS = 20;

    /// With which a JVM ends that has no memory left.
    private static final int OUT_OF_MEMORY = 3;

    /// A run that needs classes of its own leaves some memory behind.
    private static final int MOST_LOADINGS = 20;

    /// The kinds of runs.
    static final String TRY = "try";

    static final String RECORDED = "recorded";
    private static final String RECORDED_WITH_TRACE = "traced";

    private static final String LOADING = InsideRun.PROGRESS + "0 true loading";
    private static final String LOG = "jvm.log";

    private static final Queue<SimulatedJvm> IDLE = new ConcurrentLinkedQueue<>();

    private static final Set<SimulatedJvm> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        // Their folders are in memory, and stay there after a process that is interrupted.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(SimulatedJvm::close)));
    }

    /// What the JVM says when it waits for a debugger.
    static final String WAITS = "waits";

    /// @param atNanos the virtual time at which all threads stop
    /// @param waits is called then
    record Debugging(int port, long atNanos, Runnable waits) {}

    private @Nullable Debugging debugging;
    private Consumer<String> progressReader = line -> {};

    /// The last [line of progress][InsideRun#PROGRESS].
    private volatile String progress = LOADING;

    private volatile boolean diesAtNextProgress;

    private final List<String> access;
    private final WorkFolder folder;
    private final Process process;
    private int runs;
    private int loadings;
    private boolean optimizes;

    /// Whether it has answered its last request.
    private boolean isInStep;

    /// Null until the history of the last try has been read for it.
    private @Nullable Boolean lastTryBeganLoad;

    private final Writer requests;
    private final BufferedReader answers;

    /// Its streams are closed then, so that whoever reads them gets an exception.
    private volatile boolean isKilled;

    /// @param trace a digest of every step: equal in two runs if they were the same
    /// @param nanos the virtual time that passed
    record Result(String trace, long nanos) {}

    private SimulatedJvm(List<String> access, WorkFolder folder, Process process) {
        this.access = access;
        this.folder = folder;
        this.process = process;
        this.requests = process.outputWriter(UTF_8);
        this.answers = process.inputReader(UTF_8);
        RUNNING.add(this);
    }

    /// A JVM that has carried out other runs, or a new one if none is idle.
    static SimulatedJvm idleOrNew(List<String> access) {
        for (SimulatedJvm idle = IDLE.poll(); idle != null; idle = IDLE.poll()) {
            if (idle.access.equals(access) && idle.process.isAlive()) {
                return idle.wouldGainByOptimizing() ? idle.optimizingSuccessor() : idle;
            }
            idle.close();
        }
        return start(access);
    }

    private boolean wouldGainByOptimizing() {
        Duration plainTime = PLAIN_TIME.multipliedBy(runs >= MANY_RUNS ? 1 : 2);
        Duration usedTime = process.info().totalCpuDuration().orElse(Duration.ZERO);
        return !optimizes && loadings == 0 && usedTime.compareTo(plainTime) > 0;
    }

    private SimulatedJvm optimizingSuccessor() {
        close();
        return start(access, true);
    }

    /// A new JVM to which a debugger can connect.
    static SimulatedJvm start(List<String> access, Debugging debugging) {
        List<String> options = new ArrayList<>(access);
        options.addAll(Debugger.options(debugging.port));
        SimulatedJvm jvm = start(options);
        jvm.debugging = debugging;
        return jvm;
    }

    void release() {
        diesAtNextProgress = false;
        progressReader = line -> {};
        if (isInStep && !isKilled && loadings < MOST_LOADINGS && debugging == null) {
            IDLE.add(this);
        } else {
            close();
        }
    }

    /// Takes it back after [#release]; false if it has ended, or somebody else has taken it.
    boolean reclaim() {
        return IDLE.remove(this);
    }

    boolean isNew() {
        return runs == 0;
    }

    /// @param access options of the nodes' commands that open modules
    static SimulatedJvm start(List<String> access) {
        return start(access, false);
    }

    private static SimulatedJvm start(List<String> access, boolean optimizes) {
        List<String> options = new ArrayList<>(OPTIONS);
        if (optimizes) {
            options.addAll(OPTIMIZING);
        }
        options.addAll(access);

        WorkFolder folder = WorkFolder.open();
        try {
            String main = SimulatedJvmMain.class.getName();
            List<String> command =
                    new ArrayList<>(ChildJvm.command(options, ChildJvm.classPath(), main));
            PluginLoader.isolatedPlugins().forEach(plugin -> command.add(plugin.toString()));
            ProcessBuilder jvm =
                    new ProcessBuilder(Command.detached(command)).directory(folder.path().toFile());
            jvm.redirectError(folder.path().resolve(LOG).toFile());
            SimulatedJvm started = new SimulatedJvm(access, folder, jvm.start());
            started.optimizes = optimizes;
            return started;
        } catch (IllegalStateException | IOException e) {
            folder.close();
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Carries out a run, and puts its history and the folders of its nodes into its directory.
    ///
    /// @param steps a file for every step; null: none is written
    /// @throws ClusterException if the run failed
    Result run(Scenario scenario, RunDirectory directory, @Nullable Path steps) {
        return carryOut(scenario, RECORDED, directory, steps);
    }

    /// As [#run], but it also leaves the events and timers in [#lastTry].
    Result runWithTrace(Scenario scenario, RunDirectory directory) {
        return carryOut(scenario, RECORDED_WITH_TRACE, directory, null);
    }

    /// Carries out a run that needs no record. Its files are in [#lastTry] until the next run.
    ///
    /// @throws ClusterException if the run failed
    Result attempt(Scenario scenario) {
        return carryOut(scenario, TRY, null, null);
    }

    RunDirectory lastTry() {
        return new RunDirectory(folder.path().resolve(InsideRun.FOLDER));
    }

    /// Whether the last try got past the start of its nodes.
    boolean hasBegunLoad() {
        if (lastTryBeganLoad == null) {
            lastTryBeganLoad = hasBegunLoad(lastTry());
        }
        return lastTryBeganLoad;
    }

    private static boolean hasBegunLoad(RunDirectory run) {
        return run.history().toFile().length() > 0
                && Histories.readWritten(run.history())
                        .nemesis(NemesisEvent.PhaseEntered.class)
                        .anyMatch(entered -> entered.phase() == RunPhase.LOAD);
    }

    private Result carryOut(
            Scenario scenario,
            String kind,
            @Nullable RunDirectory directory,
            @Nullable Path steps) {
        Path run = folder.path().resolve(InsideRun.FOLDER);
        runs++;
        progress = LOADING;
        isInStep = false;
        lastTryBeganLoad = null;
        try {
            for (Path left : Folders.list(folder.path())) {
                if (!left.endsWith(LOG)) {
                    Folders.delete(left);
                }
            }
            Files.createDirectories(run);
            PlanJson.write(scenario.fromAnywhere(), run.resolve(InsideRun.PLAN));
            DescriptionFiles.writeSnapshot(run.resolve(InsideRun.DESCRIPTION));
            String file = steps == null ? "" : steps.toAbsolutePath().toString();
            long at = debugging == null ? -1 : debugging.atNanos();
            requests.write(
                    "%s %s %s %s %s%n"
                            .formatted(
                                    scenario.spec().seed(),
                                    scenario.rules().settings().date(),
                                    kind,
                                    at,
                                    file));
            requests.flush();
            Result result = directory == null ? answer() : watchedAnswer(run, directory);
            if (directory != null) {
                move(run, directory);
            }
            Path failure = run.resolve(InsideRun.FAILURE);
            if (directory != null || Files.exists(failure)) {
                RecordedSecrets.register((directory == null ? lastTry() : directory).nodes());
            } else {
                RecordedSecrets.registerThoseOfTry(lastTry().nodes());
            }
            if (Files.exists(failure)) {
                String nodes = run.resolve(InsideRun.NODES).toString();
                String moved = directory == null ? InsideRun.NODES : directory.nodes().toString();
                String why = Files.readString(failure).replace(nodes, moved);
                if (!(directory == null ? hasBegunLoad() : hasBegunLoad(directory))) {
                    why = DateHint.addTo(why, scenario);
                }
                throw Files.exists(run.resolve(InsideRun.UNANSWERED))
                        ? new ClusterException(why, new RunException.Unanswered(why))
                        : new ClusterException(why);
            }
            return result;
        } catch (IOException e) {
            if (isKilled) {
                throw new ClusterException("the JVM of the simulation was ended", e);
            }
            throw new UncheckedIOException(e);
        }
    }

    private static void move(Path run, RunDirectory directory) throws IOException {
        Folders.delete(directory.nodes());
        nameLogsAsInRecord(run);
        Folders.move(run.resolve(InsideRun.HISTORY), directory.history());
        Folders.move(run.resolve(InsideRun.NODES), directory.nodes());
    }

    /// A failure in the history names the log of its node. The folder of the JVM must not stay in that name: a repetition has another
    /// one, and would count as another run.
    static void nameLogsAsInRecord(Path run) throws IOException {
        Path history = run.resolve(InsideRun.HISTORY);
        if (!Files.exists(history)) {
            return;
        }
        // Byte by byte, because a history that was cut may end within a character.
        String nodes = " (" + run.resolve(InsideRun.NODES);
        String inJvm = new String(nodes.getBytes(UTF_8), ISO_8859_1);
        try (Stream<String> lines = Files.lines(history, ISO_8859_1)) {
            if (lines.noneMatch(line -> line.contains(inJvm))) {
                return;
            }
        }
        String text = Files.readString(history, ISO_8859_1);
        Files.writeString(history, text.replace(inJvm, " (" + InsideRun.NODES), ISO_8859_1);
    }

    /// Ends the process in the middle of a run, and puts what it had recorded until then into the run's directory.
    ///
    /// @return whether the run had begun to record
    boolean cut(RunDirectory directory) {
        kill();
        var _ = exitCode();
        Path run = folder.path().resolve(InsideRun.FOLDER);
        try {
            boolean isRecorded = Files.exists(run.resolve(InsideRun.HISTORY));
            if (isRecorded) {
                move(run, directory);
            }
            return isRecorded;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            close();
        }
    }

    /// Gives this reader a line each second while a recorded run lasts, on any thread.
    void reportTo(Consumer<String> reader) {
        progressReader = reader;
    }

    private Result watchedAnswer(Path run, RunDirectory directory) throws IOException {

        GrowingRecord growing = new GrowingRecord(run, directory.path(), this::reportProgress);
        try (growing) {
            return answer();
        }
    }

    private void reportProgress() {
        String[] words = progress.split(" ", 4);
        progressReader.accept(
                String.format(
                        Locale.ROOT,
                        "at %.1f s: %s",
                        Long.parseLong(words[1]) / 1e9,
                        words[3].strip()));
    }

    private Result answer() throws IOException {
        for (String line = answers.readLine(); line != null; line = answers.readLine()) {
            String[] words = line.split(" ", -1);
            if (line.startsWith(InsideRun.PROGRESS)) {
                progress = line;
                if (diesAtNextProgress) {
                    kill();
                }
            }
            if (line.equals(WAITS) && debugging != null) {
                debugging.waits().run();
            }
            if (words[0].equals("over")) {
                isInStep = true;
                loadings += Boolean.parseBoolean(words[3]) ? 0 : 1;
                return new Result(words[1], Long.parseLong(words[2]));
            }
        }
        int exitCode = exitCode();
        List<String> memory = access.stream().filter(each -> each.startsWith("-Xmx")).toList();
        if (exitCode == OUT_OF_MEMORY && !memory.isEmpty()) {
            throw new ClusterException(
                    "the nodes and clients need more memory than one JVM may use (%s). Unless this is a leak, add the heap size of one node to its start command, such as -Xmx2g"
                            .formatted(String.join(" ", memory)));
        }
        throw new ClusterException(
                "the JVM of the simulation ended with exit code %s: %s"
                        .formatted(exitCode, lastLine(folder.path().resolve(LOG))));
    }

    private int exitCode() {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    /// The last line that begins a message, and is not part of a stack trace.
    private static String lastLine(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                    .reduce((earlier, later) -> later)
                    .orElse("it said nothing");
        }
    }

    boolean isInStep() {
        return isInStep;
    }

    /// How far the current run is, in steps of its progress lines.
    long virtualNanos() {
        return Long.parseLong(progress.split(" ", 3)[1]);
    }

    /// Whether the current run waits for the first start of its nodes, or for a restart.
    boolean awaitsNodes() {
        return Boolean.parseBoolean(progress.split(" ", 4)[2]);
    }

    /// The CPU time of this JVM and its nodes.
    double cpuSeconds() {
        return ProcessorTime.sumSeconds(process.toHandle());
    }

    /// Ends the process when virtual time next advances, or at once if the run has not begun. Any thread may call it.
    void killAtNextProgress() {
        diesAtNextProgress = true;
        if (progress.equals(LOADING)) {
            kill();
        }
    }

    /// Returns whether it was killed.
    boolean awaitExitIfKilled() {
        if (isKilled) {
            var _ = exitCode();
        }
        return isKilled;
    }

    /// Ends the process, also in the middle of a run, from any thread.
    synchronized void kill() {
        if (!isKilled && !isInStep) {
            ProcessorTime.keepTimeOfDescendants(process.toHandle());
        }
        isKilled = true;
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
        var _ = exitCode();
        folder.close();
        RUNNING.remove(this);
    }
}
