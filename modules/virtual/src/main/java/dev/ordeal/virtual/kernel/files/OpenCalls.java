package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_ACCMODE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CREAT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_DIRECTORY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_TRUNC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_WRONLY;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.OpenHow;
import dev.ordeal.virtual.kernel.fd.Device;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Sink;
import dev.ordeal.virtual.kernel.fd.Urandom;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.process.UsedFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Opening files. Some paths mean what is simulated; the kernel opens the others, after [NameCalls] has told the disk.
public final class OpenCalls {

    private final Program program;
    private final NameCalls names;
    private final ProcFd procFd;

    public OpenCalls(Program program, NameCalls names) {
        this.program = program;
        this.names = names;
        procFd = new ProcFd(MachineFiles.of(program).view);
    }

    public Result open(LinuxThread thread, long pathname, int flags) {
        return openat(thread, AT_FDCWD, pathname, flags);
    }

    public Result creat(LinuxThread thread, long pathname) {
        return open(thread, pathname, O_CREAT | O_WRONLY | O_TRUNC);
    }

    public Result openat2(LinuxThread thread, int dirfd, long pathname, long how) {
        return openat(thread, dirfd, pathname, thread.memory().i32(how + OpenHow.FLAGS));
    }

    public Result openat(LinuxThread thread, int dirfd, long pathname, int flags) {
        String name = thread.memory().text(pathname);
        boolean cloexec = (flags & O_CLOEXEC) != 0;
        String path = Paths.absolute(thread.process, dirfd, name);
        if (Paths.isKernels(path) && path.contains("/.")) {
            path = Paths.resolved(thread.process, path, true);
        }
        if (path.equals("/dev/urandom") || path.equals("/dev/random")) {
            return program.open(thread, new Urandom(program.random), cloexec);
        }
        UnaryOperator<byte[]> device = program.equipment.devices().get(path);
        if (device != null) {
            return program.open(thread, new Device(device), cloexec);
        }
        byte[] provided = program.equipment.files().get(path);
        if (provided != null) {
            return openInMemory(thread, provided, cloexec);
        }
        boolean writes = (flags & O_ACCMODE) != O_RDONLY;
        Consumer<byte[]> sink = writes ? program.equipment.sink(path) : null;
        if (sink != null) {
            return program.open(thread, new Sink(sink), cloexec);
        }
        FileDescription open = reopened(thread.process, path);
        if (open == null && writes) {
            // Log files are often links to /dev/stdout.
            String link = Paths.found(thread.process, path, false);
            open =
                    reopened(
                            thread.process,
                            Linux.readlink("/proc/" + thread.process.hostPid + "/root" + link));
        }
        if (open != null) {
            open.share();
            return program.open(thread, open, cloexec);
        }
        if (ProcFs.isAbsent(path)) {
            return ENOENT;
        }
        UsedFiles.note(program, path);
        int amended =
                writes || (flags & O_DIRECTORY) != 0
                        ? -1
                        : AmendedFiles.open(thread.process, path, true);
        if (amended >= 0) {
            return handOver(thread, amended, cloexec);
        }
        String text = ProcFs.text(thread.process, path);
        if (text == null) {
            text = procFd.information(thread.process, path);
        }
        return text == null
                ? names.open(thread, path, flags)
                : openInMemory(thread, text.getBytes(StandardCharsets.ISO_8859_1), cloexec);
    }

    private Result openInMemory(LinuxThread thread, byte[] bytes, boolean cloexec) {
        return handOver(thread, Linux.memfd(bytes), cloexec);
    }

    private Result handOver(LinuxThread thread, int file, boolean cloexec) {
        try {
            return program.openFile(thread, file, cloexec);
        } finally {
            Linux.close(file);
        }
    }

    /// The simulated file behind a path such as `/dev/stdout` or `/proc/7/fd/1`; null for other paths.
    private static @Nullable FileDescription reopened(LinuxProcess process, String path) {
        FileDescription named = ProcFd.at(process, path);
        int own = fd(path);
        return named != null || own < 0 ? named : process.fds.get(own);
    }

    /// The descriptor that a name stands for; negative if it is none. Programs for containers take themselves for process 1.
    private static int fd(String name) {
        int standard = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr").indexOf(name);
        if (standard >= 0) {
            return standard;
        }
        for (String directory : List.of("/dev/fd/", "/proc/self/fd/", "/proc/1/fd/")) {
            if (name.startsWith(directory)
                    && name.substring(directory.length()).matches("\\d{1,6}")) {
                return Integer.parseInt(name.substring(directory.length()));
            }
        }
        return -1;
    }
}
