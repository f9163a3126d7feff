package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_MONOTONIC;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGPROF;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGVTALRM;

import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.IdMap;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.MemoryMap;
import dev.ordeal.virtual.kernel.host.Ptrace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One process of a [Program]: an address space, descriptors and threads.
public final class LinuxProcess {
    private static final int PAGE_BYTES = 4096;
    private static final long LONGEST_END = 60_000_000_000L;
    private static final Pattern PSS_ANON = Pattern.compile("Pss_Anon: *(\\d+) kB");

    public final Program program;

    /// Who hears of its end; null if none of the program's processes does.
    @Nullable LinuxProcess parent;

    /// Its number, as the supervisor sees it.
    public final int hostPid;

    /// Its number, as the program sees it.
    public final int pid;

    /// By which its end is awaited.
    public final int pidfd;

    public final Memory memory;
    public final Map<Integer, LinuxThread> threads = new LinkedHashMap<>();
    int threadsBegun;
    public final Map<Long, FileDescription> aioContexts = new TreeMap<>();
    public final List<IntervalTimer> timers = new ArrayList<>();
    public FdTable fds;

    /// Says which processes mean the same by an address.
    long space;

    /// The thread of its parent that waits until it starts another program, or ends (`vfork`).
    @Nullable LinuxThread vforkParent;

    /// Its first thread, if that has asked to end before the others.
    @Nullable LinuxThread retired;

    /// The thread that started its last child.
    @Nullable LinuxThread lastMaker;

    /// Null unless its program has `Detours`.
    @Nullable Batch batch;

    public GoSysmon sysmon = new GoSysmon(this);

    Preemptions preemptions = new Preemptions(this, new PlacePatches());

    /// How often it may have been sent a signal. Its waiting threads have to look each time.
    long signalsSent;

    /// The virtual time that its threads have worked, and those of its children that have ended.
    public long busyNanos;

    public long childrensNanos;

    public final Map<Rlimit, Rlimit.Limit> limits = new EnumMap<>(Rlimit.class);

    /// Whether it has not started its program yet.
    public boolean isLauncher;

    boolean over;
    boolean isDumpable = true;
    public @Nullable IntervalTimer alarm;
    public final CpuTimer virtualTimer = new CpuTimer(this, SIGVTALRM);
    public final CpuTimer profilingTimer = new CpuTimer(this, SIGPROF);

    /// The regions of code that `Preparation` has seen.
    final Set<Long> scanned = new HashSet<>();

    /// Covers where it shares memory with files of the disk; null if that has to be looked up.
    public @Nullable List<MemoryMap.Region> sharedFiles;

    /// The pretended ones; null unless it runs in an image.
    public @Nullable Credentials credentials;

    private @Nullable IdMap users;
    private @Nullable IdMap groups;

    LinuxProcess(
            Program program, @Nullable LinuxProcess parent, int hostPid, long space, FdTable fds) {
        this.program = program;
        this.parent = parent;
        this.hostPid = hostPid;
        this.space = space;
        isLauncher = parent == null;
        this.fds = fds;
        memory = new Memory(hostPid);
        pidfd = Linux.pidfdOpen(hostPid);
        pid = innerNumber(hostPid, hostPid);
        RootFs image = program.paths.image;
        if (image != null) {
            credentials = parent == null ? image.user() : parent.credentials;
        }
    }

    /// The number of a thread in its own namespace.
    static int innerNumber(int process, int thread) {
        return innermost("/proc/" + process + "/task/" + thread, "NSpid:", thread);
    }

    /// Whether it is process 1, which gets only the signals that it handles; see pid_namespaces(7).
    boolean isInit() {
        return pid == 1;
    }

    /// The path of its program, without links.
    String executable() {
        return Linux.readlink("/proc/" + hostPid + "/exe");
    }

    /// Whether it belongs to a node, and has other threads that could overtake a preempted one.
    boolean mayBePreempted() {
        return program.isWatched && threadsBegun > 1;
    }

    /// Its thread that the program knows by this number.
    public @Nullable LinuxThread thread(int number) {
        return threads.values().stream()
                .filter(each -> each.tid() == number)
                .findFirst()
                .orElse(null);
    }

    /// The number of its group of processes, as the program sees it.
    public int pgid() {
        return innermost("/proc/" + hostPid, "NSpgid:", -1);
    }

    /// Its parent for the kernel, as the supervisor sees it.
    int parentId() {
        return innermost("/proc/" + hostPid, "PPid:", -1);
    }

    /// The last number of a line in the status of a process or thread.
    private static int innermost(String directory, String name, int otherwise) {
        String status = Linux.text(directory + "/status");
        int line = status.indexOf(name);
        if (line < 0) {
            return otherwise;
        }
        int end = status.indexOf('\n', line);
        return Integer.parseInt(status.substring(status.lastIndexOf('\t', end) + 1, end).trim());
    }

    public boolean hasOpen(int fd) {
        return fds.get(fd) != null || !Linux.readlink("/proc/" + hostPid + "/fd/" + fd).isEmpty();
    }

    /// The lowest descriptor that it does not use, from one on.
    public int freeFd(int least) {
        int fd = least;
        while (hasOpen(fd)) {
            fd++;
        }
        return fd;
    }

    /// Whether its limit allows so many more descriptors. It is looked from above, where mostly all are free.
    public boolean hasRoomFor(int count) {
        int free = 0;
        for (int each = Linux.rlimitNofile(hostPid) - 1; each >= 0 && free < count; each--) {
            free += hasOpen(each) ? 0 : 1;
        }
        return free == count;
    }

    /// How it sees users.
    public IdMap users() {
        IdMap seen = users == null ? IdMap.of(hostPid, "uid") : users;
        users = seen;
        return seen;
    }

    public IdMap groups() {
        IdMap seen = groups == null ? IdMap.of(hostPid, "gid") : groups;
        groups = seen;
        return seen;
    }

    void forgetIdMaps() {
        users = null;
        groups = null;
    }

    /// Its anonymous memory, including the pages that it shares with others since a fork.
    long residentBytes() {
        String[] pages = Linux.text("/proc/" + hostPid + "/statm").split(" ", 4);
        return pages.length < 4
                ? 0
                : (Long.parseLong(pages[1]) - Long.parseLong(pages[2])) * PAGE_BYTES;
    }

    /// The same with each page divided among the processes that share it. This is slow: the kernel walks all page tables.
    long proportionalBytes() {
        Matcher line = PSS_ANON.matcher(Linux.text("/proc/" + hostPid + "/smaps_rollup"));
        return line.find() ? Long.parseLong(line.group(1)) << 10 : residentBytes();
    }

    boolean hasEnded(int milliseconds) {
        return Linux.readable(pidfd, pidfd, milliseconds) != 0;
    }

    /// Waits for the end of a process that cannot go on.
    void awaitEnd() {
        long begun = Linux.clock(CLOCK_MONOTONIC);
        do {
            if (Linux.clock(CLOCK_MONOTONIC) - begun > LONGEST_END) {
                throw new IllegalStateException(this + " does not end");
            }
            reapThreads();
        } while (!hasEnded(10));
        reapThreads();
    }

    /// A thread that ends while ptrace has it stays until the tracer takes note, and so does its process.
    void reapThreads() {
        for (LinuxThread each : threads.values()) {
            var _ = Ptrace.hasStopped(each.hostTid);
        }
    }

    /// It has another program now.
    ///
    /// @param newSpace says which processes mean the same by an address
    void exec(long newSpace) {
        if (parent != null && fds == parent.fds) {
            fds = fds.copy();
        }
        fds.exec();
        program.locks.wakeWaiters();
        timers.forEach(IntervalTimer::close);
        timers.clear();
        closeAioContexts();
        space = newSpace;
        isLauncher = false;
        credentials = credentials == null ? null : credentials.afterExec();
        retired = null;
        isDumpable = true;
        batch = null;
        sysmon = new GoSysmon(this);
        preemptions = new Preemptions(this, new PlacePatches());
        scanned.clear();
    }

    private void closeAioContexts() {
        aioContexts.values().forEach(FileDescription::close);
        aioContexts.clear();
    }

    /// Ends what it had. Its parent still hears of its end.
    void end() {
        over = true;
        for (LinuxThread each : threads.values()) {
            each.end();
        }
        threads.clear();
        closeAioContexts();
        for (IntervalTimer each : timers) {
            each.close();
        }
        if (alarm != null) {
            alarm.close();
        }
        if (parent == null || parent.fds != fds) {
            fds.closeAll();
        }

        Linux.close(pidfd);
        program.locks.forget(this);
    }

    @Override
    public String toString() {
        return program.name + "/" + pid;
    }
}
