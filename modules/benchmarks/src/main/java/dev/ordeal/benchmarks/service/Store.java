package dev.ordeal.benchmarks.service;

import java.util.List;
import java.util.function.Consumer;

/// A running replicated key/value store to measure. Its nodes sync writes to disk. Closing it stops them.
public interface Store extends AutoCloseable {
    /// The name of the store in tables.
    String name();

    /// Opens a client connection to each of its nodes.
    List<Connection> connections();

    @Override
    void close();

    /// A connection to one node. Its methods do not block. They call `onEnd` once, on a network thread, with whether the
    /// operation succeeded.
    interface Connection {
        /// Writes a value to a key. Succeeds when the write is committed.
        void write(String key, String value, Consumer<Boolean> onEnd);

        /// Reads a written key, linearizably.
        void read(String key, Consumer<Boolean> onEnd);
    }
}
