package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_PATH;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.sockets.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What `/proc` says about the descriptors of a process. The kernel names inodes and mounts there by numbers of the real machine. A program
/// gets those that `stat` gives it.
final class ProcFd {
    /// Where a link leads that stands for a pipe, a socket or a namespace.
    private static final Pattern NAMELESS = Pattern.compile("(\\w+):\\[\\d+]");

    private static final Pattern INFORMATION = Pattern.compile("/proc/.+/fdinfo/\\d+");

    private static final Pattern OF_DESCRIPTOR =
            Pattern.compile(".*/root/proc/(\\d{1,9})(?:/task/\\d+)?/fd/(\\d{1,9})");

    private final FileView view;

    ProcFd(FileView view) {
        this.view = view;
    }

    /// Answers `readlink` and `readlinkat`.
    Result link(LinuxThread thread, int dirfd, long pathname, long buffer, int room) {
        LinuxProcess process = thread.process;
        String path = Paths.argument(thread, dirfd, pathname);
        String real = Paths.inProc(process, path, false);

        if (real == null || room <= 0 || HostFiles.isTooLong(real)) {
            return BY_KERNEL;
        }
        Matcher target = NAMELESS.matcher(Linux.readlink(real));
        if (!target.matches()) {
            return BY_KERNEL;
        }
        String seen = target.group(1) + ":[" + number(process, real) + "]";
        int size = Math.min(room, seen.length());
        thread.memory().put(buffer, seen.getBytes(StandardCharsets.UTF_8), 0, size);
        return Result.of(size);
    }

    /// What a process reads in a file of `fdinfo`; null for other paths.
    @Nullable String information(LinuxProcess reader, String path) {
        String real = INFORMATION.matcher(path).matches() ? Paths.inProc(reader, path, true) : null;
        if (real == null || HostFiles.isTooLong(real) || !Linux.exists(real)) {
            return null;
        }
        int number = number(reader, real.replace("/fdinfo/", "/fd/"));
        return Linux.text(real)
                .replaceFirst("(?m)^mnt_id:.*", "mnt_id:\t1")
                .replaceFirst("(?m)^ino:.*", "ino:\t" + number)
                .replaceAll(" \\d+ \\w+:\\w+:\\d+ ", " 0 00:01:" + number + " ")
                .replaceAll("(?m)^inotify .*\n", "");
    }

    /// What a path of a process leads to; null unless it names a descriptor that is answered here.
    static @Nullable FileDescription at(LinuxProcess reader, String path) {
        String real = Paths.inProc(reader, path, true);
        return real == null ? null : behind(reader, real);
    }

    private static @Nullable FileDescription behind(LinuxProcess reader, String link) {
        Matcher parts = OF_DESCRIPTOR.matcher(link);
        if (!parts.matches()) {
            return null;
        }
        LinuxProcess owner = reader.program.processes().withPid(Integer.parseInt(parts.group(1)));
        return owner == null ? null : owner.fds.get(Integer.parseInt(parts.group(2)));
    }

    /// The inode of what a link of the kernel stands for.
    private int number(LinuxProcess reader, String link) {
        if (behind(reader, link) instanceof Socket socket) {
            return socket.inode();
        }
        int file = Linux.open(link, O_PATH);
        String path = Linux.readlink(link);
        int number =
                view.number(
                        view.inodes.of(reader.program.paths, path, HostFiles.inode(file)), path);
        Linux.close(file);
        return number;
    }
}
