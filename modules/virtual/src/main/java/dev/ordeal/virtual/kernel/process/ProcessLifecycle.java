package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_CHILD_CLEARTID;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_FILES;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_THREAD;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VFORK;
import static dev.ordeal.virtual.kernel.abi.Clone.CLONE_VM;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;

import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Ptrace;
import dev.ordeal.virtual.kernel.host.SeccompNotifier;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.host.SignalState;
import dev.ordeal.virtual.kernel.host.Waiting;
import dev.ordeal.virtual.kernel.patch.Detours;
import dev.ordeal.virtual.kernel.patch.Preparation;
import dev.ordeal.virtual.kernel.patch.Tracee;
import dev.ordeal.virtual.kernel.patch.Vdso;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Begins and ends the threads and processes of a program. The kernel does that within the turn of whoever caused it, so that it always
/// comes at the same moment.
final class ProcessLifecycle {

    private final Program program;
    private final SeccompNotifier notifier;
    private final Handover handover;
    private final Processes processes;
    private final Futexes futexes;
    private @Nullable LinuxProcess firstProcess;

    ProcessLifecycle(
            Program program, SeccompNotifier notifier, Handover handover, Futexes futexes) {
        this.program = program;
        this.notifier = notifier;
        this.handover = handover;
        this.futexes = futexes;
        processes = program.processes();
    }

    /// The first call of the program is there.
    void begin(FdTable descriptors) {
        LinuxThread first = processes.first(notifier.receive(), descriptors);
        first.beginCall(notifier.last(first.arguments));
        firstProcess = first.process;
        first.ready();
    }

    LinuxProcess firstProcess() {
        return Objects.requireNonNull(firstProcess);
    }

    /// A new thread or process stands still until its maker has made its next call.
    boolean fork(LinuxThread thread, long flags, long childTid) {
        long cleared = (flags & CLONE_CHILD_CLEARTID) == 0 ? 0 : childTid;
        if (!handover.holdAtEvent(thread, thread.hostTid)) {
            return !thread.isOver();
        }
        int id = Ptrace.eventMessage(thread.hostTid);
        Ptrace.awaitStop(id);
        boolean sharesMemory = (flags & CLONE_VM) != 0;
        LinuxProcess owner =
                (flags & CLONE_THREAD) != 0
                        ? thread.process
                        : processes.child(thread, id, sharesMemory, (flags & CLONE_FILES) != 0);
        LinuxThread made = processes.add(owner, id);
        made.clearChildTid = cleared;
        Ptrace.detach(thread.hostTid);
        boolean goesOn = false;
        if ((flags & CLONE_VFORK) != 0) {
            owner.vforkParent = thread;
        } else {
            goesOn = handover.awaitCall(thread);
        }
        Ptrace.detach(id);
        handover.awaitTurn(made);
        return goesOn;
    }

    /// A new program is prepared before its first instruction.
    boolean exec(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (!handover.holdAtEvent(thread, process.hostPid)) {
            return !thread.isOver();
        }
        LinuxThread parent = process.vforkParent;
        process.vforkParent = null;
        resumeVforkParent(parent);
        if (process.over) {
            return false;
        }
        LinuxThread first = processes.exec(thread);
        Tracee tracee = new Tracee(process.hostPid, process.hostPid);
        Map<Integer, Long> auxv = Preparation.auxv(tracee);
        Vdso vdso = Vdso.install(tracee, auxv);
        Preparation.seed(tracee, auxv, program.random);
        LoadedProgram.equip(process, program.equipment);
        if (vdso == null) {
            Preparation.replaceCounters(tracee, process.scanned);
            Ptrace.detach(process.hostPid);
        } else {
            shareMemory(first, vdso, Detours.of(tracee, auxv));
        }
        handover.awaitTurn(first);
        return false;
    }

    /// The two calls by which a program gets the [SharedMemory] are no steps of the run. If it gets none, it asks for everything.
    private void shareMemory(LinuxThread first, Vdso vdso, @Nullable Detours detours) {
        int fd = first.process.freeFd(0);
        vdso.divertBeginning(fd, detours == null ? Vdso.CLOCK : Vdso.ALL);
        Ptrace.detach(first.hostTid);
        if (!handover.awaitCall(first)) {
            return;
        }
        var _ = notifier.addFd(first.notification, SharedMemory.FILE, false, fd);
        handover.answer(first, BY_KERNEL);
        if (!handover.awaitCall(first)) {
            return;
        }
        long shared = first.arguments[1];
        first.holdAfterAnswer(() -> {
            if (shared > 0) {
                vdso.leadTo(shared);
            }
            Preparation.replaceCounters(vdso.tracee(), first.process.scanned);
            if (shared > 0 && detours != null) {
                detours.leadTo(shared);
                first.process.batch = new Batch(first.process);
            }
        });
        handover.answer(first, BY_KERNEL);
    }

    // Ends

    void exitThread(LinuxThread thread) {
        LinuxProcess process = thread.process;
        if (process.threads.size() == 1) {
            exitProcess(thread);
            return;
        }
        if (thread.hostTid == process.hostPid) {
            retire(thread);
        } else {
            handover.answer(thread, BY_KERNEL);
            awaitGone("/proc/" + process.hostPid + "/task/" + thread.hostTid, thread.hostTid);
        }
        processes.remove(thread);
        if (thread.clearChildTid != 0) {
            futexes.wakeAll(thread, thread.clearChildTid);
        }
        futexes.wakeAtAbandonedLocks();
        if (process.lastMaker == thread) {
            // They may have asked for a signal at this moment.
            processes.children(process).forEach(program.signals::afterSignal);
        }
    }

    /// The memory and the files of a process are reached by its first thread. So that one only seems to end before the others.
    private static void retire(LinuxThread first) {
        first.process.retired = first;
        if (first.clearChildTid != 0) {
            first.memory().putInt(first.clearChildTid, 0);
        }
    }

    private static void awaitGone(String directory, int thread) {
        for (Waiting waiting = new Waiting(); Linux.exists(directory); ) {
            waiting.pause(thread, "end");
        }
    }

    /// A parent that has lent its memory is held meanwhile. It would go on a moment before the kernel tells it of the end.
    void exitProcess(LinuxThread thread) {
        LinuxProcess process = thread.process;
        LinuxThread vforkParent = process.vforkParent;
        if (vforkParent != null && !vforkParent.isOver() && Ptrace.seize(vforkParent.hostTid)) {
            Ptrace.interrupt(vforkParent.hostTid);
            vforkParent.isHeld = true;
        }
        handover.answer(thread, BY_KERNEL);
        if (process.retired != null && thread.call == SystemCall.EXIT) {
            notifier.answer(process.retired.notification, BY_KERNEL);
        }
        reap(process);
    }

    /// Whether the kernel has begun to end a process. It marks each thread at once; the mark goes after the thread has left its call.
    boolean isDying(LinuxProcess process) {
        LinuxThread calling =
                process.threads.values().stream()
                        .filter(LinuxThread::hasCalled)
                        .findFirst()
                        .orElse(null);
        SignalState state =
                SignalState.of(
                        process.hostPid, calling == null ? process.hostPid : calling.hostTid);
        return (state.pending() & SignalState.bit(SIGKILL)) != 0
                || (calling != null && !notifier.awaitsAnswer(calling.notification))
                || process.hasEnded(0);
    }

    /// A process cannot go on: waits for its end, and tells its parent.
    void reap(LinuxProcess process) {
        if (process.over) {
            return;
        }
        ProcessLifecycle owner = program.namespace.owner.lifecycle();
        if (owner.endsContainer(process)) {
            owner.endContainer();
            return;
        }
        awaitEnd(process);
        LinuxThread vforkParent = process.vforkParent;
        process.vforkParent = null;
        List<LinuxProcess> orphans = processes.children(process);
        processes.markEnded(process);
        if (processes.alive().isEmpty() && !program.hasJoined()) {
            program.finish();
            return;
        }
        futexes.wakeAtAbandonedLocks();
        program.tracers.releaseAllOf(process);
        notifyParent(process);
        if (process == firstProcess) {
            program.afterFirstProcess();
        }
        resumeVforkParent(vforkParent);
        for (LinuxProcess each : orphans) {
            if (program.namespace.isEnding) {
                return;
            }
            processes.reparent(each);
            if (each.over) {
                notifyParent(each);
            } else {
                program.signals.afterSignal(each); // It may have asked for a signal at this moment.
            }
        }
        if (processes.alive().isEmpty()) {
            program.finish();
        }
    }

    /// Kills all processes, and finishes the program.
    void killAll() {
        PidNamespace namespace = program.namespace;
        if (!program.hasJoined()) {
            namespace.isEnding = true;
            List.copyOf(namespace.commands).forEach(command -> command.lifecycle().killAll());
        } else if (!namespace.isEnding) {
            // One by one, so that process 1 hears of its orphans in the same order in each run.
            processes.alive().forEach(each -> program.signals.send(each, SIGKILL));
        }
        List<LinuxProcess> killed = processes.alive();
        // Linux drops the CPU time of a process that outlives process 1 of its namespace. So that
        // is killed last, unless the death of a child would let a parent return from vfork.
        int postponed =
                killed.stream().anyMatch(each -> each.vforkParent != null)
                        ? 0
                        : Math.min(1, killed.size());
        killOnHost(killed.subList(postponed, killed.size()));
        killOnHost(killed.subList(0, postponed));
        killed.forEach(processes::markEnded);
        program.finish();
    }

    private static void killOnHost(List<LinuxProcess> killed) {
        for (LinuxProcess each : killed) {
            if (!each.hasEnded(0)) {
                var _ = Linux.call(SystemCall.KILL, each.hostPid, SIGKILL, 0);
            }
        }
        killed.reversed().forEach(ProcessLifecycle::awaitEnd); // Process 1 ends last.
    }

    private static void awaitEnd(LinuxProcess process) {
        process.awaitEnd();
        if (process.batch != null) {
            var _ = process.batch.close();
        }
    }

    /// Whether a dying process is the entry point, or dies because that does.
    private boolean endsContainer(LinuxProcess dying) {
        return program.container != null && (dying == firstProcess || isDying(firstProcess()));
    }

    /// The entry point is exiting. It must not be killed with the others, which would replace its exit code.
    private void endContainer() {
        LinuxProcess first = firstProcess();
        for (Waiting waiting = new Waiting(); !first.hasEnded(0); ) {
            reapTracedThreads();
            waiting.pause(first.hostPid, "end");
        }
        killAll();
    }

    /// The kernel completes the exit of process 1 only when all others are gone, also those that ptrace holds.
    void reapTracedThreads() {
        program.namespace.alive().forEach(LinuxProcess::reapThreads);
    }

    /// The launcher takes note of the end of an orphan, in real time. Until then a script that waits for a daemon would still find it.
    private void notifyParent(LinuxProcess ended) {
        program.signals.notifyParent(ended);
        if (ended.parent == null) {
            awaitGone("/proc/" + ended.hostPid, ended.hostPid);
        }
    }

    /// A thread that has lent its memory to a child goes on.
    private void resumeVforkParent(@Nullable LinuxThread vforkParent) {
        if (vforkParent == null || vforkParent.isOver()) {
            return;
        }
        if (vforkParent.isHeld) {
            vforkParent.isHeld = false;
            Ptrace.awaitStop(vforkParent.hostTid);
            Ptrace.detachWithSignal(vforkParent.hostTid);
        }
        handover.awaitTurn(vforkParent);
    }
}
