package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.patch.InstructionSet;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A thread that waits for another one without a system call: it goes round in a loop until the other has changed something in memory. It
/// is known by its registers, which [go round][Rounds]. Wherever it was stopped, it is left at the same place of the round, so that runs do not
/// differ by it. It goes one round further now and then, until it leaves the loop.
final class BusyLoop {
    private static final int NEAR = 16;

    /// What has not gone round twice by then is taken for work.
    private static final int MOST_INSTRUCTIONS = 20_000;

    private static final long FIRST_PAUSE = 20_000;

    /// What comes back in each round.
    enum Kind {
        /// All registers.
        STILL(1_000_000, Long.MAX_VALUE),

        /// Only the instructions, as in a loop that counts its rounds. Long work looks the same, so it runs freely again after a while.
        COUNTS(64_000_000, 1_000_000_000);

        private final long longestPause;
        private final long mostNanos;

        Kind(long longestPause, long mostNanos) {
            this.longestPause = longestPause;
            this.mostNanos = mostNanos;
        }

        private byte[] step(byte[] registers) {
            return this == STILL ? registers : Registers.place(registers);
        }
    }

    final Kind kind;
    final byte[] place;

    /// A thread that is not back at its place by then has left the loop.
    private final int mostInstructions;

    private long pause = FIRST_PAUSE;
    private long paused;

    private BusyLoop(Kind kind, Rounds rounds) {
        this.kind = kind;
        place = rounds.place();
        mostInstructions = 4 * rounds.length() + 128;
    }

    /// Whether a stopped thread is near an instruction such as `pause`, by which loops tell the processor that they wait.
    static boolean pauses(LinuxThread thread) {
        long next = Registers.get(thread.hostTid, Registers.NEXT_INSTRUCTION);
        long page = next & -SharedMemory.PAGE;
        long from = Math.max(page, next - NEAR);
        long to = Math.min(page + SharedMemory.PAGE, next + NEAR);
        return InstructionSet.CURRENT.hasPause(thread.memory().bytes(from, (int) (to - from)));
    }

    /// Looks whether a thread that ptrace has stopped goes round.
    static @Nullable BusyLoop of(LinuxThread thread) {
        Rounds states = new Rounds();
        Rounds places = new Rounds();
        byte[] now = registers(thread);
        for (int i = 0; now != null && i < MOST_INSTRUCTIONS; i++) {
            states.add(now);
            places.add(Kind.COUNTS.step(now));
            if (states.repeat()) {
                return atItsPlace(thread, new BusyLoop(Kind.STILL, states));
            }
            now = next(thread);
        }
        boolean counts = now != null && places.repeat();
        return counts ? atItsPlace(thread, new BusyLoop(Kind.COUNTS, places)) : null;
    }

    private static @Nullable BusyLoop atItsPlace(LinuxThread thread, BusyLoop loop) {
        return loop.goesRound(thread) ? loop : null;
    }

    /// Lets it go to its place in the round.
    ///
    /// @return false if it has left the loop, or is to run freely
    boolean goesRound(LinuxThread thread) {
        byte[] now = registers(thread);
        for (int i = 0; now != null && i < mostInstructions; i++) {
            now = next(thread);
            if (now != null && Arrays.equals(kind.step(now), place)) {
                return paused <= kind.mostNanos;
            }
        }
        return false;
    }

    /// How long the others go on until it looks again.
    long pauseNanos() {
        long nanos = pause;
        pause = Math.min(2 * pause, kind.longestPause);
        paused += nanos;
        return nanos;
    }

    /// The registers of a stopped thread; null if it must be let go here, such as before a system call or at a patched place.
    private static byte @Nullable [] registers(LinuxThread thread) {
        long next = Registers.get(thread.hostTid, Registers.NEXT_INSTRUCTION);
        return InstructionSet.CURRENT.canStep(thread.memory(), next)
                        && thread.process.preemptions.patches.find(next) == null
                ? Registers.all(thread.hostTid)
                : null;
    }

    private static byte @Nullable [] next(LinuxThread thread) {
        Ptrace.step(thread.hostTid);
        return Ptrace.stoppedAtStep() ? registers(thread) : null;
    }
}
