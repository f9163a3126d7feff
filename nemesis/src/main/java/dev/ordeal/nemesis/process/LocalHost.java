package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.cluster.live.PublishedHost;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.ArchivedClasses;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.WallClocks;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Runs nodes as processes of this machine: first its program, and then the companions. A subclass decides where they run, and how they
/// reach each other.
public abstract class LocalHost extends PublishedHost<List<LocalProgram>> {
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final ProcessClocks clocks = new ProcessClocks();
    private boolean closed;
    private @Nullable List<String> archiveOptions;

    protected LocalHost(ClusterSpec spec) {
        super(spec);
    }

    /// Starts the builder's command, which gives its processes this mark.
    protected abstract LocalProgram start(NodeId node, ProcessBuilder builder, ProcessMark mark)
            throws IOException;

    protected void ended(LocalProgram process) {}

    /// Writes the files of the launch, and starts the node and its companions. The environment overrides the launch's own.
    protected final void start(NodeId node, Map<String, String> environment) {
        Launch launch = launch(node);
        List<Launch.Companion> programs = new ArrayList<>(launch.companions());
        List<String> command = new ArrayList<>(launch.command());
        // The archive has the classes of today's version.
        if (spec.systemOf(node).equals(spec.system())) {
            command.addAll(1, archiveOptions());
        }
        programs.addFirst(new Launch.Companion("node", command));
        List<LocalProgram> all = new CopyOnWriteArrayList<>();
        for (Launch.Companion program : programs) {
            all.add(start(node, program, launch, environment));
            started.put(node, all);
        }
        if (shiftsClocks()) {
            clocks.started(node, all.stream().map(program -> program.mark).toList());
        }
    }

    private synchronized List<String> archiveOptions() {
        if (archiveOptions == null) {
            archiveOptions =
                    spec.system() instanceof ArchivedClasses system
                            ? system.archiveOptions()
                            : List.of();
        }
        return archiveOptions;
    }

    private LocalProgram start(
            NodeId node, Launch.Companion program, Launch launch, Map<String, String> environment) {
        File log = directory(node).resolve(program.name() + ".log").toFile();
        ProcessMark mark = ProcessMark.draw();
        ProcessBuilder builder =
                new ProcessBuilder(mark.on(clocked(node, program.command())))
                        .directory(directory(node).toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log));
        builder.environment().putAll(launch.environment());
        builder.environment().putAll(environment);
        // Nothing starts during closing, because it would remain after the last check.
        synchronized (this) {
            if (closed) {
                throw new IllegalStateException(
                        node + " cannot be started: the cluster is not open");
            }
            try {
                LocalProgram process = start(node, builder, mark);
                process.child.getOutputStream().close();
                return process;
            } catch (IOException e) {
                throw new ClusterException(node + " cannot be started: " + e.getMessage(), e);
            }
        }
    }

    private List<String> clocked(NodeId node, List<String> command) {
        return FakeTime.library()
                .filter(library -> spec.clocks() && !shiftsClocks())
                .map(library -> FakeTime.command(library, FakeTime.file(directory(node)), command))
                .orElse(command);
    }

    /// Why the helper cannot shift the clocks of the nodes; empty if it can.
    protected Optional<String> whyNoShifts() {
        return ProcessClocks.whyNot();
    }

    private boolean shiftsClocks() {
        return spec.clocks() && whyNoShifts().isEmpty();
    }

    @Override
    public Optional<String> whyNot(Control control) {
        if (control != Control.CLOCK) {
            return Optional.empty();
        }
        boolean takesFakeTime = spec.system() instanceof WallClocks;
        String install = takesFakeTime ? "install libfaketime, or " : "";
        return whyNoShifts()
                .filter(why -> !takesFakeTime || FakeTime.library().isEmpty())
                .map(why -> why + ", so " + install + "use --cluster docker or --cluster virtual");
    }

    @Override
    public void setClock(NodeId node, long aheadNanos, double rate) throws IOException {
        if (shiftsClocks()) {
            clocks.shifted.set(node, aheadNanos, rate);
        } else {
            super.setClock(node, aheadNanos, rate);
        }
    }

    @Override
    public Optional<WallClocks> shiftedClocks() {
        return Optional.of(clocks.shifted.reader(spec.system())).filter(reader -> shiftsClocks());
    }

    @Override
    public void kill(NodeId node) {
        kill(started(node), handles(started(node)));
    }

    private void kill(List<LocalProgram> all, List<ProcessHandle> killed) {
        killed.forEach(ProcessHandle::destroyForcibly);
        all.forEach(program -> program.awaitEnd());
        killed.forEach(LocalProgram::awaitEnd);
        all.forEach(this::ended);
    }

    private static List<ProcessHandle> handles(List<LocalProgram> programs) {
        return programs.stream().flatMap(program -> program.processes().stream()).toList();
    }

    @Override
    public void sendStopSignal(NodeId node) {
        started(node).getFirst().signalMain(spec.systemOf(node).gracefulStop(node).signalName());
    }

    @Override
    public void pause(NodeId node) {
        signal(node, "STOP", Life.PAUSED);
    }

    @Override
    public void resume(NodeId node) {
        signal(node, "CONT", Life.RUNNING);
    }

    private void signal(NodeId node, String signal, Life expected) {
        List<LocalProgram> all = started(node);
        LocalProgram process = all.getFirst();
        if (process.life() == Life.DEAD) {
            return; // It ended earlier by itself; the probe will show that.
        }
        all.stream().filter(one -> one.life() != Life.DEAD).forEach(one -> one.signal(signal));
        // The signal was sent, but not every thread of the process has received it yet.
        while (process.life() != Life.DEAD
                && process.life() != expected
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(200_000);
        }
    }

    /// The checks compete with the starting nodes for the cores of this machine.
    @Override
    public Duration readyInterval() {
        return Duration.ofMillis(50);
    }

    @Override
    public Life life(NodeId node) {
        return started.containsKey(node) ? started(node).getFirst().life() : Life.DEAD;
    }

    /// The JDK knows without a system call whether its child has ended.
    @Override
    public Life recentLife(NodeId node) {
        return started.containsKey(node) && started(node).getFirst().child.isAlive()
                ? Life.RUNNING
                : life(node);
    }

    @Override
    public String process(NodeId node) {
        return started.containsKey(node)
                ? "process " + started(node).getFirst().main().pid()
                : "no process";
    }

    @Override
    public String exit(NodeId node) {
        return started(node).getFirst().exit();
    }

    /// Ends all processes, with SIGTERM where possible. None can be started afterwards.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        clocks.close();
        List<LocalProgram> all = started.values().stream().flatMap(List::stream).toList();
        List<ProcessHandle> handles = handles(all);
        for (NodeId node : started.keySet()) {
            if (life(node) == Life.RUNNING) {
                started(node).forEach(process -> process.main().destroy());
            }
        }
        long deadline = System.nanoTime() + FAREWELL.toNanos();
        while (all.stream().anyMatch(process -> process.life() != Life.DEAD)
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(20_000_000);
        }
        kill(all, handles);
    }
}
