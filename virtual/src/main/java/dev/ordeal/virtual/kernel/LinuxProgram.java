package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Launcher;
import dev.ordeal.virtual.kernel.process.Batch;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.World;
import java.io.IOException;

/// A program that runs as it is on a simulated machine, with all processes that it starts. Its system calls go by the [SystemCallTable], and
/// one thread of all programs runs at a time, until its next call.
public final class LinuxProgram extends Program {
    private static final String FILTER = SeccompFilter.ofTable();

    private final Dispatcher dispatcher = new Dispatcher(this);

    private LinuxProgram(World world, String name, Start start, Printed printed)
            throws IOException {
        super(world, name, start, printed, FILTER);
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
        } catch (IOException e) {
            throw new IOException(Requirements.explained(String.valueOf(e.getMessage())), e);
        }
    }

    @Override
    protected Result dispatch(LinuxThread thread) {
        return dispatcher.dispatch(thread);
    }

    @Override
    protected boolean isStep(SystemCall call) {
        return Dispatcher.isStep(call);
    }
}
