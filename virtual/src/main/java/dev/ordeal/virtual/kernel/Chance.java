package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import java.util.List;
import java.util.SplittableRandom;

/// `/dev/urandom` and `/dev/random`.
final class Chance extends Description {
    private final SplittableRandom random;

    Chance(SplittableRandom random) {
        this.random = random;
    }

    @Override
    int ready() {
        return POLLIN | POLLOUT;
    }

    @Override
    long read(Memory memory, List<Memory.Piece> to) {
        byte[] bytes = new byte[Math.min(Memory.size(to), 1 << 20)];
        random.nextBytes(bytes);
        memory.scatter(to, bytes);
        return bytes.length;
    }

    @Override
    long write(Memory memory, List<Memory.Piece> from) {
        return Memory.size(from);
    }
}
