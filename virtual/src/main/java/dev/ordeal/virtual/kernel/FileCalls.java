package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_EMPTY_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_SYMLINK_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Mount.MS_REMOUNT;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Files, for whoever asks. The kernel has them, in the folders that the machine shows. What is changed is the concern of [DiskCalls] and [NameCalls].
/// Calls that nobody answers are named.
final class FileCalls {

    /// What the kernel does rightly by itself, for files and for the process that asks.
    private static final BitSet KNOWN =
            SystemCall.numbers(
                    """
                    getdents preadv preadv2 chmod fchmod fchmodat chown fchown lchown fchownat fcntl
                    setxattr lsetxattr fsetxattr removexattr lremovexattr fremovexattr memfd_create readahead
                    execve execveat fork vfork clone exit exit_group restart_syscall
                    setpgid setsid setuid setgid setreuid setregid setresuid setresgid setgroups setfsuid setfsgid capset prctl
                    setrlimit setpriority sched_setparam sched_setscheduler sched_setattr sched_getattr sched_rr_get_interval
                    ioprio_set ioprio_get rt_sigpending mlockall munlockall get_robust_list set_mempolicy personality
                    shmget shmat shmctl shmdt semget semctl inotify_add_watch inotify_rm_watch
                    kcmp process_madvise set_mempolicy_home_node
                    unshare setns umount2 pivot_root chroot sethostname setdomainname
                    """);

    private final LinuxProgram program;
    private final Paths paths;
    private final DiskCalls disk;
    private final NameCalls names;
    private final MachineState machine;
    private final FileView view;
    private final Locks locks;
    private final DescriptorFiles descriptorFiles;
    private final long begun;

    FileCalls(LinuxProgram program, LinuxProgram.Folders folders) {
        this.program = program;
        paths = new Paths(folders);
        machine = MachineState.of(program.host);
        view = machine.view;
        descriptorFiles = new DescriptorFiles(view);
        locks = Locks.of(program.network());
        program.disk.keepsInMemory(paths.inMemory());
        disk = new DiskCalls(program, paths, view);
        names = new NameCalls(program, paths, machine);
        begun = program.time(CLOCK_REALTIME);
    }

    Paths paths() {
        return paths;
    }

    Locks locks() {
        return locks;
    }

    long answer(LinuxThread thread) {
        try {
            return answerTo(thread);
        } catch (InvalidPathException e) {
            program.lacks(
                    "file with this name: names must be UTF-8, and beyond ASCII Ordeal needs a locale such as LC_ALL=C.UTF-8");
            return LinuxError.BAD_CHARACTERS;
        }
    }

    private long answerTo(LinuxThread thread) {
        long[] a = thread.arguments;
        LinuxProcess process = thread.process;
        return switch (thread.call) {
            case SystemCall.OPEN -> open(thread, AT_FDCWD, a[0], a[1]);
            case SystemCall.CREAT -> open(thread, AT_FDCWD, a[0], 0x241);
            case SystemCall.OPENAT -> open(thread, a[0], a[1], a[2]);
            case SystemCall.OPENAT2 -> open(thread, a[0], a[1], thread.memory().i64(a[2]));
            case SystemCall.STAT -> status(thread, AT_FDCWD, a[0], 0, a[1]);
            case SystemCall.LSTAT -> status(thread, AT_FDCWD, a[0], AT_SYMLINK_NOFOLLOW, a[1]);
            case SystemCall.NEWFSTATAT -> status(thread, a[0], a[1], a[3], a[2]);
            case SystemCall.STATX -> status(thread, a[0], a[1], a[2], a[4]);
            case SystemCall.FSTAT -> status(process, (int) a[0], thread, a[1]);
            case SystemCall.GETDENTS64 -> names(process, a);
            case SystemCall.MOUNT -> {
                if ((a[3] & MS_REMOUNT) == 0) {
                    yield Calls.BY_KERNEL;
                }
                program.lacks("remount: the file systems are those of the real machine");
                yield LinuxError.NOT_PERMITTED;
            }
            case SystemCall.FLOCK -> locks().whole(thread);
            case SystemCall.FCNTL -> control(thread);
            case SystemCall.INOTIFY_INIT, SystemCall.INOTIFY_INIT1 -> {
                long flags = thread.call == SystemCall.INOTIFY_INIT1 ? a[0] : 0;
                FileNews news = new FileNews();
                news.nonblocking = (flags & O_NONBLOCK) != 0;
                machine.add(news);
                yield program.open(thread, news, (flags & O_CLOEXEC) != 0);
            }
            default -> {
                long answer = disk.answer(thread);
                if (answer == DiskCalls.OTHER) {
                    answer = names.answer(thread);
                }
                if (answer != DiskCalls.OTHER) {
                    program.passes(DiskCalls.CHANGE_NANOS);
                    yield answer;
                }
                if (KNOWN.get(thread.call)) {
                    yield Calls.BY_KERNEL;
                }
                program.lacks("system call " + SystemCall.name(thread.call));
                yield LinuxError.NOT_THERE;
            }
        };
    }

    private long control(LinuxThread thread) {
        long[] a = thread.arguments;
        if (a[1] == F_SETFL) {
            thread.process.descriptors.closeFiles(a[0], a[0]); // It may append from now on.
        }
        return Locks.isSetBy((int) a[1]) ? locks().range(thread) : Calls.BY_KERNEL;
    }

    // Opening

    /// Some names mean what is answered here.
    private long open(LinuxThread thread, long folder, long nameAt, long flags) {
        String name = thread.memory().text(nameAt);
        boolean closes = (flags & O_CLOEXEC) != 0;
        String path = Paths.absolute(thread.process, folder, name);
        if (KernelFiles.isKernels(path) && path.contains("/.")) {
            path = Paths.resolved(thread.process, path, true);
        }
        if (path.equals("/dev/urandom") || path.equals("/dev/random")) {
            return program.open(thread, new Chance(program.random), closes);
        }
        UnaryOperator<byte[]> device = program.equipment.devices().get(path);
        if (device != null) {
            return program.open(thread, new Device(device), closes);
        }
        byte[] provided = program.equipment.files().get(path);
        if (provided != null) {
            return open(thread, provided, closes);
        }
        int again =
                switch (name) {
                    case "/dev/stdin" -> 0;
                    case "/dev/stdout" -> 1;
                    case "/dev/stderr" -> 2;
                    default -> descriptor(name);
                };
        Description open = again < 0 ? null : thread.process.descriptors.get(again);
        if (open != null) {
            open.share();
            return program.open(thread, open, closes);
        }
        if (KernelFiles.isAbsent(path)) {
            return LinuxError.NO_ENTRY;
        }
        String text = KernelFiles.text(thread.process, path);
        if (text == null) {
            text = descriptorFiles.information(thread.process, path);
        }
        return text == null
                ? names.open(thread, path, flags)
                : open(thread, text.getBytes(StandardCharsets.ISO_8859_1), closes);
    }

    private long open(LinuxThread thread, byte[] bytes, boolean closesOnExec) {
        int file = Linux.inMemory(bytes);
        try {
            return program.openFile(thread, file, closesOnExec);
        } finally {
            Linux.close(file);
        }
    }

    private static int descriptor(String name) {
        for (String folder : List.of("/dev/fd/", "/proc/self/fd/")) {
            if (name.startsWith(folder) && name.substring(folder.length()).matches("\\d{1,6}")) {
                return Integer.parseInt(name.substring(folder.length()));
            }
        }
        return -1;
    }

    /// Tells the disk that the kernel is about to write to a file.
    ///
    /// @param at where; negative: where the descriptor is
    /// @return [Calls#BY_KERNEL] if it may
    long writes(LinuxThread thread, int descriptor, long at, long size) {
        return disk.write(thread, descriptor, at, size);
    }

    /// The kernel has carried out a call.
    void carriedOut() {
        machine.looksForNews();
    }

    long maps(LinuxThread thread) {
        return disk.maps(thread);
    }

    /// Answers a call that is [no step][Filter#isAside]. A change of memory may let a process write to a file.
    long answerAside(LinuxThread thread) {
        try {
            if (thread.call == SystemCall.READLINK || thread.call == SystemCall.READLINKAT) {
                return descriptorFiles.link(thread);
            }
            if (thread.call == SystemCall.UNAME) {
                thread.memory().put(thread.arguments[0], KernelFiles.names(program.name));
                return 0;
            }
        } catch (Memory.BadAddress | Memory.Gone e) {
            return LinuxError.BAD_ADDRESS;
        }
        disk.remaps(thread);
        return Calls.BY_KERNEL;
    }

    // Looking

    private long status(LinuxThread thread, long folder, long nameAt, long flags, long to) {
        String name = nameAt == 0 ? "" : thread.memory().text(nameAt);
        if (name.isEmpty()) {
            if ((flags & AT_EMPTY_PATH) == 0) {
                return LinuxError.NO_ENTRY;
            }
            if ((int) folder != AT_FDCWD) {
                return status(thread.process, (int) folder, thread, to);
            }
        }
        String path = Paths.absolute(thread.process, folder, name);
        boolean follows = (flags & AT_SYMLINK_NOFOLLOW) == 0;
        byte[] provided = program.equipment.files().get(path);
        int file =
                provided != null
                        ? Linux.inMemory(provided)
                        : FileView.find(thread.process, path, follows);
        if (file < 0) {
            return file;
        }
        Description ours = follows ? DescriptorFiles.at(thread.process, path) : null;
        return answer(thread, file, ours, to);
    }

    private long status(LinuxProcess process, int descriptor, LinuxThread thread, long to) {
        int file = Linux.copy(process.handle, descriptor);
        return file < 0
                ? Calls.BY_KERNEL
                : answer(thread, file, process.descriptors.get(descriptor), to);
    }

    /// @param ours what the file stands in for; null if it is the kernel's
    private long answer(LinuxThread thread, int file, @Nullable Description ours, long to) {
        String path = ours == null ? Linux.target("/proc/self/fd/" + file) : "";
        int inode = ours instanceof Socket socket ? socket.inode() : 0;
        FileView.Origin origin = new FileView.Origin(path, paths.isSimulated(path), begun, inode);
        try {
            return thread.call == SystemCall.STATX
                    ? view.extended(thread.process, file, to, (int) thread.arguments[3], origin)
                    : view.status(thread.process, file, to, origin);
        } finally {
            Linux.close(file);
        }
    }

    private long names(LinuxProcess process, long[] a) {
        int folder = Linux.copy(process.handle, (int) a[0]);
        if (folder < 0) {
            return LinuxError.BAD_DESCRIPTOR;
        }
        try {
            return Linux.target("/proc/self/fd/" + folder).startsWith("/proc")
                    ? Calls.BY_KERNEL
                    : view.names(process, (int) a[0], folder, a[1], (int) a[2]);
        } finally {
            Linux.close(folder);
        }
    }
}
