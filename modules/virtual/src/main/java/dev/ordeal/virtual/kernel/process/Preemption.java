package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.process.PlacePatches.Patch;
import dev.ordeal.virtual.world.Breakpoint;
import dev.ordeal.virtual.world.StoppedCall;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A thread or a goroutine that has reached a breakpoint at a place. It is *parked*: the supervisor saves its registers and makes it call
/// `sched_yield`, in which it waits like any other thread. Its registers are restored with the answer.
///
/// Go has one processor in a simulation, so its other goroutines run only after the runtime has noticed the delay, and has preempted this
/// one with `SIGURG`. It gets a thread again as soon as they wait, and is then parked again, until the fault is lifted.
final class Preemption {
    private static final int SYSCALL_BYTES = 2;

    /// Each goroutine that passes the place of a preempted one costs about a millisecond. After so many, that one goes on.
    private static final int MAX_PASSES = 50;

    private final LinuxProcess process;
    private final Patch patch;
    private final Breakpoint breakpoint;

    /// Its stack pointer, by which a goroutine is recognized on any thread.
    private final long stack;

    /// Null until the breakpoint has been told.
    private @Nullable StoppedCall stopped;

    private byte[] registers = {};

    // For the report of what has run meanwhile
    private final long beganNanos;
    private final List<LinuxThread> otherThreads;
    private final int threadsBegunBefore;
    private boolean wasSwitchedOut;
    private int passes;

    Preemption(LinuxThread thread, Patch patch, long stack, Breakpoint breakpoint) {
        process = thread.process;
        this.patch = patch;
        this.stack = stack;
        this.breakpoint = breakpoint;
        beganNanos = process.program.nanos();
        otherThreads = process.threads.values().stream().filter(each -> each != thread).toList();
        threadsBegunBefore = process.threadsBegun;
    }

    /// Parks a thread that ptrace has stopped at the place.
    void park(LinuxThread thread) {
        registers = Registers.general(thread.hostTid);
        thread.preemption = this;
        Registers.set(thread.hostTid, Registers.NEXT_INSTRUCTION, findSyscallInstruction(thread));
        Registers.set(thread.hostTid, Registers.NEXT_CALL, SystemCall.SCHED_YIELD.number);
    }

    /// A new thread has made no call yet, but the one that started it has.
    private long findSyscallInstruction(LinuxThread thread) {
        LinuxThread caller =
                process.threads.values().stream()
                        .filter(LinuxThread::hasCalled)
                        .findFirst()
                        .orElse(thread);
        return caller.returnsTo - SYSCALL_BYTES;
    }

    /// Returns the general registers that the parked thread had at the place.
    byte[] registers() {
        return registers;
    }

    /// Answers the call in which a thread is parked.
    Result answer(LinuxThread thread) {
        if (stopped == null) {
            stopped = process.program.events().stop(breakpoint, thread, null, null);
            stopped.markAsAtPlace(this::describe);
            thread.ready();
            return BLOCKED;
        }
        boolean isPreempted = stopped.isPreempted();
        if (isPreempted && !thread.isToBePreempted) {
            return BLOCKED;
        }
        thread.preemption = null;
        thread.holdAfterAnswer(() -> {
            Registers.setGeneral(thread.hostTid, registers);
            if (isPreempted) {
                switchOut(thread);
            } else {
                process.preemptions.pass(thread, patch);
            }
        });
        return OK;
    }

    private void switchOut(LinuxThread thread) {
        wasSwitchedOut = true;
        process.preemptions.noteSwitchedOut(this);
        process.preemptions.patches.add(thread, patch);
        thread.deliverGoPreemption();
    }

    boolean isInForce() {
        return stopped != null && stopped.isPreempted() && passes < MAX_PASSES;
    }

    boolean isAt(Patch other) {
        return patch.address() == other.address();
    }

    /// Notes that a goroutine has reached a patch while this one is switched out, and returns whether it is this one.
    boolean noteArrival(Patch reached, long stackPointer) {
        if (isAt(reached) && stackPointer != stack) {
            passes++;
        }
        return isAt(reached) && stackPointer == stack;
    }

    /// Returns `in main.update at store.go:12; meanwhile other goroutines ran`.
    private String describe() {
        String line = patch.file().findLine(patch.place());
        return "in %s%s; meanwhile %s"
                .formatted(
                        patch.place().name().function(),
                        line.isEmpty() ? "" : " at " + line,
                        describeOthers());
    }

    private String describeOthers() {
        if (wasSwitchedOut) {
            return "other goroutines ran"
                    + (passes == 0 ? "" : ", and " + passes + " passed that place");
        }
        long count =
                otherThreads.stream().filter(each -> each.hasRunSince(beganNanos)).count()
                        + (process.threadsBegun - threadsBegunBefore);
        return count == 1
                ? "one other thread ran"
                : (count == 0 ? "no" : count) + " other threads ran";
    }
}
