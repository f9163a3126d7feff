package dev.ordeal.virtual.kernel.fd;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.world.Endpoint;
import org.jspecify.annotations.Nullable;

/// A connection whose reads and writes a process can answer by itself for a while, from shared memory.
public interface Batchable {
    /// Whether a read gives what has arrived, a write takes what has room, and neither does anything else.
    boolean isPlain();

    @Nullable Endpoint endpoint();

    int available();

    int room();

    /// What has arrived, which stays there.
    byte[] unread();

    /// Reads bytes that the program has already.
    Result skip(int size);

    Result writeBytes(byte[] bytes);
}
