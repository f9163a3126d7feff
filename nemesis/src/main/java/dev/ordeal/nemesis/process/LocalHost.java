package dev.ordeal.nemesis.process;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.PublishedHost;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.ArchivedClasses;
import dev.ordeal.nemesis.system.Launch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
public abstract class LocalHost extends PublishedHost<List<LocalHost.Started>> {
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private boolean closed;
    private @Nullable List<String> archiveOptions;

    /// A started process: a child of this one, which is the program or ends with it, and the program.
    public record Started(Process child, ProcessHandle program) {
        private Life life() {
            return child.isAlive()
                    ? switch (state(program.pid())) {
                        case 'T' -> Life.PAUSED;
                        case 'Z', 'X', '?' -> Life.DEAD;
                        default -> Life.RUNNING;
                    }
                    : Life.DEAD;
        }
    }

    protected LocalHost(ClusterSpec spec) {
        super(spec);
    }

    protected abstract Started start(NodeId node, ProcessBuilder builder) throws IOException;

    protected void ended(Started process) {}

    /// Writes the files of the launch, and starts the node and its companions. The environment overrides the launch's own.
    protected final void start(NodeId node, Map<String, String> environment) {
        Launch launch = launch(node);
        List<Launch.Companion> programs = new ArrayList<>(launch.companions());
        List<String> command = new ArrayList<>(launch.command());
        command.addAll(1, archiveOptions());
        programs.addFirst(new Launch.Companion("node", command));
        List<Started> all = new CopyOnWriteArrayList<>();
        for (Launch.Companion program : programs) {
            all.add(start(node, program, launch, environment));
            started.put(node, all);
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

    private Started start(
            NodeId node, Launch.Companion program, Launch launch, Map<String, String> environment) {
        File log = directory(node).resolve(program.name() + ".log").toFile();
        ProcessBuilder builder =
                new ProcessBuilder(clocked(node, program.command()))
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
                Started process = start(node, builder);
                process.child().getOutputStream().close();
                return process;
            } catch (IOException e) {
                throw new ClusterException(node + " cannot be started: " + e.getMessage(), e);
            }
        }
    }

    private List<String> clocked(NodeId node, List<String> command) {
        return FakeTime.library()
                .filter(library -> spec.clocks())
                .map(library -> FakeTime.command(library, FakeTime.file(directory(node)), command))
                .orElse(command);
    }

    @Override
    public Optional<String> whyNot(Control control) {
        return control == Control.CLOCK && FakeTime.library().isEmpty()
                ? Optional.of(
                        "libfaketime gives a process another time, and it is not here (apt-get install libfaketime), so use --cluster docker")
                : Optional.empty();
    }

    @Override
    public void kill(NodeId node) {
        kill(started(node), handles(started(node)));
    }

    private void kill(List<Started> all, List<ProcessHandle> killed) {
        killed.forEach(ProcessHandle::destroyForcibly);
        all.forEach(LocalHost::await);
        killed.forEach(LocalHost::await);
        all.forEach(this::ended);
    }

    private static void await(Started process) {
        try {
            process.child().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The same for a process that is no child of this one. Until it has gone, it may still hold a port or memory that the next start needs.
    private static void await(ProcessHandle killed) {
        while (killed.isAlive()
                && "ZX?".indexOf(state(killed.pid())) < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(200_000);
        }
    }

    /// These processes and all that they have started: `start` may be a script. Parents come first, so that they start nothing anew.
    private static List<ProcessHandle> handles(List<Started> processes) {
        List<ProcessHandle> handles = new ArrayList<>();
        for (Started process : processes) {
            handles.add(process.program());
            handles.addAll(process.program().descendants().toList());
            handles.addAll(orphans(process.child()));
        }
        return handles;
    }

    /// What an ended process has left in its [session][Command#detached]. Linux does not reuse the id of a session that has members.
    private static List<ProcessHandle> orphans(Process leader) {
        if (ProcessHandle.of(leader.pid()).isPresent()) {
            return List.of();
        }
        return ProcessHandle.allProcesses()
                .filter(it -> session(it.pid()) == leader.pid())
                .toList();
    }

    /// -1 if it is unknown.
    private static long session(long pid) {
        try {
            return Long.parseLong(stat(pid).split(" ", -1)[3]);
        } catch (IOException e) {
            return -1;
        }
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
        List<Started> all = started(node);
        Started process = all.getFirst();
        if (process.life() == Life.DEAD) {
            return; // It ended earlier by itself; the probe will show that.
        }
        // Built into every shell, while a separate program may be missing.
        String running =
                handles(all.stream().filter(one -> one.life() != Life.DEAD).toList()).stream()
                        .map(handle -> " " + handle.pid())
                        .collect(joining());
        run("sh", "-c", "kill -" + signal + running);
        // The signal was sent, but not every thread of the process has received it yet.
        while (process.life() != Life.DEAD
                && process.life() != expected
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(200_000);
        }
    }

    @Override
    public Life life(NodeId node) {
        return started.containsKey(node) ? started(node).getFirst().life() : Life.DEAD;
    }

    /// The fields of `/proc/PID/stat` after the name, which may contain anything: state, parent, group, session, and more.
    private static String stat(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2);
    }

    private static char state(long pid) {
        try {
            return stat(pid).charAt(0);
        } catch (IOException e) {
            String answer = run("ps", "-o", "state=", "-p", Long.toString(pid)).strip();
            return answer.isEmpty() ? '?' : answer.charAt(0);
        }
    }

    private static String run(String... command) {
        try {
            return Command.run(new ProcessBuilder(command)).said();
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot run " + command[0] + " (" + e.getMessage() + "): install it", e);
        }
    }

    @Override
    public String process(NodeId node) {
        return started.containsKey(node)
                ? "process " + started(node).getFirst().program().pid()
                : "no process";
    }

    @Override
    public String exit(NodeId node) {
        Started process = started(node).getFirst();
        if (process.life() == Life.DEAD) {
            await(process);
        }
        Process child = process.child();
        return child.isAlive() ? "still running" : ExitWords.of(child.exitValue());
    }

    /// Ends all processes, with SIGTERM where possible. None can be started afterwards.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        List<Started> all = started.values().stream().flatMap(List::stream).toList();
        List<ProcessHandle> handles = handles(all);
        for (NodeId node : started.keySet()) {
            if (life(node) == Life.RUNNING) {
                started(node).forEach(process -> process.program().destroy());
            }
        }
        long deadline = System.nanoTime() + FAREWELL.toNanos();
        while (all.stream().anyMatch(process -> process.child().isAlive())
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
        kill(all, handles);
    }
}
