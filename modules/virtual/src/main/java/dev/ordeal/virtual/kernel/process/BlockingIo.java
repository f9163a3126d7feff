package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Result.Value;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;

/// Reads and writes that wait until a [FileDescription] is ready, unless it or the call is nonblocking.
public final class BlockingIo {
    private static final int MOST_AT_ONCE = 1 << 20;

    private BlockingIo() {}

    /// What of a large piece is copied in one step.
    public static List<Iovec> part(List<Iovec> iovecs) {
        return iovecs.size() == 1 && iovecs.getFirst().size() > MOST_AT_ONCE
                ? List.of(new Iovec(iovecs.getFirst().address(), MOST_AT_ONCE))
                : iovecs;
    }

    public static Result read(LinuxThread thread, FileDescription from, List<Iovec> to) {
        Result result = from.read(thread.memory(), to);
        return result == BLOCKED ? awaitReadable(thread, from, false) : result;
    }

    /// Writes all of it, in several steps if there is no room: a program that waits expects no less.
    public static Result write(
            LinuxThread thread, FileDescription to, List<Iovec> from, boolean dontWait) {
        int size = Memory.size(from);
        while (true) {
            if (thread.transferred > 0 && to.hasFailed()) {
                return Result.of(thread.transferred); // The next call hears why.
            }
            Result result =
                    to.write(thread.memory(), part(Memory.behind(from, thread.transferred)));
            if (result == BLOCKED) {
                result = awaitWritable(thread, to, dontWait);
            }
            if (!(result instanceof Value(long written))) {
                return result == BLOCKED ? BLOCKED : thread.transferredOr(result);
            }
            thread.transferred += (int) written;
            if (thread.transferred >= size || to.nonblocking || dontWait) {
                return Result.of(thread.transferred);
            }
        }
    }

    public static Result awaitReadable(LinuxThread thread, FileDescription from, boolean dontWait) {
        return dontWait ? EAGAIN : await(thread, from, from.readTimeoutNanos());
    }

    public static Result awaitWritable(LinuxThread thread, FileDescription to, boolean dontWait) {
        return dontWait ? EAGAIN : await(thread, to, to.writeTimeoutNanos());
    }

    private static Result await(
            LinuxThread thread, FileDescription description, long timeoutNanos) {
        if (description.nonblocking || thread.hasTimedOut()) {
            return EAGAIN;
        }
        if (timeoutNanos > 0) {
            thread.setDeadline(thread.process.program.nanos() + timeoutNanos);
        }
        description.addWaiter(thread.waker);
        return BLOCKED;
    }
}
