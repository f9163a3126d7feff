package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import dev.ordeal.node.store.Unsynced;
import java.io.IOException;
import java.util.List;

/// Writes log entries without syncing them (NATS#7564). The node acknowledges entries that a power loss can remove.
final class NoFsync implements Hooks {
    static final Bug BUG =
            new Bug(
                    "no-fsync",
                    "log entries are not synced",
                    "NATS#7564",
                    "Figure 2, \"Updated on stable storage before responding to RPCs\"",
                    List.of(Check.ACKNOWLEDGED_ELEMENTS, Check.COMMIT_CONSISTENCY),
                    "power loss on a majority",
                    NoFsync::new);

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public File open(String name) throws IOException {
                File file = super.open(name);
                return Disk.isLog(name) ? new Unsynced.UnsyncedFile(file) : file;
            }
        };
    }
}
