package dev.ordeal.virtual.world;

import static dev.ordeal.virtual.world.Nanos.MILLI;
import static dev.ordeal.virtual.world.Nanos.SECOND;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts the sleeps and timeouts of the watched programs. Counting changes nothing in a run.
public final class ProgramTimers {
    /// A program reads its clock a little before it waits, and rounds to milliseconds.
    public static final long SLACK_NANOS = 2 * MILLI;

    /// How often waits of one length began on a machine, and how often they ran out.
    ///
    /// @param nanos 0 for all waits that are short, or whose length is no round number
    public record Count(String machine, long nanos, int set, int fired) {}

    private record Key(String machine, long nanos) {}

    /// The waits of one length on one machine.
    public static final class Counter {
        private int set;
        private int fired;

        public void fire() {
            fired++;
        }
    }

    private final Map<Key, Counter> counters = new LinkedHashMap<>();

    /// The length that a programmer has probably written; 0 if it is short, or looks like the remainder of another wait.
    public static long rounded(long nanos) {
        if (nanos < 100 * MILLI - SLACK_NANOS || nanos > 86_400 * SECOND) {
            return 0;
        }
        long step = nanos < SECOND ? 50 * MILLI : nanos < 10 * SECOND ? SECOND / 2 : SECOND;
        long nearest = (nanos + step / 2) / step * step;
        return Math.abs(nearest - nanos) <= SLACK_NANOS ? nearest : 0;
    }

    public Counter set(String machine, long nanos) {
        Counter counter =
                counters.computeIfAbsent(new Key(machine, rounded(nanos)), key -> new Counter());
        counter.set++;
        return counter;
    }

    public List<Count> counts() {
        List<Count> counts = new ArrayList<>();
        counters.forEach((key, counter) ->
                counts.add(new Count(key.machine, key.nanos, counter.set, counter.fired)));
        return counts;
    }
}
