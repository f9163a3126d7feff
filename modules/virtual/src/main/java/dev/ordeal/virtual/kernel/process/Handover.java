package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EFAULT;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOSYS;
import static dev.ordeal.virtual.kernel.abi.Errno.EPERM;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Errno.ERESTARTNOINTR;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.EPIPE_WITHOUT_SIGNAL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGSTOP;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.HostException;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.host.SeccompNotifier;
import dev.ordeal.virtual.kernel.host.Waiting;

/// Gives a thread its answer, and waits until it stands still again: at its next call, in a loop, or where ptrace holds it.
final class Handover {
    /// A thread whose calls are all [no steps][Program#isStep] is watched like one that makes none.
    private static final int ASIDES_BETWEEN_LOOKS = 32;

    /// In a process with patched places, a thread without a call is looked at after this time, and then after ever longer ones.
    private static final long FIRST_LOOK_NANOS = 100_000;

    private final Program program;
    private final SeccompNotifier notifier;

    Handover(Program program, SeccompNotifier notifier) {
        this.program = program;
        this.notifier = notifier;
    }

    /// Answers a call, and waits for the thread's next one.
    ///
    /// @return false if it makes none
    boolean resume(LinuxThread thread, Result result) {
        if (result == EPIPE) {
            program.signals.sendSigpipe(thread);
        }
        if (result != BY_KERNEL) {
            thread.process.preemptions.patches.addArmedAfterAnswer(thread);
        }
        answer(thread, result == EPIPE_WITHOUT_SIGNAL ? EPIPE : result);
        boolean hasCalled = awaitCall(thread);
        if (result == BY_KERNEL && !thread.isOver()) {
            thread.runAfterwards();
            program.inotifies.poll();
        }
        return hasCalled;
    }

    void answer(LinuxThread thread, Result answer) {
        program.sharedClock.publish();
        if (thread.isHeld) {
            Ptrace.interrupt(thread.hostTid);
        }
        if (thread.isHeld || thread.mayBeSignalled()) {
            awaitSleep(thread);
        }
        send(thread, answer);
        if (thread.isHeld) {
            Ptrace.awaitStop(thread.hostTid);
            thread.runAfterwards();
            Ptrace.detachWithSignal(thread.hostTid);
            thread.isHeld = false;
        }
    }

    private void send(LinuxThread thread, Result answer) {
        thread.markAnswered();
        thread.mayBeInKernel = answer == BY_KERNEL;
        notifier.answer(thread.notification, answer);
    }

    /// Lets a thread leave its call as if it had not made it yet, and stop there.
    void stopBeforeCall(LinuxThread thread) {
        var _ = Linux.call(SystemCall.TGKILL, thread.process.hostPid, thread.hostTid, SIGSTOP);
        if (thread.hasCalled()) {
            awaitSleep(thread);
            notifier.answer(thread.notification, ERESTARTNOINTR);
        }
    }

    /// Stops a thread that waits for its answer, so that a task can use its registers, and lets it make its call again. If the task has
    /// not changed the call, its wait goes on with the same deadline.
    ///
    /// @return false if it makes no call
    boolean restartCall(LinuxThread thread, Runnable whileStopped) {
        thread.holdAfterAnswer(whileStopped);
        if (!thread.isHeld) {
            throw new HostException("stop a thread", "ptrace", EPERM);
        }
        thread.expectRestart();
        answer(thread, ERESTARTNOINTR);
        return awaitCall(thread);
    }

    /// A signal wakes a thread in its call for a moment. Older kernels drop an answer that comes just then, and the call is made twice.
    private static void awaitSleep(LinuxThread thread) {
        for (Waiting waiting = new Waiting(); thread.realState() == 'R'; ) {
            waiting.pause(thread.hostTid, "wait for its answer");
        }
    }

    // Waiting for the next call

    /// Takes a call that is there. If another thread made it than the one that runs, that one gets a turn later.
    private void receive(LinuxThread running) {
        int hostTid = notifier.receive();
        LinuxThread caller = program.processes().thread(hostTid);
        if (caller == null) {
            if (hostTid > 0) {
                // Without an answer, whoever waits for that thread would wait for ever.
                program.log(
                        "a thread that the simulation does not know made a call: returned ENOSYS");
                notifier.answer(notifier.last(new long[0]).id(), ENOSYS);
            }
            return;
        }
        caller.beginCall(notifier.last(caller.arguments));
        if (!program.isStep(caller)) {
            send(caller, answerAside(caller));
        } else if (caller != running) {
            caller.ready();
        }
    }

    private Result answerAside(LinuxThread caller) {
        try {
            return program.dispatch(caller);
        } catch (Memory.BadAddress | Memory.Gone e) {
            return EFAULT;
        }
    }

    /// Waits until a thread has made its next call. Nothing else of any program runs meanwhile.
    ///
    /// @return false if its process ended instead, or if it waits for others without a call
    boolean awaitCall(LinuxThread thread) {
        NoSyscallWatchdog watchdog =
                null; // Nearly all calls come before the first look, and need no clocks.
        for (int looks = 1; !thread.hasCalled(); looks++) {
            int ready = looks % ASIDES_BETWEEN_LOOKS == 0 ? 0 : poll(thread);
            if ((ready & 1) != 0) {
                receive(thread);
            } else if (ready != 0) {
                program.lifecycle().reap(thread.process);
                return false;
            } else if (program.killIfOutOfMemory()) {
                return false;
            } else {
                if (thread.process.isInit()) {
                    program.lifecycle().reapTracedThreads();
                }
                watchdog = watchdog == null ? new NoSyscallWatchdog(thread) : watchdog;
                watchdog.tick();
                if (watchdog.maySpin()) {
                    if (holdInBusyLoop(thread, watchdog)) {
                        return false;
                    }
                    watchdog.postponeLook();
                }
            }
        }
        return true;
    }

    /// Waits for a call until the watchdog's next look, and meanwhile handles the patched places that the thread reaches.
    ///
    /// @return as [SeccompNotifier#poll]
    private int poll(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (process.preemptions.patches.isEmpty()) {
            return notifier.poll(process.pidfd, NoSyscallWatchdog.LOOK_MILLIS);
        }
        long ownCodeBefore = thread.mayBeInKernel ? thread.ownCodeNanos() : 0;
        long nanos = FIRST_LOOK_NANOS;
        while (nanos < NoSyscallWatchdog.LOOK_MILLIS * 1_000_000L) {
            int ready = notifier.pollNanos(process.pidfd, nanos);
            if (ready != 0) {
                return ready;
            }
            // A stop could cut short what the kernel does for its last call.
            thread.mayBeInKernel = thread.mayBeInKernel && thread.ownCodeNanos() == ownCodeBefore;
            nanos = !thread.mayBeInKernel && lookForPlace(thread) ? FIRST_LOOK_NANOS : 2 * nanos;
        }
        return 0;
    }

    /// Returns whether a running thread had reached a patched place.
    private static boolean lookForPlace(LinuxThread thread) {
        if (!stop(thread)) {
            return false;
        }
        boolean hasArrived =
                isStoppedInOwnCode(thread) && thread.process.preemptions.handleArrival(thread);
        Ptrace.detachWithSignal(thread.hostTid);
        return hasArrived;
    }

    /// Stops a running thread with ptrace, and returns false if that fails. A call that it makes meanwhile is not taken. Then the kernel
    /// stops it there, and lets it make the call again, so that this changes nothing in the run.
    private static boolean stop(LinuxThread thread) {
        if (!Ptrace.seize(thread.hostTid)) {
            return false;
        }
        Ptrace.interrupt(thread.hostTid);
        // A supervisor that yields in a loop loses its claim to the processor. The thread would
        // then spin at its next place for a whole time slice.
        if (thread.endsByItself() && Ptrace.sleepUntilStop(thread.hostTid)) {
            return true;
        }
        for (Waiting waiting = new Waiting(); !Ptrace.hasStopped(thread.hostTid); ) {
            waiting.pause(thread.hostTid, "stop");
            if (thread.process.hasEnded(0)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isStoppedInOwnCode(LinuxThread thread) {
        return Ptrace.stoppedAtEvent() && !Registers.isInCall(thread.hostTid);
    }

    void awaitTurn(LinuxThread thread) {
        if (!thread.isOver() && awaitCall(thread)) {
            thread.ready();
        }
    }

    /// Whether a thread waits for another one in a loop without calls. Then the others go on, and it looks again later.
    private boolean holdInBusyLoop(LinuxThread thread, NoSyscallWatchdog watchdog) {
        if (!stop(thread)) {
            return false;
        }
        boolean isInLoop =
                isStoppedInOwnCode(thread) && (watchdog.isLong() || BusyLoop.pauses(thread));
        BusyLoop loop = isInLoop ? BusyLoop.of(thread) : null;
        if (loop == null || !watchdog.isWaitingIn(loop)) {
            Ptrace.detachWithSignal(thread.hostTid);
            return false;
        }
        if (loop.kind == BusyLoop.Kind.COUNTS) {
            thread.countingLoops++;
            program.log(
                    thread
                            + " loops without a system call, so others go on. What it counts meanwhile may differ between runs");
        }
        thread.busyLoop = loop;
        thread.retryIn(loop.pauseNanos());
        return true;
    }

    /// Lets a thread look once more whether it can leave its loop.
    void stepBusyLoop(LinuxThread thread, BusyLoop loop) {
        if (thread.isToBePreempted) {
            thread.deliverGoPreemption();
        }
        if (loop.goesRound(thread)) {
            thread.retryIn(loop.pauseNanos());
            return;
        }
        thread.busyLoop = null;
        Ptrace.detachWithSignal(thread.hostTid);
        awaitTurn(thread);
    }

    /// Lets the kernel carry out a call, and holds the thread at the event that it leads to.
    ///
    /// @param stops the number that the thread has then
    /// @return false if the call failed, so that the thread made another one, or ended
    boolean holdAtEvent(LinuxThread thread, int stops) {
        if (!thread.isHeld && !Ptrace.seize(thread.hostTid)) {
            throw new HostException("hold a new program", "ptrace", EPERM);
        }
        thread.isHeld = false;
        answer(thread, BY_KERNEL);
        for (Waiting waiting = new Waiting(); ; ) {
            if (Ptrace.hasStopped(stops)) {
                if (Ptrace.stoppedAtEvent()) {
                    return true;
                }
                Ptrace.detachWithSignal(stops); // A signal came first, so the call failed.
                var _ = awaitCall(thread);
                return false;
            }
            waiting.pause(thread.hostTid, "finish " + thread.call);
            int ready = notifier.poll(thread.process.pidfd, 0);
            if ((ready & 1) != 0) {
                receive(thread);
                if (thread.hasCalled()) {
                    thread.isHeld = true;
                    return false;
                }
            } else if (ready != 0) {
                program.lifecycle().reap(thread.process);
                return false;
            }
        }
    }
}
