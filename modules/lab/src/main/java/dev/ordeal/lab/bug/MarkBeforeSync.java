package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Notes how much of the log is synced before it syncs it. After a loss of power in between, the node takes the missing end of its log
/// for damage and does not start.
final class MarkBeforeSync implements Hooks {
    static final Bug BUG =
            new Bug(
                    "mark-before-sync",
                    "a node notes that its log is synced before it is",
                    "a classic",
                    "SyncedMark",
                    List.of(Check.INVARIANTS),
                    "a loss of power between two writes",
                    MarkBeforeSync::new);

    /// The log file whose sync is put off until the next write to another file.
    private Directory.@Nullable File unsynced;

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public File open(String name) throws IOException {
                return new Late(super.open(name), Disk.isLog(name));
            }
        };
    }

    private void sync() throws IOException {
        var file = unsynced;
        unsynced = null;
        if (file != null) file.sync();
    }

    private final class Late implements Directory.File {
        private final Directory.File file;
        private final boolean isLog;
        private boolean written;

        Late(Directory.File file, boolean isLog) {
            this.file = file;
            this.isLog = isLog;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            file.write(bytes, at);
            written = true;
            if (!isLog) MarkBeforeSync.this.sync();
        }

        @Override
        public void truncate(long length) throws IOException {
            file.truncate(length);
        }

        @Override
        public void sync() throws IOException {
            if (isLog && written) unsynced = file;
            else file.sync();
        }

        @Override
        public void close() throws IOException {
            MarkBeforeSync.this.sync();
            file.close();
        }
    }
}
