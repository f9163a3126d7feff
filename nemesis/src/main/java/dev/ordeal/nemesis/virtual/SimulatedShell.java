package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.OutputTail;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.virtual.kernel.LinuxProgram;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs commands on a simulated machine, in virtual time.
///
/// @param variables those that a command gets, by its program
record SimulatedShell(Machine machine, Function<String, Map<String, String>> variables)
        implements Shell {
    static final long POLL_MILLIS = 2;
    private static final long LONG_POLL_MILLIS = 25;

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        return run(job, limit, program -> {});
    }

    /// For a command that may take minutes. Its end is noticed a little later, which saves CPU.
    Exit runLong(Job job, Duration limit) throws IOException {
        return run(job, limit, program -> {}, LONG_POLL_MILLIS);
    }

    /// @param beforeItRuns gets the program
    Exit run(Job job, Duration limit, Consumer<LinuxProgram> beforeItRuns) throws IOException {
        return run(job, limit, beforeItRuns, POLL_MILLIS);
    }

    private Exit run(Job job, Duration limit, Consumer<LinuxProgram> beforeItRuns, long pollMillis)
            throws IOException {

        OutputTail output = new OutputTail();
        OutputTail errors = new OutputTail();
        LinuxProgram program =
                start(job, new LinuxProgram.Printed(output::addLine, errors::addLine));
        beforeItRuns.accept(program);
        program.endInput();
        int code = awaitEnd(program, limit, pollMillis);
        return new Exit(code, output.toString(), errors.toString());
    }

    LinuxProgram start(Job job, LinuxProgram.Printed printed) {
        Map<String, String> environment = new TreeMap<>(variables.apply(job.command().getFirst()));
        environment.putAll(job.environment());
        return machine.start(job.command(), environment, job.directory(), printed);
    }

    private static int awaitEnd(LinuxProgram program, Duration limit, long pollMillis)
            throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            while (!program.hasExited() && System.nanoTime() < deadline) {
                Thread.sleep(pollMillis);
            }
            return program.hasExited() ? program.exitCode() : Exit.TIMED_OUT;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            if (!program.isDead() && !program.hasExited()) {
                VirtualHost.simulation().world.crash(program);
            }
        }
    }
}
