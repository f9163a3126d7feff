package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.Registers;
import dev.ordeal.virtual.kernel.host.SignalState;
import dev.ordeal.virtual.kernel.process.PlacePatches.Patch;
import dev.ordeal.virtual.world.Breakpoint;
import dev.ordeal.virtual.world.Events;
import java.util.ArrayList;
import java.util.List;

/// Decides what becomes of the threads of a process that reach a [patched place][PlacePatches]: they are preempted, or go on as if the
/// patch were not there.
final class Preemptions {
    final PlacePatches patches;

    private final LinuxProcess process;

    /// The preempted goroutines that Go has taken off their threads, and that are preempted again when they get one.
    private final List<Preemption> switchedOut = new ArrayList<>();

    Preemptions(LinuxProcess process, PlacePatches patches) {
        this.process = process;
        this.patches = patches;
    }

    /// Handles a thread that ptrace has just interrupted outside of a system call. Returns false unless it spins at a patch.
    boolean handleArrival(LinuxThread thread) {
        Patch patch = patches.find(Registers.get(thread.hostTid, Registers.NEXT_INSTRUCTION));
        if (patch == null || isAboutToTakeSignal(thread)) {
            return false;
        }
        switchedOut.removeIf(each -> !each.isInForce());
        long stack = Registers.get(thread.hostTid, Registers.STACK_POINTER);
        for (Preemption earlier : switchedOut) {
            if (earlier.noteArrival(patch, stack)) {
                switchedOut.remove(earlier);
                earlier.park(thread);
                return true;
            }
        }
        boolean mayPreempt = process.mayBePreempted() && thread.suspendedBy == null;
        Breakpoint reached =
                mayPreempt ? events().report(process.program.eventAt(patch.place())) : null;
        if (reached == null) {
            pass(thread, patch);
        } else {
            new Preemption(thread, patch, stack, reached).park(thread);
        }
        return true;
    }

    /// Its handler has to run first, however soon the supervisor has looked. Otherwise runs would differ.
    private boolean isAboutToTakeSignal(LinuxThread thread) {
        SignalState signals = SignalState.of(process.hostPid, thread.hostTid);
        return (signals.pending() & ~signals.blocked()) != 0;
    }

    /// Lets a stopped thread get past a place. The patch stays only if somebody still waits for it.
    void pass(LinuxThread stopped, Patch patch) {
        patches.remove(stopped, patch);
        boolean isAwaited =
                events().awaits(process.program.eventAt(patch.place()))
                        || switchedOut.stream().anyMatch(each -> each.isAt(patch));
        if (isAwaited && process.mayBePreempted()) {
            Ptrace.step(stopped.hostTid);
            patches.add(stopped, patch);
        }
    }

    /// Notes that Go is about to take a preempted goroutine off its thread.
    void noteSwitchedOut(Preemption preemption) {
        switchedOut.add(preemption);
    }

    private Events events() {
        return process.program.events();
    }
}
