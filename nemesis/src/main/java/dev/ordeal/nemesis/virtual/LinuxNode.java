package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.UndoneChanges;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// The program of a node and its companions, as real processes on a simulated machine. The node lives as long as the program.
final class LinuxNode extends Program {
    private static final long POLL_NANOS = 10_000_000;

    private final List<LinuxProgram> programs = new ArrayList<>();

    LinuxNode(Path log) {
        super(log);
    }

    void add(LinuxProgram program) {
        program.isWatched = programs.isEmpty();
        programs.add(program);
    }

    @Override
    Node process() {
        return programs.getFirst();
    }

    @Override
    int exitCode() {
        return programs.getFirst().exitCode();
    }

    @Override
    List<String> unfinishedLines() {
        return programs.getFirst().unfinishedLines();
    }

    @Override
    void kill() {
        for (LinuxProgram each : programs) {
            if (!each.isDead()) {
                VirtualHost.simulation().world.crash(each);
            }
        }
        writeLog();
    }

    @Override
    void signal(int signal) {
        programs.getFirst().signal(signal);
    }

    /// Sends the stop signal, and waits until the program has exited or its grace period is over.
    void stop(GracefulStop stop) {
        if (life() != Life.RUNNING) {
            return;
        }
        prints("ordeal: the run is over: sending signal " + stop.signal());
        signal(stop.signal());
        long deadline = System.nanoTime() + stop.gracePeriod().toNanos();
        while (!isOver()
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        prints(
                isOver()
                        ? "ordeal: stopped with " + exit()
                        : "ordeal: killed after stop_grace_period");
    }

    @Override
    void pause(boolean on) {
        super.pause(on);
        for (LinuxProgram each : programs) {
            VirtualHost.simulation().world.pause(each, on);
            each.commands().forEach(command -> VirtualHost.simulation().world.pause(command, on));
        }
    }

    /// The files are real, and those of another process for the simulation.
    @Override
    UndoneChanges loseUnsynced(boolean losesAll) {
        process().host.timeWait.clear();
        return Machine.outside(
                () -> losesAll ? process().disk.losePower(0) : process().disk.losePower());
    }
}
