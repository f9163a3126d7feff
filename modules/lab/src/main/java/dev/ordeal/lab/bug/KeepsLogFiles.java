package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.util.List;

/// Takes snapshots, but never deletes the log files that they replace. The disk fills up.
final class KeepsLogFiles implements Hooks {
    static final Bug BUG =
            new Bug(
                    "keeps-log-files",
                    "log files that a snapshot replaces are never deleted",
                    "a classic",
                    "§7, \"once the system completes writing a snapshot, it may delete all log entries\"",
                    List.of(Check.INVARIANTS),
                    "many commands, with small log files",
                    KeepsLogFiles::new);

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public void delete(String name) throws IOException {
                if (!Disk.isLog(name)) super.delete(name);
            }
        };
    }
}
