package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;
import java.util.SplittableRandom;

/// `/dev/urandom` and `/dev/random`.
public final class Urandom extends FileDescription {
    private final SplittableRandom random;

    public Urandom(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public int ready() {
        return POLLIN | POLLOUT;
    }

    @Override
    public Result read(Memory memory, List<Iovec> to) {
        byte[] bytes = new byte[Math.min(Memory.size(to), 1 << 20)];
        random.nextBytes(bytes);
        memory.scatter(to, bytes);
        return Result.of(bytes.length);
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return Result.of(Memory.size(from));
    }
}
