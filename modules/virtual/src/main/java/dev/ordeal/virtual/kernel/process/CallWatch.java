package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.world.Breakpoint;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.Events;
import dev.ordeal.virtual.world.StoppedCall;
import org.jspecify.annotations.Nullable;

/// Reports the events of one thread, and stops it at breakpoints. To stop after a call is to stop before the next one: nobody outside of the
/// process can tell the difference.
final class CallWatch {
    private final LinuxThread thread;
    private long reportedCall;

    /// Where it stops at its next call.
    private @Nullable Breakpoint passed;

    /// Where its present call was stopped.
    private @Nullable StoppedCall stopped;

    CallWatch(LinuxThread thread) {
        this.thread = thread;
    }

    /// Looks at the call that is about to be answered.
    ///
    /// @return whether it must wait for a later turn
    boolean stopAtBreakpoint() {
        Program program = thread.process.program;
        // A thread that ptrace holds, or that is about to take a signal, must keep its turn.
        if (!program.isWatched
                || reportedCall == thread.callsMade()
                || thread.isHeld
                || thread.suspendedBy != null) {
            return false;
        }
        Events events = program.events();
        stopped = null;
        if (passed != null) {
            var _ = events.stop(passed, thread, null, null);
            passed = null;
            return true;
        }
        reportedCall = thread.callsMade();
        Event event = events.areWanted() ? CallEvents.of(thread) : null;
        Breakpoint reached = event == null ? null : events.report(event);
        if (reached == null || reached.isAfter) {
            passed = reached;
            return false;
        }
        int fd = (int) thread.arguments[0];
        FileDescription description = thread.process.fds.get(fd);
        stopped =
                description == null
                        ? events.stop(reached, thread, null, null)
                        : events.stop(
                                reached, thread, description.endpoint(), description.datagrams());
        return true;
    }

    boolean failsCall() {
        return stopped != null && stopped.fails() && reportedCall == thread.callsMade();
    }

    /// A [Batch] would carry out calls at which the thread may have to stop.
    boolean allowsBatch() {
        return passed == null && !thread.process.program.events().mayStopAtMessage();
    }
}
