package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import java.util.List;

/// A number that wakes whoever reads it (`eventfd`).
final class Counter extends Description {
    private final boolean one;
    private long count;

    /// @param one whether each read takes one only
    Counter(long count, boolean one) {
        this.count = count;
        this.one = one;
    }

    @Override
    int ready() {
        return (count != 0 ? POLLIN : 0) | POLLOUT;
    }

    @Override
    long read(Memory memory, List<Memory.Piece> to) {
        if (Memory.size(to) < 8) {
            return LinuxError.INVALID;
        }
        if (count == 0) {
            return Calls.WAITS;
        }
        long taken = one ? 1 : count;
        count -= taken;
        memory.putLongs(to.getFirst().address(), taken);
        changed();
        return 8;
    }

    @Override
    long write(Memory memory, List<Memory.Piece> from) {
        if (Memory.size(from) < 8) {
            return LinuxError.INVALID;
        }
        count += memory.i64(from.getFirst().address());
        changed();
        return 8;
    }
}
