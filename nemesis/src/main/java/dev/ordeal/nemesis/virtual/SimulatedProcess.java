package dev.ordeal.nemesis.virtual;

import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.World;
import java.io.File;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A program in virtual time, for code that started it as a process. What it writes besides its answers goes to its log.
abstract class SimulatedProcess extends Process {
    final Pipe out = new Pipe();

    final World world = VirtualHost.simulation().world;

    /// The process that has started it.
    private final Node parent =
            Objects.requireNonNull(world.scheduler.acting(), "outside of a step");

    /// Lets the parent take what the program prints. The program's machine has other files.
    final void inParent(Runnable task) {
        var _ = world.after(parent, 0, task);
    }

    /// Takes the lines of its standard error.
    final Consumer<String> errors(ProcessBuilder builder) {
        File log = builder.redirectError().file();
        return log == null
                ? line -> {}
                : line -> inParent(() -> Program.append(log.toPath(), line + "\n"));
    }

    abstract boolean isOver();

    abstract int exitCode();

    @Override
    public final InputStream getInputStream() {
        return out;
    }

    @Override
    public final InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public final int waitFor() throws InterruptedException {
        while (!isOver()) {
            Thread.sleep(1);
        }
        return exitCode();
    }

    @Override
    public final int exitValue() {
        if (!isOver()) {
            throw new IllegalThreadStateException("it still runs");
        }
        return exitCode();
    }

    @Override
    public final Stream<ProcessHandle> descendants() {
        return Stream.empty();
    }
}
