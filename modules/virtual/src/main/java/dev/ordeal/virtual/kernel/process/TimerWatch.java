package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.world.ProgramTimers;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Reports the deadlines of one thread or interval timer to [ProgramTimers]. An event loop waits for the same deadline again after each
/// event, which is not another timer.
final class TimerWatch {
    private static final int MAX_PENDING = 64;

    private final NavigableMap<Long, ProgramTimers.Counter> pending = new TreeMap<>();

    /// Returns what to fire if the deadline is reached.
    ProgramTimers.Counter await(Program program, long deadline) {
        if (!program.isWatched) {
            return new ProgramTimers.Counter();
        }
        long nanos = deadline - program.nanos();
        // It may have worked for a while since it read its clock.
        long slack = ProgramTimers.SLACK_NANOS + nanos / 1_000;
        var earlier = pending.ceilingEntry(deadline - slack);
        if (earlier != null && earlier.getKey() - slack <= deadline) {
            return earlier.getValue();
        }
        ProgramTimers.Counter counter = program.events().timers.set(program.name, nanos);
        if (ProgramTimers.rounded(nanos) > 0) {
            pending.put(deadline, counter);
            if (pending.size() > MAX_PENDING) {
                pending.pollFirstEntry();
            }
        }
        return counter;
    }
}
