package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.host.SharedMemory.CYCLES;

import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.SharedMemory;

/// The time as programs read it without a system call, by `clock-MACHINE.S`. Each look moves it by about a microsecond, as the work between two looks
/// does on a real machine. A clock that stood still would hold up programs that do more and more until it has moved.
///
/// The cycle counter runs at 1 GHz with this clock, and most readings of it add one more cycle.
final class SharedClock {
    // In the [SharedMemory]
    private static final int NOW = 0;
    private static final int TURN_END = 8;
    private static final int WALL_AHEAD = 16;

    /// A later look is a system call, at which others go on. A loop may wait for them.
    private static final long LONGEST_TURN = 250_000;

    /// No program gets further without a call, unless it writes where it must not.
    private static final long MOST_AHEAD = 2 * LONGEST_TURN;

    private static final Scratch CLOCK = SharedMemory.BYTES;

    private final Program program;

    /// The cycles that the readings of this program have added.
    private long cyclesAhead;

    SharedClock(Program program) {
        this.program = program;
    }

    /// Shows the time of this program's machine from now on.
    void beginTurn() {
        long nanos = program.nanos();
        CLOCK.putLong(NOW, nanos).putLong(TURN_END, nanos + LONGEST_TURN);
        CLOCK.putLong(CYCLES, nanos + cyclesAhead);
        CLOCK.putLong(WALL_AHEAD, program.clock.wallNanos() - nanos);
    }

    /// Before a thread goes on: its call has taken time.
    void publish() {
        long passed = Math.max(0, program.nanos() - CLOCK.getLong(NOW));
        CLOCK.putLong(NOW, CLOCK.getLong(NOW) + passed)
                .putLong(CYCLES, CLOCK.getLong(CYCLES) + passed);
    }

    /// After a thread has stopped: the world catches up with its looks.
    void catchUp() {
        cyclesAhead = Math.max(cyclesAhead, CLOCK.getLong(CYCLES) - CLOCK.getLong(NOW));
        catchUp(CLOCK.getLong(NOW));
    }

    void catchUp(long nanos) {
        program.advanceClock(Math.clamp(nanos - program.nanos(), 0, MOST_AHEAD));
    }
}
