package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import dev.ordeal.virtual.kernel.Memory.Iovec;
import dev.ordeal.virtual.kernel.abi.Result;
import java.util.List;
import java.util.SplittableRandom;

/// `/dev/urandom` and `/dev/random`.
final class Urandom extends FileDescription {
    private final SplittableRandom random;

    Urandom(SplittableRandom random) {
        this.random = random;
    }

    @Override
    int ready() {
        return POLLIN | POLLOUT;
    }

    @Override
    Result read(Memory memory, List<Iovec> to) {
        byte[] bytes = new byte[Math.min(Memory.size(to), 1 << 20)];
        random.nextBytes(bytes);
        memory.scatter(to, bytes);
        return Result.of(bytes.length);
    }

    @Override
    Result write(Memory memory, List<Iovec> from) {
        return Result.of(Memory.size(from));
    }
}
