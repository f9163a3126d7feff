package dev.ordeal.virtual.agent;

import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/// Ordinary code that looks at clocks, for [MachineClockTest].
@SuppressWarnings("JavaUtilDate") // old code uses it
public final class ClockPrograms extends InSimulation {
    public static void main(String[] args) throws Exception {
        run(new ClockPrograms(), args[0]);
    }

    public void jumps() {
        VirtualNode one = sim().node("one");
        start(
                one,
                () -> {
                    Instant before = Instant.now();
                    one.clock.ahead(Duration.ofHours(1));
                    say(Duration.between(before, Instant.now()).toMinutes());
                    say((new Date().getTime() - before.toEpochMilli()) / 60_000);
                    start(
                            sim().restart(one),
                            () -> say(Duration.between(before, Instant.now()).toMinutes()));
                    start(
                            sim().node("two"),
                            () -> say(Duration.between(before, Instant.now()).toMinutes()));
                    Thread.sleep(10);
                    one.clock.ahead(Duration.ZERO);
                    say(Duration.between(before, Instant.now()).toMinutes());
                });
    }
}
