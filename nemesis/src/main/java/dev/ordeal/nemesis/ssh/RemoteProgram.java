package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.time.Duration;

/// One start of a node on its machine. Its processes have a PID namespace of their own, so signals reach all of them and nothing else.
final class RemoteProgram {
    /// The channel of the namespace's first process, whose end ends all others.
    final Channel init;

    /// The id of that process on the host.
    final String pid;

    /// Runs in the same namespace, where it pauses the processes and shifts their clocks.
    final HelperProcess helper;

    /// A process that the node has stopped itself does not make the node paused.
    private volatile boolean isPaused;

    /// @param job the command of the first process; see `init.c`
    RemoteProgram(Machine machine, Shell.Job job) throws IOException {
        init = machine.host.spawn(RemoteHost.NEW_PID_NAMESPACE, machine.channel.id, job);
        init.outgoing.close();
        helper =
                RemoteHost.talkTo(
                        machine.host.spawnHelper(0, init.id, Machine.HELPER, "container"));
        pid = init.awaitOpened();
    }

    /// Asks the host for the state of the processes.
    Life readLife() throws IOException {
        String stopped = askUnlessEnded("stopped");
        if (stopped.isEmpty()) {
            return Life.DEAD;
        }
        return isPaused && !stopped.equals("0") ? Life.PAUSED : Life.RUNNING;
    }

    void pause() throws IOException {
        isPaused = true;
        var _ = askUnlessEnded("pause");
    }

    void resume() throws IOException {
        var _ = askUnlessEnded("resume");
        isPaused = false;
    }

    /// Returns the helper's response; empty if the node has ended.
    private String askUnlessEnded(String request) throws IOException {
        try {
            return init.awaitExit(Duration.ZERO).isPresent() ? "" : helper.ask(request);
        } catch (IOException e) {
            // The kernel kills the helper before it reports the end of the first process.
            if (helper.hasEnded() && init.awaitExit(Deadline.LIMIT).isPresent()) {
                return "";
            }
            throw e;
        }
    }

    /// The first process turns `SIGTERM` into the node's own signal.
    void sendStopSignal() {
        init.signal(GracefulStop.SIGTERM);
    }

    /// Kills all processes, and waits until they are gone.
    void kill() throws IOException {
        init.close();
        if (init.awaitExit(Deadline.LIMIT).isEmpty()) {
            throw new Deadline.Exceeded(
                    "it has not ended " + Deadline.LIMIT.toSeconds() + " s after SIGKILL");
        }
    }

    String describeExit() throws IOException {
        var code = init.awaitExit(Duration.ZERO);
        if (code.isEmpty()) {
            return "still running";
        }
        String errors = init.errors().strip();
        return ExitWords.of(code.getAsInt()) + (errors.isEmpty() ? "" : ": " + errors);
    }
}
