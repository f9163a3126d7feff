package dev.ordeal.virtual.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SchedulerTest extends TwoMachines {
    SchedulerTest() {
        super(1);
    }

    /// A thread that says its name in each of its steps.
    private static final class Talker extends Strand {
        private final TwoMachines machines;
        private final Scheduler scheduler;
        private final String name;
        private int left;

        Talker(TwoMachines machines, Node node, String name, int steps) {
            super(node, machines.world.scheduler.newNumber());
            this.machines = machines;
            this.scheduler = machines.world.scheduler;
            this.name = name;
            this.left = steps;
            scheduler.begins(this);
            scheduler.ready(this);
        }

        @Override
        protected void run() {
            machines.see(name);
            if (--left > 0) {
                scheduler.ready(this);
            } else {
                scheduler.ends(this);
            }
        }

        @Override
        protected void killed() {
            machines.see(name + " was killed");
        }

        @Override
        protected String name() {
            return name;
        }

        @Override
        protected String place() {
            return left + " left";
        }
    }

    @Test
    void timersHappenInTheirOrder() {
        at(3 * SECOND, () -> see("third"));
        at(SECOND, () -> see("first"));
        at(SECOND, () -> see("second, asked later"));
        at(9 * SECOND, () -> see("too late"));
        run(5 * SECOND);
        assertThat(seen).containsExactly("first", "second, asked later", "third");
        assertThat(world.nanos()).isEqualTo(5 * SECOND);
    }

    @Test
    void aCancelledTimerDoesNothing() {
        Timers.Timer timer = world.after(one, SECOND, () -> see("no"));
        assertThat(timer.isOver()).isFalse();
        timer.cancel();
        run(2 * SECOND);
        assertThat(seen).isEmpty();
        assertThat(timer.isOver()).isTrue();
    }

    @Test
    void timersDieWithTheirNode() {
        var unused = world.after(one, 2 * SECOND, () -> see("one"));
        unused = world.after(two, 2 * SECOND, () -> see("two"));
        at(SECOND, () -> world.crash(one));
        run(3 * SECOND);
        assertThat(seen).containsExactly("two");
    }

    @Test
    void theSeedDecidesWhoGoesOn() {
        List<List<String>> runs = new ArrayList<>();
        for (long seed : new long[] {1, 1, 2}) {
            TwoMachines other = new TwoMachines(seed) {};
            for (String name : List.of("a", "b", "c")) {
                var _ = new Talker(other, other.one, name, 5);
            }
            other.run(SECOND);
            runs.add(other.seen);
        }
        assertThat(runs.get(0)).isEqualTo(runs.get(1)).isNotEqualTo(runs.get(2));
        assertThat(runs.get(2)).containsExactlyInAnyOrderElementsOf(runs.get(0));
    }

    @Test
    void aPausedProcessGoesOnWhereItWas() {
        var _ = new Talker(this, one, "one", 2);
        world.pause(one, true);
        at(SECOND, () -> see("nothing yet"));
        at(2 * SECOND, () -> world.pause(one, false));
        run(3 * SECOND);
        assertThat(seen).containsExactly("nothing yet", "one", "one");
    }

    @Test
    void aCrashEndsAllStrandsOfItsNode() {
        world.pause(one, true);
        var unused = new Talker(this, one, "one", 1);
        unused = new Talker(this, two, "two", 1);
        at(SECOND, () -> world.crash(one));
        at(2 * SECOND, () -> world.pause(one, false));
        run(3 * SECOND);
        assertThat(seen).containsExactly("two", "one was killed");
        assertThat(world.scheduler.waiting()).isEmpty();
    }

    @Test
    void whoWaitsIsNamedWithItsPlace() {
        world.pause(one, true);
        var _ = new Talker(this, one, "main", 3);
        run(SECOND);
        assertThat(world.scheduler.waiting()).containsExactly("one/main#0 at 3 left");
    }
}
