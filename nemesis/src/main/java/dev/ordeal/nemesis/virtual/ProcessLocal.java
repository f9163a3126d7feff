package dev.ordeal.nemesis.virtual;

import dev.ordeal.virtual.agent.Simulation;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that the tool has once in its process, for a static field. In virtual time each run is a process of its own, although runs
/// share their classes. So whatever changes, or has threads or sockets, must stand here, or one run would reach the next.
public final class ProcessLocal<T> {
    private final Supplier<T> initial;
    private @Nullable T value;

    /// The simulation that the value belongs to; null: the real process.
    private @Nullable Object owner;

    public ProcessLocal(Supplier<T> initial) {
        this.initial = initial;
    }

    /// Whether the current process is one in virtual time.
    public static boolean isSimulated() {
        return ProgramWithStreams.isNeeded();
    }

    public synchronized T get() {
        Object simulation = isSimulated() ? Simulation.here() : null;
        if (value == null || !Objects.equals(owner, simulation)) {
            value = initial.get();
            owner = simulation;
        }
        return value;
    }
}
