package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;

/// A number that wakes whoever reads it (`eventfd`).
public final class EventFd extends FileDescription {
    /// The greatest count, without a sign.
    private static final long MOST = -2;

    private final boolean isSemaphore;
    private long count;

    /// @param isSemaphore whether each read takes one only
    public EventFd(long count, boolean isSemaphore) {
        this.count = count;
        this.isSemaphore = isSemaphore;
    }

    @Override
    public int ready() {
        return (count != 0 ? POLLIN : 0) | (count != MOST ? POLLOUT : 0);
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        if (Memory.size(to) < 8) {
            return EINVAL;
        }
        if (count == 0) {
            return BLOCKED;
        }
        long taken = isSemaphore ? 1 : count;
        count -= taken;
        memory.putLongs(to.getFirst().address(), taken);
        wakeWaiters();
        return Result.of(8);
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        if (Memory.size(from) < 8) {
            return EINVAL;
        }
        long value = memory.i64(from.getFirst().address());
        if (Long.compareUnsigned(value, MOST) > 0) {
            return EINVAL;
        }
        if (Long.compareUnsigned(value, MOST - count) > 0) {
            return BLOCKED;
        }
        add(value);
        return Result.of(8);
    }

    public void add(long value) {
        count += value;
        wakeWaiters();
    }
}
