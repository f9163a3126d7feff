package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTNOHAND;
import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTSYS;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.SignalState;

/// What a signal does to a call that waits. Mostly the call is answered with a request to restart it, which the kernel heeds after the
/// handler.
final class Interruption {
    private Interruption() {}

    /// The answer; `BLOCKED` if no signal ends the wait.
    static Result of(LinuxThread thread) {
        if (thread.signalsSeen == thread.process.signalsSent || thread.waitsForDisk) {

            return BLOCKED;
        }
        SignalState state = SignalState.of(thread.process.hostPid, thread.hostTid);
        if (state.pending() == 0) {
            thread.signalsSeen = thread.process.signalsSent;
            return BLOCKED;
        }
        WaitMask mask = WaitMask.of(thread);
        long masked = mask == null ? 0 : thread.memory().i64(mask.address());
        long admitted = ~(state.blocked() | masked);
        if ((state.own() & admitted) != 0 || isChosen(thread, state.shared() & admitted)) {
            thread.writeTimeLeft();
            if (thread.process.threadsBegun > 1) {
                // The kernel may have chosen another thread. A stop makes this one look for
                // signals.
                thread.holdAfterAnswer(() -> {});
            }
            // A handler cannot have a call restarted whose timeout would begin again.
            boolean isTimed = thread.onSignal == ERESTARTSYS && thread.hasDeadline();
            return thread.transferredOr(isTimed ? ERESTARTNOHAND : thread.onSignal);
        }
        if (mask == null || (state.pending() & state.blocked() & ~masked) == 0) {
            return BLOCKED;
        }
        thread.writeTimeLeft();
        mask.suspend(thread);
        return OK;
    }

    /// Whether this thread is to take a signal of its process. Linux prefers the first thread, and for the end of a child the one
    /// that started it; if that one blocks the signal, it takes the next that does not.
    private static boolean isChosen(LinuxThread thread, long signals) {
        LinuxProcess process = thread.process;
        for (int signal = 1; signal <= 64; signal++) {
            long bit = SignalState.bit(signal);
            if ((signals & bit) == 0) {
                continue;
            }
            LinuxThread preferred =
                    signal == SIGCHLD && process.lastMaker != null
                            ? process.lastMaker
                            : process.threads.get(process.hostPid);
            if (preferred == thread
                    || preferred == null
                    || preferred.isOver()
                    || (SignalState.of(process.hostPid, preferred.hostTid).blocked() & bit) != 0) {
                return true;
            }
        }
        return false;
    }
}
