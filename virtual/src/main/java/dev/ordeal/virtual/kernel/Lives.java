package dev.ordeal.virtual.kernel;

import java.util.List;

/// Begins and ends the threads and processes of a program. The kernel does that within the turn of whoever caused it, so that it always
/// comes at the same moment.
final class Lives {
    // Of clone
    private static final int SHARES_MEMORY = 0x100;
    private static final int SHARES_DESCRIPTORS = 0x400;
    private static final int BORROWS_MEMORY = 0x4000;
    private static final int IS_THREAD = 0x10000;
    private static final int CLEARS_AT_END = 0x200000;

    private final LinuxProgram program;
    private final Filter filter;
    private final Handover handover;
    private final Processes processes;
    private final Futexes futexes;

    Lives(LinuxProgram program, Filter filter, Handover handover, Futexes futexes) {
        this.program = program;
        this.filter = filter;
        this.handover = handover;
        this.futexes = futexes;
        processes = program.processes();
    }

    /// The first call of the program is there.
    void begins(Descriptors descriptors) {
        LinuxThread first = processes.first(filter.receive(), descriptors);
        filter.tell(first);
        first.ready();
    }

    /// A new thread or process stands still until its maker has made its next call.
    boolean forks(LinuxThread thread) {
        long flags =
                switch (thread.call) {
                    case SystemCall.CLONE -> thread.arguments[0];
                    case SystemCall.VFORK -> SHARES_MEMORY | BORROWS_MEMORY;
                    default -> 0;
                };
        long cleared = (flags & CLEARS_AT_END) == 0 ? 0 : thread.arguments[3];
        if (!handover.holds(thread, thread.id)) {
            return !thread.isOver();
        }
        int id = Tracer.message(thread.id);
        Tracer.awaitStop(id);
        boolean sharesMemory = (flags & SHARES_MEMORY) != 0;
        LinuxProcess owner =
                (flags & IS_THREAD) != 0
                        ? thread.process
                        : processes.child(
                                thread, id, sharesMemory, (flags & SHARES_DESCRIPTORS) != 0);
        LinuxThread made = processes.add(owner, id);
        made.clearedAtEnd = cleared;
        Tracer.letGo(thread.id);
        boolean goesOn = false;
        if ((flags & BORROWS_MEMORY) != 0) {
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
        handover.awaitTurn(parent);
        LinuxThread first = processes.executes(thread);
        Preparation.of(process, program.random);
        LoadedProgram.equip(process, program.equipment);
        program.tellsTime(process);
        Detours detours = Detours.of(process);
        if (detours == null) {
            Tracer.letGo(process.id);
        } else {
            beginsBatches(first, detours);
        }
        handover.awaitTurn(first.isOver() ? null : first);
        return false;
    }

    /// The two calls by which a program gets the memory of its batches are no steps of the run.
    private void beginsBatches(LinuxThread first, Detours detours) {
        int descriptor = detours.divertBeginning();
        Tracer.letGo(first.id);
        if (!handover.awaitCall(first)) {
            return;
        }
        int unused = filter.add(first, Batch.FILE, false, descriptor);
        handover.answer(first, Calls.BY_KERNEL);
        if (handover.awaitCall(first)) {
            long shared = first.arguments[1];
            if (shared > 0) {
                detours.leadTo(shared);
                first.process.batch = new Batch(first.process);
            }
            handover.answer(first, Calls.BY_KERNEL);
        }
    }

    // Ends

    void exits(LinuxThread thread) {
        LinuxProcess process = thread.process;
        handover.answer(thread, Calls.BY_KERNEL);
        if (process.threads.size() == 1) {
            ended(process);
            return;
        }
        processes.remove(thread);
        for (Waiting waiting = new Waiting(); !hasEnded(thread); ) {
            waiting.pause(thread.id, "end");
        }
        if (thread.clearedAtEnd != 0) {
            futexes.wakeAll(thread, thread.clearedAtEnd);
        }
    }

    /// The first thread stays in `/proc` as long as its process.
    private static boolean hasEnded(LinuxThread thread) {
        int process = thread.process.id;
        return (thread.id == process && thread.realState() == 'Z')
                || !Linux.exists("/proc/" + process + "/task/" + thread.id);
    }

    boolean isDying(LinuxProcess process) {
        return process.hasEnded(0)
                || process.threads.values().stream().anyMatch(each -> !filter.awaitsAnswer(each));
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
        handover.awaitTurn(borrowedFrom);
        if (processes.alive().isEmpty()) {
            program.over();
            return;
        }
        futexes.wakeEverybody();
        tellsParent(process);
        for (LinuxProcess each : orphans) {
            processes.adopted(each);
            if (each.over) {
                tellsParent(each);
            } else {
                program.signals.sent(each, 0); // It may have asked for a signal at this moment.
            }
        }
    }

    /// The launcher takes note of the end of an orphan, in real time. Until then a script that waits for a daemon would still find it.
    private void tellsParent(LinuxProcess ended) {
        program.signals.tellsParent(ended);
        Waiting waiting = new Waiting();
        while (ended.parent == null && Linux.exists("/proc/" + ended.id)) {
            waiting.pause(ended.id, "go");
        }
    }
}
