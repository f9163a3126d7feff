package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.raft.Bytes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decodes the commands of the log once for all nodes of a cluster. All nodes apply the same commands, mostly at about the same
/// time.
final class SharedReading implements Function<Bytes, Logged> {
    private static final int SLOTS = 1 << 8;

    /// The last commands, each at the place that its hash determines.
    private final @Nullable Kept[] kept = new @Nullable Kept[SLOTS];

    private record Kept(Bytes payload, Logged logged) {}

    @Override
    public Logged apply(Bytes payload) {
        int slot = payload.hashCode() & (SLOTS - 1);
        @Nullable Kept last = kept[slot];
        if (last == null || !last.payload.equals(payload)) {
            last = new Kept(payload, LogCodec.decode(payload));
            kept[slot] = last;
        }
        return last.logged;
    }
}
