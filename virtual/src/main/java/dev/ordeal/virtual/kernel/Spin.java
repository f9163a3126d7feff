package dev.ordeal.virtual.kernel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A thread that waits for another one without a system call: it goes round in a loop until the other has changed something in memory. It
/// is known by its registers, which [go round][Rounds]. Wherever it was stopped, it is left at the place of the round where they are least, so that
/// runs do not differ by it. It goes one round further now and then, until it leaves the loop.
final class Spin {
    private static final int ONE_INSTRUCTION = 9;
    private static final byte PUSH_FLAGS = (byte) 0x9c;
    private static final int NEAR = 16;

    /// What has not gone round twice by then is taken for work.
    private static final int MOST_INSTRUCTIONS = 20_000;

    private static final long FIRST_PAUSE = 20_000;
    private static final long LONGEST_PAUSE = 1_000_000;

    private final byte[] place;

    /// Of a round. A thread that is not back at its place by then has left the loop.
    private final int mostInstructions;

    private long pause = FIRST_PAUSE;

    private Spin(byte[] place, int mostInstructions) {
        this.place = place;
        this.mostInstructions = mostInstructions;
    }

    /// Whether a stopped thread is near the instruction `pause`, by which loops tell the processor that they wait.
    static boolean pauses(LinuxThread thread) {
        long next = Registers.get(thread.id, Registers.NEXT_INSTRUCTION);
        long page = next & -SharedMemory.PAGE;
        long from = Math.max(page, next - NEAR);
        long to = Math.min(page + SharedMemory.PAGE, next + NEAR);
        byte[] code = thread.memory().bytes(from, (int) (to - from));
        for (int at = 1; at < code.length; at++) {
            if (code[at - 1] == (byte) 0xf3 && code[at] == (byte) 0x90) {
                return true;
            }
        }
        return false;
    }

    /// Looks whether a thread that the [Tracer] has stopped goes round.
    static @Nullable Spin of(LinuxThread thread) {
        Rounds rounds = new Rounds();
        byte[] now = registers(thread);
        for (int i = 0; now != null && i < MOST_INSTRUCTIONS; i++) {
            rounds.add(now);
            if (rounds.repeat()) {
                Spin spin = new Spin(rounds.least(), 2 * i);
                return spin.goesRound(thread) ? spin : null;
            }
            now = next(thread);
        }
        return null;
    }

    /// Lets it go to its place in the round.
    ///
    /// @return false if it has left the loop
    boolean goesRound(LinuxThread thread) {
        byte[] now = registers(thread);
        for (int i = 0; now != null && i < mostInstructions; i++) {
            now = next(thread);
            if (Arrays.equals(now, place)) {
                return true;
            }
        }
        return false;
    }

    /// How long the others go on until it looks again.
    long pauseNanos() {
        long nanos = pause;
        pause = Math.min(2 * pause, LONGEST_PAUSE);
        return nanos;
    }

    /// The registers of a stopped thread; null if it must be let go here: a system call comes next, or an instruction that would keep the mark
    /// of being stepped.
    private static byte @Nullable [] registers(LinuxThread thread) {
        byte[] code =
                thread.memory().bytes(Registers.get(thread.id, Registers.NEXT_INSTRUCTION), 2);
        boolean isCall = code[0] == 0x0f && code[1] == 0x05;
        boolean keepsFlags = code[0] == PUSH_FLAGS || code[1] == PUSH_FLAGS;
        return isCall || keepsFlags ? null : Registers.all(thread.id);
    }

    private static byte @Nullable [] next(LinuxThread thread) {
        long unused = Linux.call(SystemCall.PTRACE, ONE_INSTRUCTION, thread.id, 0, 0);
        Tracer.awaitStop(thread.id);
        return Tracer.stoppedAtStep() ? registers(thread) : null;
    }
}
