package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.ENXIO;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_ACCMODE;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDONLY;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_RDWR;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_WRONLY;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.Pipe;
import dev.ordeal.virtual.kernel.fd.PipeEnd;
import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The pipes of a machine that have names in its directories. The kernel has the names, and nobody waits in it.
final class Fifos {

    /// Whoever opens a pipe waits for the other side, which must see it meanwhile.
    private record Opening(PipeEnd end, long call) {}

    private final Map<Inode, Pipe> pipes = new HashMap<>();
    private final Map<LinuxThread, Opening> waiting = new HashMap<>();

    boolean isEmpty() {
        return pipes.isEmpty();
    }

    void add(Inode inode) {
        pipes.putIfAbsent(inode, new Pipe());
    }

    @Nullable Pipe get(Inode inode) {
        return pipes.get(inode);
    }

    /// Opens a pipe as soon as somebody has opened the other side.
    ///
    /// @param path where the supervisor finds it
    Result open(LinuxThread thread, Pipe pipe, String path, long flags) {
        waiting.entrySet().removeIf(each -> isOver(each.getKey(), each.getValue()));
        Opening opening = waiting.get(thread);
        PipeEnd end = opening == null ? null : opening.end;
        int access = (int) flags & O_ACCMODE;
        boolean nonblocking = (flags & O_NONBLOCK) != 0;
        if (end == null) {
            if (access == O_WRONLY && nonblocking && !pipe.hasReader()) {
                return ENXIO;
            }
            int real = Linux.open(path, O_RDWR | O_NONBLOCK);
            end = new PipeEnd(pipe, access != O_WRONLY, access != O_RDONLY, real);
            end.nonblocking = nonblocking;
        }
        if (end.isAlone() && !nonblocking) {
            waiting.put(thread, new Opening(end, thread.callsMade()));
            end.addWaiter(thread.waker);
            return BLOCKED;
        }
        waiting.remove(thread);
        return thread.process.program.open(thread, end, (flags & O_CLOEXEC) != 0);
    }

    /// A signal has ended the wait, or the end of its process.
    private static boolean isOver(LinuxThread thread, Opening opening) {
        boolean isOver = thread.isOver() || thread.callsMade() != opening.call;
        if (isOver) {
            opening.end.release();
        }
        return isOver;
    }
}
