package dev.ordeal.virtual;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;

/// The earlier name of [dev.ordeal.virtual.agent.VirtualNode].
public final class VirtualNode implements Executor {
    final dev.ordeal.virtual.agent.VirtualNode current;
    public final String name;
    public final Disk disk;
    public final MachineClock clock;
    public final Surroundings surroundings;

    VirtualNode(dev.ordeal.virtual.agent.VirtualNode current) {
        this.current = current;
        name = current.name;
        disk = new Disk(current);
        clock = new MachineClock(current.clock);
        surroundings = new Surroundings(current.surroundings);
    }

    @Override
    public void execute(Runnable task) {
        current.execute(task);
    }

    public void start(String thread, Runnable main) {
        current.start(thread, main);
    }

    public void main(List<Path> classPath, String program, String... arguments) {
        current.main(classPath, program, arguments);
    }

    public boolean isOver() {
        return current.isOver();
    }

    public int exitCode() {
        return current.exitCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
