package dev.ordeal.nemesis.jvm;

import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.world.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The program of a node and its companions, as real processes on a simulated machine. The node lives as long as the program.
final class LinuxNode extends Program {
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
    void pause(boolean on) {
        super.pause(on);
        for (LinuxProgram each : programs) {
            VirtualHost.simulation().world.pause(each, on);
        }
    }

    /// The files are real, and those of another process for the simulation.
    @Override
    String loseUnsynced() {
        process().host.timeWait.clear();
        return Machine.outside(() -> process().disk.losePower());
    }
}
