package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;

import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.SignalState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The processes and threads of a program.
public final class Processes {
    private final Program program;
    private final List<LinuxProcess> alive = new ArrayList<>();

    private final Map<Integer, LinuxThread> threads = new HashMap<>();
    private long spaces;

    Processes(Program program) {
        this.program = program;
    }

    public List<LinuxProcess> alive() {
        return List.copyOf(alive);
    }

    /// The living process that the program knows by this number.
    public @Nullable LinuxProcess withPid(int pid) {
        return program.namespace.alive().stream()
                .filter(each -> each.pid == pid)
                .findFirst()
                .orElse(null);
    }

    /// The process with a thread that the program knows by this number.
    public @Nullable LinuxProcess withThread(int tid) {
        return program.namespace.alive().stream()
                .filter(each -> each.pid == tid || each.thread(tid) != null)
                .findFirst()
                .orElse(null);
    }

    boolean areSeveral() {
        return alive.size() > 1;
    }

    /// Whether they take more memory together. A page counts once, also if it is shared after `fork` or `vfork`.
    boolean takeMoreThan(long bytes) {
        Map<Long, LinuxProcess> bySpace = new HashMap<>();
        alive.forEach(each -> bySpace.putIfAbsent(each.space, each));
        return bySpace.values().stream().mapToLong(LinuxProcess::residentBytes).sum() > bytes
                && bySpace.values().stream().mapToLong(LinuxProcess::proportionalBytes).sum()
                        > bytes;
    }

    /// The thread with this number; null if it has not made a call yet.
    @Nullable LinuxThread thread(int id) {
        return threads.get(id);
    }

    /// Those that a process has started, and not yet heard the end of.
    List<LinuxProcess> children(LinuxProcess parent) {
        forgetReaped();
        List<LinuxProcess> children = program.namespace.alive();
        children.addAll(program.namespace.zombies);
        children.removeIf(each -> each.parent != parent);
        return children;
    }

    /// Forgets the ended processes that the kernel keeps no longer.
    ///
    /// @return the time that they have worked, which counts for their parents
    public long forgetReaped() {
        long nanos = 0;
        for (LinuxProcess each : List.copyOf(program.namespace.zombies)) {
            LinuxProcess parent = each.parent;
            if (parent == null
                    || !Linux.text("/proc/" + each.hostPid + "/status").contains("State:\tZ")) {
                program.namespace.zombies.remove(each);
                long worked = each.busyNanos + each.childrensNanos;
                nanos += worked;
                if (parent != null) {
                    parent.childrensNanos += worked;
                }
            }
        }
        return nanos;
    }

    /// The parent of a process has ended. An ancestor takes its place if it has asked for that.
    void reparent(LinuxProcess orphan) {
        int id = orphan.parentId();
        orphan.parent =
                program.namespace.alive().stream()
                        .filter(each -> each.hostPid == id)
                        .findFirst()
                        .orElse(null);
    }

    /// The first process, with its first thread.
    LinuxThread first(int id, FdTable descriptors) {
        LinuxProcess process = new LinuxProcess(program, null, id, spaces++, descriptors);
        program.initialLimits()
                .forEach((resource, limit) -> LimitCalls.set(process, resource, limit));
        alive.add(process);
        return add(process, id);
    }

    /// A process that another one has started.
    LinuxProcess child(LinuxThread maker, int id, boolean sharesMemory, boolean sharesDescriptors) {
        LinuxProcess parent = maker.process;
        LinuxProcess child =
                new LinuxProcess(
                        program,
                        parent,
                        id,
                        sharesMemory ? parent.space : spaces++,
                        sharesDescriptors ? parent.fds : parent.fds.copy());
        child.scanned.addAll(parent.scanned);
        PlacePatches patches = parent.preemptions.patches;
        child.preemptions = new Preemptions(child, sharesMemory ? patches : patches.copy());
        child.isDumpable = parent.isDumpable;
        child.limits.putAll(parent.limits);
        parent.lastMaker = maker;
        alive.add(child);
        return child;
    }

    LinuxThread add(LinuxProcess process, int id) {
        LinuxThread thread = new LinuxThread(process, id);
        process.threads.put(id, thread);
        threads.put(id, thread);
        return thread;
    }

    void remove(LinuxThread thread) {
        thread.end();
        thread.process.threads.remove(thread.hostTid);
        threads.remove(thread.hostTid);
    }

    /// A thread has started another program in its process: the others are gone, and it is the first one.
    LinuxThread exec(LinuxThread thread) {
        LinuxProcess process = thread.process;
        for (LinuxThread each : List.copyOf(process.threads.values())) {
            if (each != thread || thread.hostTid != process.hostPid) {
                remove(each);
            }
        }
        process.exec(spaces++);
        return thread.hostTid == process.hostPid ? thread : add(process, process.hostPid);
    }

    void markEnded(LinuxProcess process) {
        threads.values().removeIf(each -> each.process == process);
        alive.remove(process);
        LinuxProcess parent = process.parent;
        if (parent != null
                && !parent.over
                && !SignalState.of(parent.hostPid, parent.hostPid).ignores(SIGCHLD)) {
            program.namespace.zombies.add(process);
        }
        process.end();
    }
}
