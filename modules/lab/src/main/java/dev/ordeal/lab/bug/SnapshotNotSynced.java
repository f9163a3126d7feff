package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Puts a snapshot in place before its content is synced. A loss of power leaves a file with the right name and without content,
/// and the log entries are gone.
final class SnapshotNotSynced implements Hooks {
    static final Bug BUG =
            new Bug(
                    "snapshot-not-synced",
                    "a snapshot is renamed before its content is on disk",
                    "many programs on ext4, 2009",
                    "Directory.replace, \"the change is durable when this returns\"",
                    List.of(Check.INVARIANTS),
                    "a loss of power soon after a snapshot",
                    SnapshotNotSynced::new);

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public void replace(String name, ByteBuffer... parts) throws IOException {
                if (!name.equals(Disk.SNAPSHOT)) {
                    super.replace(name, parts);
                    return;
                }
                try (File file = create(name + UNFINISHED)) {
                    long at = 0;
                    for (var part : parts) {
                        int length = part.remaining();
                        file.write(part, at);
                        at += length;
                    }
                }
                rename(name + UNFINISHED, name);
                sync();
            }
        };
    }
}
