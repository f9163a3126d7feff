package dev.ordeal.virtual.world;

import java.util.ArrayList;
import java.util.List;

/// A world without programs: what happens is written into the test, with the time of each thing.
abstract class TwoMachines {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    final World world;
    final Node one;
    final Node two;
    final List<String> seen = new ArrayList<>();

    TwoMachines(long seed) {
        world = new World(seed);
        one = node("one");
        two = node("two");
    }

    final Node node(String name) {
        return new Node(world.net.host(name), world.newRandom()) {};
    }

    /// What the test does at a time, and may throw.
    interface Act {
        void run() throws Exception;
    }

    /// Plans something.
    final void at(long nanos, Act act) {
        var _ =
                world.after(
                        nanos - world.nanos(),
                        () -> {
                            try {
                                act.run();
                            } catch (Exception e) {
                                see(e.getClass().getSimpleName() + ": " + e.getMessage());
                            }
                        });
    }

    final void see(Object what) {
        seen.add(String.valueOf(what));
    }

    final void run(long untilNanos) {
        try {
            world.scheduler.run(untilNanos);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
