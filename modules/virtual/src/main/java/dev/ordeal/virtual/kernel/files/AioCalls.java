package dev.ordeal.virtual.kernel.files;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.SharedMemory;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.List;

/// Linux's asynchronous I/O, as libaio uses it.
public final class AioCalls {
    private static final int AIO_MAX_NR = 65_536;

    private final Program program;
    private final DiskAccess access;

    public AioCalls(Program program, DiskAccess access) {
        this.program = program;
        this.access = access;
    }

    /// A context is the address of a ring of events. Libraries read it themselves only if they find its magic number, so any readable
    /// address will do: one in the caller's code.
    public Result io_setup(LinuxThread thread, int nrEvents, long ctxp) {
        if (nrEvents <= 0 || thread.memory().i64(ctxp) != 0) {
            return EINVAL;
        }
        if (nrEvents > AIO_MAX_NR) {
            return EAGAIN;
        }
        long ctx = thread.returnsTo & -SharedMemory.PAGE;
        while (thread.process.aioContexts.containsKey(ctx)) {
            ctx += Integer.BYTES;
        }
        thread.memory().putLongs(ctxp, ctx);
        thread.process.aioContexts.put(ctx, new AioQueue(nrEvents));
        return OK;
    }

    public Result io_destroy(LinuxThread thread, long ctx) {
        if (!(thread.process.aioContexts.get(ctx) instanceof AioQueue context)) {
            return EINVAL;
        }
        if (!context.isIdle()) {
            thread.waitsForDisk = true;
            context.addWaiter(thread.waker);
            return BLOCKED;
        }
        thread.process.aioContexts.remove(ctx);
        context.close();
        return OK;
    }

    /// If the call is to fail, its first write or fsync does. As on Linux, the error is in the completion of that request.
    public Result io_submit(LinuxThread thread, long ctx, long nr, long iocbpp) {
        if (!(thread.process.aioContexts.get(ctx) instanceof AioQueue context)) {
            return EINVAL;
        }
        boolean mustFail = thread.failsCall();
        for (; thread.transferred < nr; thread.transferred++) {
            long iocb = thread.memory().i64(iocbpp + (long) Long.BYTES * thread.transferred);
            AioRequest request = new AioRequest(thread.process, access, iocb);
            Errno rejection = context.isFull() ? EAGAIN : request.rejection(thread);
            if (rejection != null) {
                request.close();
                return thread.transferredOr(rejection);
            }
            if (mustFail && request.failUnlessRead()) {
                mustFail = false;
            }
            context.submit(program, request);
        }
        return nr < 0 ? EINVAL : Result.of(nr);
    }

    public Result io_getevents(
            LinuxThread thread, long ctx, long minNr, long nr, long events, long timeout) {
        if (!(thread.process.aioContexts.get(ctx) instanceof AioQueue context)) {
            return EINVAL;
        }
        if (minNr < 0 || minNr > nr) {
            return EINVAL;
        }
        long nanos = PollCalls.nanos(thread, timeout);
        if (context.completed() >= minNr || nanos == 0 || thread.hasTimedOut()) {
            return Result.of(context.take(thread.memory(), events, nr));
        }
        return PollCalls.awaitAny(thread, nanos, List.of(context));
    }

    public Result io_pgetevents(
            LinuxThread thread,
            long ctx,
            long minNr,
            long nr,
            long events,
            long timeout,
            long sigmaskAndSize) {
        thread.sigmask = sigmaskAndSize == 0 ? 0 : thread.memory().i64(sigmaskAndSize);
        return io_getevents(thread, ctx, minNr, nr, events, timeout);
    }
}
