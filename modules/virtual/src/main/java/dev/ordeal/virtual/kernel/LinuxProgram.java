package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.HostException;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.process.Batch;
import dev.ordeal.virtual.kernel.process.ContainerOptions;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A program that runs as it is on a simulated machine, with all processes that it starts. Its system calls go by the [SystemCallTable], and
/// one thread of all programs runs at a time, until its next call.
public final class LinuxProgram extends Program {
    /// What is to be started.
    ///
    /// @param directory where it starts, as the program sees it
    /// @param container null unless it is the entry point of a container
    public record Start(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            Folders folders,
            Equipment equipment,
            @Nullable ContainerOptions container) {}

    /// What the program finds on its machine. The rest of the real file system is there, too, and read-only.
    ///
    /// @param own where it may write
    /// @param view where the program finds that directory: the same path in each run
    /// @param machine a directory for what its machine keeps beside that, such as `/tmp`
    /// @param visible what it needs of directories that the machine has its own of, such as its program below `/tmp`
    /// @param neighbours the directories of other nodes, by where it finds them; it can only read them
    /// @param image what it has in place of the real file system; null: nothing
    public record Folders(
            Path own,
            Path view,
            Path machine,
            List<Path> visible,
            SortedMap<Path, Path> neighbours,
            @Nullable RootFs image) {
        public Folders(
                Path own,
                Path view,
                Path machine,
                List<Path> visible,
                SortedMap<Path, Path> neighbours) {
            this(own, view, machine, visible, neighbours, null);
        }
    }

    /// Who takes what a program prints, line by line.
    public record Printed(Consumer<String> output, Consumer<String> errors) {}

    private static final String FILTER = SeccompFilter.of(Dispatcher::treatment);
    private static final String FILTER_IN_IMAGE = SeccompFilter.of(Dispatcher::treatmentInImage);

    private final Dispatcher dispatcher = new Dispatcher(this);

    private LinuxProgram(World world, String name, Start start, Printed printed)
            throws IOException {
        super(world, name, launch(start), printed.output, printed.errors);
    }

    private static Launch launch(Start start) {
        Folders folders = start.folders;
        Paths paths =
                new Paths(
                        folders.own,
                        folders.view,
                        folders.machine,
                        folders.visible,
                        folders.neighbours,
                        folders.image);
        return new Launch(
                start.command,
                start.environment,
                start.directory,
                paths,
                start.equipment,
                start.container,
                folders.image == null ? FILTER : FILTER_IN_IMAGE);
    }

    /// To be called once before simulations begin.
    public static void begins() {
        Launcher.load();
        Batch.load();
    }

    /// Starts a program on the machine of this name.
    ///
    /// Called in the simulation, by a thread of another node or by a timer.
    ///
    /// @throws IOException if it cannot start; the message says why, and what to do
    public static LinuxProgram start(World world, String name, Start start, Printed printed)
            throws IOException {
        try {
            LinuxProgram program = new LinuxProgram(world, name, start, printed);
            program.begin();
            return program;
        } catch (HostException e) {
            throw new IOException(Advice.here().explain(e), e);
        }
    }

    @Override
    protected Result dispatch(LinuxThread thread) {
        return dispatcher.dispatch(thread);
    }

    @Override
    protected boolean isStep(LinuxThread thread) {
        return Dispatcher.isStep(thread);
    }
}
