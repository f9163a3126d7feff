package dev.ordeal.virtual.kernel;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One process of a [LinuxProgram]: an address space, descriptors and threads.
final class LinuxProcess {
    private static final int PAGE_BYTES = 4096;

    final LinuxProgram program;
    final @Nullable LinuxProcess parent;

    /// Its number, as the supervisor sees it.
    final int id;

    /// Its number, as the program sees it.
    final int number;

    /// By which its end is awaited.
    final int handle;

    final Memory memory;
    final Map<Integer, LinuxThread> threads = new LinkedHashMap<>();
    int threadsBegun;
    final List<Alarm> timers = new ArrayList<>();
    Descriptors descriptors;

    /// Says which processes mean the same by an address.
    long space;

    /// The thread of its parent that waits until it starts another program, or ends (`vfork`).
    @Nullable LinuxThread borrowedFrom;

    /// The thread that started its last child.
    @Nullable LinuxThread lastMaker;

    /// Where the program reads the time; 0 if it asks by system calls.
    long clock;

    /// Whether a signal may be pending, so that waiting threads have to look.
    boolean hasSignals;

    boolean over;
    @Nullable Alarm alarm;

    /// The regions of code that [Preparation] has seen.
    final Set<Long> scanned = new HashSet<>();

    /// Covers where it shares memory with files of the disk; null if that has to be looked up.
    @Nullable List<MemoryMap.Region> sharedFiles;

    private @Nullable Users users;
    private @Nullable Users groups;
    private int memoryFile = -1;

    LinuxProcess(
            LinuxProgram program,
            @Nullable LinuxProcess parent,
            int id,
            long space,
            Descriptors descriptors) {
        this.program = program;
        this.parent = parent;
        this.id = id;
        this.space = space;
        this.descriptors = descriptors;
        memory = new Memory(id);
        handle = Linux.process(id);
        number = innerNumber(id, id);
    }

    /// The number of a thread in its own namespace.
    static int innerNumber(int process, int thread) {
        String status = Linux.text("/proc/" + process + "/task/" + thread + "/status");
        int line = status.indexOf("NSpid:");
        if (line < 0) {
            return thread;
        }
        int end = status.indexOf('\n', line);
        return Integer.parseInt(status.substring(status.lastIndexOf('\t', end) + 1, end).trim());
    }

    /// How it sees users.
    Users users() {
        Users seen = users == null ? Users.of(id, "uid") : users;
        users = seen;
        return seen;
    }

    Users groups() {
        Users seen = groups == null ? Users.of(id, "gid") : groups;
        groups = seen;
        return seen;
    }

    void entersNamespace() {
        users = null;
        groups = null;
    }

    /// Its memory as a file, by which also code can be written.
    int memoryFile() {
        if (memoryFile < 0) {
            memoryFile = Linux.open("/proc/" + id + "/mem", 2);
        }
        return memoryFile;
    }

    void closeMemory() {
        if (memoryFile >= 0) {
            Linux.close(memoryFile);
            memoryFile = -1;
        }
    }

    /// The memory that it really takes, without what it shares.
    long residentBytes() {
        String[] pages = Linux.text("/proc/" + id + "/statm").split(" ", 4);
        return pages.length < 4
                ? 0
                : (Long.parseLong(pages[1]) - Long.parseLong(pages[2])) * PAGE_BYTES;
    }

    boolean hasEnded(int milliseconds) {
        return Linux.readable(handle, handle, milliseconds) != 0;
    }

    /// It has another program now.
    ///
    /// @param newSpace says which processes mean the same by an address
    void executes(long newSpace) {
        if (parent != null && descriptors == parent.descriptors) {
            descriptors = descriptors.copy();
        }
        descriptors.exec();
        timers.forEach(Alarm::close);
        timers.clear();
        space = newSpace;
        closeMemory();
    }

    /// Ends what it had. Its parent still hears of its end.
    void ends() {
        over = true;
        for (LinuxThread each : threads.values()) {
            each.ends();
        }
        threads.clear();
        for (Alarm each : timers) {
            each.close();
        }
        if (alarm != null) {
            alarm.close();
        }
        if (parent == null || parent.descriptors != descriptors) {
            descriptors.closeAll();
        }
        closeMemory();
        Linux.close(handle);
    }

    @Override
    public String toString() {
        return program.name + "/" + number;
    }
}
