package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_CHILD_CLEARTID;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_FILES;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_THREAD;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VFORK;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VM;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Begins and ends the threads and processes of a program. The kernel does that within the turn of whoever caused it, so that it always
/// comes at the same moment.
final class Lives {

    private final Program program;
    private final Filter filter;
    private final Handover handover;
    private final Processes processes;
    private final Futexes futexes;

    Lives(Program program, Filter filter, Handover handover, Futexes futexes) {
        this.program = program;
        this.filter = filter;
        this.handover = handover;
        this.futexes = futexes;
        processes = program.processes();
    }

    /// The first call of the program is there.
    void begins(Descriptors descriptors) {
        LinuxThread first = processes.first(filter.receive(), descriptors);
        first.calls(filter.last(first.arguments));
        first.ready();
    }

    /// A new thread or process stands still until its maker has made its next call.
    boolean forks(LinuxThread thread, long flags, long childTid) {
        long cleared = (flags & CLONE_CHILD_CLEARTID) == 0 ? 0 : childTid;
        if (!handover.holds(thread, thread.id)) {
            return !thread.isOver();
        }
        int id = Tracer.message(thread.id);
        Tracer.awaitStop(id);
        boolean sharesMemory = (flags & CLONE_VM) != 0;
        LinuxProcess owner =
                (flags & CLONE_THREAD) != 0
                        ? thread.process
                        : processes.child(thread, id, sharesMemory, (flags & CLONE_FILES) != 0);
        LinuxThread made = processes.add(owner, id);
        made.clearedAtEnd = cleared;
        Tracer.letGo(thread.id);
        boolean goesOn = false;
        if ((flags & CLONE_VFORK) != 0) {
            owner.borrowedFrom = thread;
        } else {
            goesOn = handover.awaitCall(thread);
        }
        Tracer.letGo(id);
        handover.awaitTurn(made);
        return goesOn;
    }

    /// A new program is prepared before its first instruction.
    boolean executes(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (!handover.holds(thread, process.id)) {
            return !thread.isOver();
        }
        LinuxThread parent = process.borrowedFrom;
        process.borrowedFrom = null;
        givesBack(parent);
        LinuxThread first = processes.executes(thread);
        Map<Integer, Long> facts = Preparation.facts(process);
        KernelFunctions functions = KernelFunctions.replaced(process, facts);
        Preparation.of(process, facts, program.random);
        LoadedProgram.equip(process, program.equipment);
        if (functions == null) {
            Tracer.letGo(process.id);
        } else {
            sharesMemory(first, functions, Detours.of(process, facts));
        }
        handover.awaitTurn(first.isOver() ? null : first);
        return false;
    }

    /// The two calls by which a program gets the [SharedMemory] are no steps of the run. If it gets none, it asks for everything.
    private void sharesMemory(
            LinuxThread first, KernelFunctions functions, @Nullable Detours detours) {
        int descriptor = first.process.freeDescriptor(0);
        functions.divertBeginning(
                descriptor, detours == null ? KernelFunctions.CLOCK : KernelFunctions.ALL);
        Tracer.letGo(first.id);
        if (!handover.awaitCall(first)) {
            return;
        }
        int unused = filter.add(first.notification, SharedMemory.FILE, false, descriptor);
        handover.answer(first, BY_KERNEL);
        if (!handover.awaitCall(first)) {
            return;
        }
        long shared = first.arguments[1];
        if (shared > 0) {
            functions.leadTo(shared);
            if (detours != null) {
                detours.leadTo(shared);
                first.process.batch = new Batch(first.process);
            }
        }
        handover.answer(first, BY_KERNEL);
    }

    // Ends

    void exits(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (process.threads.size() == 1) {
            exitsProcess(thread);
            return;
        }
        if (thread.id == process.id) {
            retire(thread);
        } else {
            handover.answer(thread, BY_KERNEL);
            awaitGone("/proc/" + process.id + "/task/" + thread.id, thread.id);
        }
        processes.remove(thread);
        if (thread.clearedAtEnd != 0) {
            futexes.wakeAll(thread, thread.clearedAtEnd);
        }
        futexes.wakeAtAbandonedLocks();
        if (process.lastMaker == thread) {
            // They may have asked for a signal at this moment.
            processes.children(process).forEach(program.signals::sent);
        }
    }

    /// The memory and the files of a process are reached by its first thread. So that one only seems to end before the others.
    private static void retire(LinuxThread first) {
        first.process.retired = first;
        if (first.clearedAtEnd != 0) {
            first.memory().putInt(first.clearedAtEnd, 0);
        }
    }

    private static void awaitGone(String folder, int thread) {
        for (Waiting waiting = new Waiting(); Linux.exists(folder); ) {
            waiting.pause(thread, "end");
        }
    }

    /// A parent that has lent its memory is held meanwhile. It would go on a moment before the kernel tells it of the end.
    void exitsProcess(LinuxThread thread) {
        LinuxProcess process = thread.process;
        LinuxThread lender = process.borrowedFrom;
        if (lender != null && !lender.isOver() && Tracer.seize(lender.id)) {
            Tracer.interrupt(lender.id);
            lender.isHeld = true;
        }
        handover.answer(thread, BY_KERNEL);
        if (process.retired != null && thread.call == SystemCall.EXIT) {
            filter.answer(process.retired.notification, BY_KERNEL);
        }
        ended(process);
    }

    /// Whether the kernel has begun to end a process. It marks each thread at once; the mark goes after the thread has left its call.
    boolean isDying(LinuxProcess process) {
        LinuxThread calling =
                process.threads.values().stream()
                        .filter(LinuxThread::hasCalled)
                        .findFirst()
                        .orElse(null);
        SignalState state = SignalState.of(process.id, calling == null ? process.id : calling.id);
        return (state.pending() & SignalState.bit(SIGKILL)) != 0
                || (calling != null && !filter.awaitsAnswer(calling.notification))
                || process.hasEnded(0);
    }

    /// A process cannot go on: waits for its end, and tells its parent.
    void ended(LinuxProcess process) {
        if (process.over) {
            return;
        }
        process.awaitEnd();
        if (process.batch != null) {
            int unused = process.batch.close();
        }
        LinuxThread borrowedFrom = process.borrowedFrom;
        process.borrowedFrom = null;
        List<LinuxProcess> orphans = processes.children(process);
        processes.ended(process);
        if (processes.alive().isEmpty()) {
            program.over();
            return;
        }
        futexes.wakeEverybody();
        tellsParent(process);
        givesBack(borrowedFrom);
        for (LinuxProcess each : orphans) {
            processes.adopted(each);
            if (each.over) {
                tellsParent(each);
            } else {
                program.signals.sent(each); // It may have asked for a signal at this moment.
            }
        }
    }

    /// The launcher takes note of the end of an orphan, in real time. Until then a script that waits for a daemon would still find it.
    private void tellsParent(LinuxProcess ended) {
        program.signals.tellsParent(ended);
        if (ended.parent == null) {
            awaitGone("/proc/" + ended.id, ended.id);
        }
    }

    /// A thread that has lent its memory to a child goes on.
    private void givesBack(@Nullable LinuxThread lender) {
        if (lender == null || lender.isOver()) {
            return;
        }
        if (lender.isHeld) {
            lender.isHeld = false;
            Tracer.awaitStop(lender.id);
            Tracer.letGoWithSignal(lender.id);
        }
        handover.awaitTurn(lender);
    }
}
