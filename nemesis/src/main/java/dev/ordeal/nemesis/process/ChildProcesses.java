package dev.ordeal.nemesis.process;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.ProcessIdentity;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.cluster.UserFolder;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.virtual.ProgramWithStreams;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Starts processes that end with the tool, even if it is killed: a watchdog kills them, or else the next run. Thread-safe. A file lists
/// them: first the tool, then its processes, each a [ProcessIdentity], and the [marks][ProcessMark] of their descendants.
public final class ChildProcesses implements AutoCloseable {
    /// The folder with the files of all runs of this user.
    private static final Path FOLDER = UserFolder.cache().resolve("ordeal").resolve("processes");

    /// Null in a simulation: the processes are simulated too, and end with it.
    private final @Nullable Path file;

    private final @Nullable Watchdog watchdog;
    private final Set<Process> running = new LinkedHashSet<>();
    private final Map<Process, ProcessMark> marks = new LinkedHashMap<>();

    private ChildProcesses(@Nullable Path file, @Nullable Watchdog watchdog) {
        this.file = file;
        this.watchdog = watchdog;
    }

    public static ChildProcesses open() {
        return open(note -> {});
    }

    /// @param notes receives a sentence about what an earlier run had left
    static ChildProcesses open(Consumer<String> notes) {
        if (ProgramWithStreams.isNeeded()) {
            return new ChildProcesses(null, null);
        }
        int left = killOrphans();
        if (left > 0) {
            notes.accept(
                    "ended %s %s that an earlier, killed run had left"
                            .formatted(left, left == 1 ? "process" : "processes"));
        }
        Path file;
        try {
            Files.createDirectories(FOLDER);
            file = Files.createTempFile(FOLDER, ProcessHandle.current().pid() + "-", ".pids");
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot record which processes run in %s (%s): make it writable"
                            .formatted(FOLDER, e),
                    e);
        }
        write(file, Set.of(), List.of());
        return new ChildProcesses(file, Watchdog.start(ChildProcesses.class, file.toString()));
    }

    /// Starts a process that does not receive Ctrl-C.
    public synchronized Process start(ProcessBuilder builder) throws IOException {
        Process process =
                file == null
                        ? ProgramWithStreams.start(builder)
                        : builder.command(Command.detached(builder.command())).start();
        running.add(process);
        if (file != null) {
            write(file, running, marks.values());
        }
        return process;
    }

    /// The same for a command with this mark. All its descendants end with a killed tool, too.
    synchronized Process start(ProcessBuilder builder, ProcessMark mark) throws IOException {
        Process process = start(builder);
        marks.put(process, mark);
        if (file != null) {
            write(file, running, marks.values());
        }
        return process;
    }

    private static void write(Path file, Set<Process> running, Collection<ProcessMark> marks) {
        List<String> lines = new ArrayList<>();
        lines.add(ProcessIdentity.of(ProcessHandle.current()).toString());
        running.forEach(process -> lines.add(ProcessIdentity.of(process.toHandle()).toString()));
        marks.forEach(mark -> lines.add(mark.toString()));
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.write(next, lines);
            Files.move(next, file, ATOMIC_MOVE);
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot write " + file + " (" + e + "): make it writable", e);
        }
    }

    public void kill(Process process) {
        var descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ended(process);
    }

    synchronized void ended(Process process) {
        marks.remove(process);
        if (running.remove(process) && file != null && Files.exists(file)) {
            write(file, running, marks.values());
        }
    }

    /// Kills all remaining processes.
    @Override
    public void close() {
        List<Process> left;
        synchronized (this) {
            left = List.copyOf(running);
        }
        left.forEach(this::kill);
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + file + ": " + e, e);
        } finally {
            if (watchdog != null) {
                watchdog.close();
            }
        }
    }

    /// The program of the watchdog: it kills the processes of a run whose tool has ended. Its argument is the run's file.
    public static void main(String[] args) throws IOException {
        Watchdog.awaitEndOfTool();
        killRemaining(Path.of(args[0]));
    }

    /// Kills the processes that ended tools have left, and returns their number.
    private static int killOrphans() {
        int killed = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(FOLDER, "*.pids")) {
            for (Path file : files) {
                List<String> lines = lines(file);
                if (lines.isEmpty() || running(lines.getFirst()).isEmpty()) {
                    killed += killRemaining(file);
                }
            }
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            throw new ClusterException("cannot read " + FOLDER + ": " + e, e);
        }
        return killed;
    }

    /// Kills the remaining processes of the run that kept this file, and deletes the file. Its caller knows that the tool has ended.
    private static int killRemaining(Path file) throws IOException {
        int killed = 0;
        for (String line : lines(file).stream().skip(1).toList()) {
            ProcessMark.parse(line)
                    .ifPresent(mark -> mark.processes().forEach(ProcessHandle::destroyForcibly));
            Optional<ProcessHandle> left = running(line);
            if (left.isPresent() && left.get().destroyForcibly()) {
                left.get().onExit().join();
                FakeTime.forget(left.get().pid());
                killed++;
            }
        }
        Files.deleteIfExists(file);
        return killed;
    }

    /// Empty if another tool has cleaned it up.
    private static List<String> lines(Path file) throws IOException {
        try {
            return Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static Optional<ProcessHandle> running(String line) {
        return ProcessIdentity.parse(line).flatMap(ProcessIdentity::running);
    }
}
