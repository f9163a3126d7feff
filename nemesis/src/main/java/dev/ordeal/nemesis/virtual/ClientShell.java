package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/// Runs commands on the simulated machine of the clients, and collects their assertions.
///
/// @param view the machine's directory, as its programs see it
/// @param idle the commands of this run that wait for their next test; thread-safe
record ClientShell(SimulatedShell shell, Path view, Queue<Idle> idle) implements Shell {
    /// @param job without its value. Tests often read their variables only once, so other variables need another process
    record Idle(Job job, KeptCommand command) {}

    @Override
    public Exit run(Job job, Duration limit) throws IOException {
        return shell.run(Assertions.asking(job, view), limit);
    }

    @Override
    public Exit runKeptAlive(Job job, Duration limit) throws IOException {
        Map<String, String> environment = new TreeMap<>(job.environment());
        String value = Objects.requireNonNull(environment.remove(VALUE_VARIABLE));
        Job withoutValue = new Job(job.command(), environment, job.directory());
        KeptCommand command =
                takeIdle(withoutValue)
                        .orElseGet(() -> new KeptCommand(shell, Assertions.asking(job, view)));
        Exit exit = command.run(value, limit);
        idle.add(new Idle(withoutValue, command));
        return exit;
    }

    private Optional<KeptCommand> takeIdle(Job job) {
        for (Idle candidate : List.copyOf(idle)) {
            if (candidate.job.equals(job)
                    && idle.remove(candidate)
                    && candidate.command.isAlive()) {
                return Optional.of(candidate.command);
            }
        }
        return Optional.empty();
    }
}
