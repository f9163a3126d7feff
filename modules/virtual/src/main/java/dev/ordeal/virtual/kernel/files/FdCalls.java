package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EMFILE;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTTY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.CLOSE_RANGE_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.EFD_SEMAPHORE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.FD_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_DUPFD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_DUPFD_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_GETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.F_SETFL;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIOCLEX;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONBIO;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONCLEX;
import static dev.ordeal.virtual.kernel.abi.Ioctl.FIONREAD;
import static dev.ordeal.virtual.kernel.abi.Ioctl.TIOCOUTQ;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.EventFd;
import dev.ordeal.virtual.kernel.fd.FdTable;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.fd.Inotify;
import dev.ordeal.virtual.kernel.fd.PipeEnd;
import dev.ordeal.virtual.kernel.fd.Terminal;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.FileLocks;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.sockets.Netlink;
import dev.ordeal.virtual.kernel.sockets.Socket;

/// The table of file descriptors, and the calls that make pipes, eventfds and inotify instances.
public final class FdCalls {

    private final Program program;

    public FdCalls(Program program) {
        this.program = program;
    }

    public Result close(LinuxThread thread, int fd) {
        thread.process.fds.close(fd);
        program.locks.wakeWaiters();
        return BY_KERNEL;
    }

    public Result close_range(LinuxThread thread, int first, int last, int flags) {
        FdTable table = thread.process.fds;
        long from = Integer.toUnsignedLong(first);
        long to = Integer.toUnsignedLong(last);
        if ((flags & CLOSE_RANGE_CLOEXEC) != 0) {
            table.between(from, to).forEach(fd -> table.setCloexec(fd, true));
        } else {
            table.between(from, to).forEach(table::close);
            table.closeFiles(from, to);
            program.locks.wakeWaiters();
        }
        return BY_KERNEL;
    }

    public Result dup(LinuxThread thread, int fd) {
        FileDescription description = thread.process.fds.get(fd);
        return description == null ? BY_KERNEL : duplicate(thread, description, false, -1);
    }

    public Result dup2(LinuxThread thread, int oldfd, int newfd) {
        return dup3(thread, oldfd, newfd, 0);
    }

    public Result dup3(LinuxThread thread, int oldfd, int newfd, int flags) {
        if (oldfd != newfd) {
            FdTable table = thread.process.fds;
            FileDescription description = table.get(oldfd);
            if (description == null) {
                table.close(newfd);
            } else {
                description.share();
                table.put(newfd, description, (flags & O_CLOEXEC) != 0);
            }
            program.locks.wakeWaiters();
        }
        return BY_KERNEL;
    }

    private Result duplicate(
            LinuxThread thread, FileDescription description, boolean cloexec, int newfd) {
        description.share();
        return program.open(thread, description, cloexec, newfd);
    }

    public Result fcntl(LinuxThread thread, int fd, int cmd, long arg) {
        FileDescription description = thread.process.fds.get(fd);
        if (description == null) {
            return fcntlOfFile(thread, fd, cmd, arg);
        }
        return switch (cmd) {
            case F_GETFL ->
                    Result.of(
                            description.accessMode() | (description.nonblocking ? O_NONBLOCK : 0));
            case F_SETFL -> {
                description.nonblocking = (arg & O_NONBLOCK) != 0;
                yield OK;
            }
            case F_DUPFD, F_DUPFD_CLOEXEC -> {
                int newfd = thread.process.freeFd((int) arg);
                yield newfd < Linux.rlimitNofile(thread.process.hostPid)
                        ? duplicate(thread, description, cmd == F_DUPFD_CLOEXEC, newfd)
                        : EMFILE;
            }
            case F_SETFD -> {
                thread.process.fds.setCloexec(fd, (arg & FD_CLOEXEC) != 0);
                yield BY_KERNEL;
            }
            default -> BY_KERNEL;
        };
    }

    private Result fcntlOfFile(LinuxThread thread, int fd, int cmd, long arg) {
        if (cmd == F_SETFL) {
            thread.process.fds.closeFiles(fd, fd); // It may append from now on.
        }
        return FileLocks.isSetBy(cmd) ? program.locks.fcntl(thread, fd, cmd, arg) : BY_KERNEL;
    }

    public Result flock(LinuxThread thread, int fd, int operation) {
        return program.locks.flock(thread, fd, operation);
    }

    public Result ioctl(LinuxThread thread, int fd, int request, long argp) {
        FileDescription description = thread.process.fds.get(fd);
        if (description == null) {
            return BY_KERNEL;
        }
        return switch (request) {
            case FIONBIO -> {
                description.nonblocking = thread.memory().i32(argp) != 0;
                yield OK;
            }
            case FIOCLEX, FIONCLEX -> {
                thread.process.fds.setCloexec(fd, request == FIOCLEX);
                yield BY_KERNEL;
            }
            case FIONREAD -> {
                thread.memory().putInt(argp, description.available());
                yield OK;
            }
            case TIOCOUTQ -> {
                if (!(description instanceof Socket socket)) {
                    yield ENOTTY;
                }
                thread.memory().putInt(argp, socket.unsent());
                yield OK;
            }
            default -> {
                if (description instanceof Terminal terminal) {
                    yield terminal.ioctl(thread.memory(), thread.process.pgid(), request, argp);
                }
                // Names of interfaces, for example, are asked at any socket.
                yield description instanceof Socket || description instanceof Netlink
                        ? BY_KERNEL
                        : ENOTTY;
            }
        };
    }

    public Result pipe(LinuxThread thread, long pipefd) {
        return pipe2(thread, pipefd, 0);
    }

    public Result pipe2(LinuxThread thread, long pipefd, int flags) {
        return program.openPair(thread, PipeEnd.pair(), flags, pipefd);
    }

    public Result eventfd(LinuxThread thread, int initval) {
        return eventfd2(thread, initval, 0);
    }

    public Result eventfd2(LinuxThread thread, int initval, int flags) {
        boolean isSemaphore = (flags & EFD_SEMAPHORE) != 0;
        return program.openNew(
                thread, new EventFd(Integer.toUnsignedLong(initval), isSemaphore), flags);
    }

    public Result inotify_init(LinuxThread thread) {
        return inotify_init1(thread, 0);
    }

    public Result inotify_init1(LinuxThread thread, int flags) {
        Inotify inotify = new Inotify();
        program.inotifies.add(inotify);
        return program.openNew(thread, inotify, flags);
    }
}
