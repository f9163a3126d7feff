package dev.ordeal.virtual.agent;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A process as the others on its simulated machine see it, and may end it. Real processes are none of them.
final class MachineProcess implements ProcessHandle {
    /// How often the JDK looks whether a process has ended that it did not start.
    private static final long LOOK_MILLIS = 300;

    private final ProcessTable table;
    private final long number;

    /// What runs; null for the first process of the machine, which never ends.
    private final @Nullable VirtualNode node;

    MachineProcess(ProcessTable table, long number, @Nullable VirtualNode node) {
        this.table = table;
        this.number = number;
        this.node = node;
    }

    @Override
    public long pid() {
        return number;
    }

    @Override
    public Optional<ProcessHandle> parent() {
        return node == null || node.isDead() ? Optional.empty() : Optional.of(table.init());
    }

    @Override
    public Stream<ProcessHandle> children() {
        return node == null ? table.started() : Stream.empty();
    }

    @Override
    public Stream<ProcessHandle> descendants() {
        return children();
    }

    @Override
    public boolean isAlive() {
        return node == null || !node.isDead();
    }

    private boolean isCurrent() {
        return node != null && node == simulation().node();
    }

    private static Simulation simulation() {
        Simulation simulation = Simulation.inside();
        if (simulation == null) {
            throw new IllegalStateException("the simulation of this process is over");
        }
        return simulation;
    }

    @Override
    public boolean supportsNormalTermination() {
        return true;
    }

    /// Sends SIGTERM.
    @Override
    public boolean destroy() {
        return ends(() -> {
            VirtualNode ended = node;
            if (ended != null) {
                ended.terminate();
            }
        });
    }

    /// Sends SIGKILL.
    @Override
    public boolean destroyForcibly() {
        return ends(() -> {
            if (node != null) {
                simulation().world.crash(node);
            }
        });
    }

    /// @return whether the signal was sent: the first process belongs to somebody else
    private boolean ends(Runnable signal) {
        if (isCurrent()) {
            throw new IllegalStateException("destroy of current process not allowed");
        }
        if (node == null || node.isDead()) {
            return false;
        }
        signal.run();
        return true;
    }

    @Override
    public CompletableFuture<ProcessHandle> onExit() {
        if (isCurrent()) {
            throw new IllegalStateException("onExit for current process not allowed");
        }
        CompletableFuture<ProcessHandle> exit = new CompletableFuture<>();
        Thread watch = new Thread(() -> awaitExit(exit), "process reaper (pid " + number + ")");
        watch.setDaemon(true);
        watch.start();
        return exit;
    }

    private void awaitExit(CompletableFuture<ProcessHandle> exit) {
        try {
            while (isAlive()) {
                Thread.sleep(LOOK_MILLIS);
            }
            exit.complete(this);
        } catch (InterruptedException e) {
            exit.completeExceptionally(e);
        }
    }

    @Override
    public Info info() {
        return new About(isAlive() ? node : null);
    }

    @Override
    public int compareTo(ProcessHandle other) {
        return Long.compare(number, other.pid());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MachineProcess process
                && process.table == table
                && process.number == number;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(number);
    }

    @Override
    public String toString() {
        return Long.toString(number);
    }

    /// What a machine tells about a process; nothing about one that has ended or belongs to somebody else.
    private record About(@Nullable VirtualNode node) implements Info {
        private static final String JAVA = System.getProperty("java.home") + "/bin/java";

        @Override
        public Optional<String> command() {
            return Optional.ofNullable(node).map(process -> JAVA);
        }

        @Override
        public Optional<String[]> arguments() {
            return Optional.ofNullable(node).map(process -> process.command.toArray(String[]::new));
        }

        @Override
        public Optional<String> commandLine() {
            return Optional.ofNullable(node)
                    .map(process -> JAVA + " " + String.join(" ", process.command));
        }

        @Override
        public Optional<Instant> startInstant() {
            return Optional.ofNullable(node)
                    .map(process -> Instant.ofEpochMilli(process.startMillis));
        }

        @Override
        public Optional<Duration> totalCpuDuration() {
            return startInstant()
                    .map(start -> Duration.between(start, Instant.ofEpochMilli(now(node))));
        }

        private static long now(@Nullable VirtualNode process) {
            return process == null ? 0 : process.clock.wallNanos() / 1_000_000;
        }

        @Override
        public Optional<String> user() {
            return Optional.ofNullable(node).map(process -> System.getProperty("user.name"));
        }

        @Override
        public String toString() {
            return "[user: %s, cmd: %s, args: %s, startTime: %s]"
                    .formatted(
                            user(), JAVA, node == null ? List.of() : node.command, startInstant());
        }
    }
}
