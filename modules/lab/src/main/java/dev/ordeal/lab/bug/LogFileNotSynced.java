package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Syncs a new log file, but not the folder with its name. A loss of power removes the file with all that was confirmed since.
final class LogFileNotSynced implements Hooks {
    static final Bug BUG =
            new Bug(
                    "log-file-not-synced",
                    "the name of a new log file is not synced",
                    "a classic",
                    "Directory.sync, \"makes all changes of names durable\"",
                    List.of(Check.INVARIANTS),
                    "a loss of power after the log has continued in a new file",
                    LogFileNotSynced::new);

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public void replace(String name, ByteBuffer... parts) throws IOException {
                if (Disk.isLog(name)) {
                    write(name + UNFINISHED, parts);
                    rename(name + UNFINISHED, name);
                } else {
                    super.replace(name, parts);
                }
            }
        };
    }
}
