package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Registers;
import org.jspecify.annotations.Nullable;

/// The signals that a thread blocks during one call only, as `ppoll` and its relatives allow. The kernel cannot carry out such a call,
/// because it knows nothing of our descriptors. So when a signal comes that only this mask lets in, the thread calls `sigsuspend` instead,
/// which ends in the same way.
///
/// @param first an argument of the call, as is `second`: the program expects to find them in their registers afterwards
record WaitMask(long address, int call, long first, long second) {
    private static final int CALL_BYTES = Architecture.pick(2, 4);

    /// That of a thread's call; null if it has none.
    static @Nullable WaitMask of(LinuxThread thread) {
        return thread.sigmask == 0
                ? null
                : new WaitMask(
                        thread.sigmask,
                        thread.call.number,
                        thread.arguments[0],
                        thread.arguments[1]);
    }

    /// After its answer, the thread calls `sigsuspend` with this mask.
    void suspend(LinuxThread thread) {
        thread.suspendedBy = this;
        thread.holdAfterAnswer(() -> {
            Registers.set(
                    thread.hostTid, Registers.NEXT_INSTRUCTION, thread.returnsTo - CALL_BYTES);
            Registers.set(thread.hostTid, Registers.NEXT_CALL, SystemCall.RT_SIGSUSPEND.number);
            Registers.set(thread.hostTid, Registers.FIRST_ARGUMENT, address);
            Registers.set(thread.hostTid, Registers.SECOND_ARGUMENT, Long.BYTES);
        });
    }

    /// After `sigsuspend` and before the handler, the thread seems to come from its own call.
    void resume(LinuxThread thread) {
        thread.suspendedBy = null;
        thread.holdAfterAnswer(() -> {
            Registers.set(thread.hostTid, Registers.RESTARTED_CALL, call);
            Registers.set(thread.hostTid, Registers.FIRST_ARGUMENT, first);
            Registers.set(thread.hostTid, Registers.SECOND_ARGUMENT, second);
        });
    }
}
