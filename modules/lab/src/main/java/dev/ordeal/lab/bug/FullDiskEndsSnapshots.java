package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Goes on when there is no room for a snapshot, which is right, but never tries again. Its log grows until the disk is full again.
final class FullDiskEndsSnapshots implements Hooks {
    static final Bug BUG =
            new Bug(
                    "full-disk-ends-snapshots",
                    "a node that had no room for a snapshot never takes one again",
                    "a classic",
                    "Effect.TakeSnapshot (§7)",
                    List.of(Check.INVARIANTS),
                    "fill a disk, make room again",
                    FullDiskEndsSnapshots::new);

    /// Set by the thread that writes snapshots.
    private volatile boolean failed;

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public void replace(String name, ByteBuffer... parts) throws IOException {
                try {
                    super.replace(name, parts);
                } catch (IOException e) {
                    if (!name.equals(Disk.SNAPSHOT)) throw e;
                    failed = true;
                }
            }
        };
    }

    /// Without a snapshot the log files stay, so that nothing is lost.
    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return failed
                ? effects.stream()
                        .filter(effect ->
                                !(effect instanceof Effect.TakeSnapshot
                                        || effect instanceof Effect.CompactLog))
                        .toList()
                : effects;
    }
}
