package dev.ordeal.nemesis.virtual;

import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.World;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/// Polls in a timer of the simulation that this code runs in. That wakes no thread, so an idle hour costs next to nothing.
public final class IdlePolling {
    private static final int STEPS_OF_PROGRESS = 50;
    private static final Duration MAX_WITHOUT_PROGRESS = Duration.ofMinutes(1);

    private IdlePolling() {}

    /// Runs the task after the first interval at whose end the condition holds, or after `max`. Neither may block.
    static void when(BooleanSupplier condition, Duration interval, Duration max, Runnable task) {
        World world = VirtualHost.simulation().world;
        Node tool = Objects.requireNonNull(world.scheduler.acting(), "outside of a step");
        long deadline = world.nanos() + max.toNanos();
        var _ =
                world.after(
                        tool,
                        interval.toNanos(),
                        new Runnable() {
                            @Override
                            public void run() {
                                if (world.nanos() >= deadline || condition.getAsBoolean()) {
                                    task.run();
                                } else {
                                    var unusedNext = world.after(tool, interval.toNanos(), this);
                                }
                            }
                        });
    }

    /// Runs the task after one interval, or later if hardly any thread has run by then. It must not block.
    public static void afterProgress(Duration interval, Runnable task) {
        World world = VirtualHost.simulation().world;
        long enough = world.scheduler.steps() + STEPS_OF_PROGRESS;
        when(() -> world.scheduler.steps() >= enough, interval, MAX_WITHOUT_PROGRESS, task);
    }
}
