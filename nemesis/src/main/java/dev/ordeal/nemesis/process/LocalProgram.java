package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One start of a program on this machine, with all processes that come of it. It lives as long as its first process, or, if that ends
/// with exit code 0, as long as any that it has left: those are a daemon.
public final class LocalProgram {
    final Process child;
    private final ProcessHandle first;
    final ProcessMark mark;

    /// The process of the daemon that was last seen alive; null: none ever was.
    private @Nullable ProcessHandle daemon;

    private boolean ended;

    /// @param child a child of this process, which is the program's first process or ends with it
    public LocalProgram(Process child, ProcessHandle first, ProcessMark mark) {
        this.child = child;
        this.first = first;
        this.mark = mark;
    }

    /// The process that stands for the program.
    synchronized ProcessHandle main() {
        return daemon == null ? first : daemon;
    }

    synchronized Life life() {
        while (!ended) {
            Life life = life(main());
            if (life != Life.DEAD) {
                return life;
            }
            // A process that forks and ends during a search hides its child from that one.
            Optional<ProcessHandle> left =
                    hasSucceeded() ? findDaemon().or(this::findDaemon) : Optional.empty();
            daemon = left.orElse(daemon);
            ended = left.isEmpty();
        }
        return Life.DEAD;
    }

    private boolean hasSucceeded() {
        try {
            return child.waitFor(10, TimeUnit.SECONDS) && child.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Optional<ProcessHandle> findDaemon() {
        return mark.processes().stream().filter(it -> life(it) != Life.DEAD).findFirst();
    }

    /// How it has ended.
    synchronized String exit() {
        if (life() != Life.DEAD || child.isAlive()) {
            return "still running";
        }
        return daemon == null ? ExitWords.of(child.exitValue()) : "its daemon has ended";
    }

    /// Parents come first, so that they start nothing anew.
    List<ProcessHandle> processes() {
        Set<ProcessHandle> processes = new LinkedHashSet<>(List.of(first));
        if (first.isAlive()) {
            first.descendants().forEach(processes::add);
        }
        processes.addAll(mark.processes());
        return List.copyOf(processes);
    }

    /// Waits for the end of a killed program. What it has forked in its last moment is killed, too.
    void awaitEnd() {
        try {
            child.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<ProcessHandle> left = mark.processes();
        left.forEach(ProcessHandle::destroyForcibly);
        left.forEach(LocalProgram::awaitEnd);
    }

    /// Until it has gone, a process may still hold a port or memory that the next start needs.
    static void awaitEnd(ProcessHandle killed) {
        while (life(killed) != Life.DEAD && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(200_000);
        }
    }

    private static Life life(ProcessHandle process) {
        return switch (process.isAlive() ? state(process.pid()) : '?') {
            case 'T' -> Life.PAUSED;
            case 'Z', 'X', '?' -> Life.DEAD;
            default -> Life.RUNNING;
        };
    }

    private static char state(long pid) {
        try {
            // The state follows the name, which may contain anything.
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            String answer = run("ps", "-o", "state=", "-p", Long.toString(pid)).strip();
            return answer.isEmpty() ? '?' : answer.charAt(0);
        }
    }

    /// Sends a signal such as `STOP` to all its processes.
    void signal(String signal) {
        String pids =
                processes().stream()
                        .filter(ProcessHandle::isAlive)
                        .map(it -> " " + it.pid())
                        .collect(Collectors.joining());
        // Built into every shell, while a separate program may be missing.
        run("sh", "-c", "kill -" + signal + pids);
    }

    /// Sends a signal to its main process alone, which must pass it on to its children.
    void signalMain(String signal) {
        run("sh", "-c", "kill -" + signal + " " + main().pid());
    }

    private static String run(String... command) {
        try {
            return Command.run(new ProcessBuilder(command)).said();
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot run " + command[0] + " (" + e.getMessage() + "): install it", e);
        }
    }
}
