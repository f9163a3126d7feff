package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.util.List;
import java.util.function.Consumer;

/// An open [sink][dev.ordeal.virtual.world.Equipment#sink]. Programs take it for a regular file, so truncating and syncing it succeed.
public final class Sink extends FileDescription {
    private final Consumer<byte[]> reader;

    public Sink(Consumer<byte[]> reader) {
        this.reader = reader;
    }

    @Override
    public int ready() {
        return POLLOUT;
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return writeBytes(memory.gather(from));
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        reader.accept(bytes);
        return Result.of(bytes.length);
    }
}
