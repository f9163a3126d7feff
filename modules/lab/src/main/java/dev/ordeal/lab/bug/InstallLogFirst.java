package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Install;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.ForwardingDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Empties the log before it writes the snapshot that replaces it. A node that is killed in between has neither.
final class InstallLogFirst implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-log-first",
                    "the log is emptied before the leader's snapshot is on disk",
                    "a classic",
                    "Effect.Install, \"snapshot and log change atomically\" (§7)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "kill a follower between the two files of a snapshot",
                    InstallLogFirst::new);

    private boolean installing;
    private ByteBuffer @Nullable [] held;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        installing |= effects.stream().anyMatch(Install.class::isInstance);
        return effects;
    }

    @Override
    public Directory directory(Directory directory) {
        return new ForwardingDirectory(directory) {
            @Override
            public void replace(String name, ByteBuffer... parts) throws IOException {
                if (installing && name.equals(Disk.SNAPSHOT)) {
                    held = parts;
                    return;
                }
                super.replace(name, parts);
                ByteBuffer[] late = held;
                if (late != null && Disk.isLog(name)) {
                    held = null;
                    installing = false;
                    super.replace(Disk.SNAPSHOT, late);
                }
            }
        };
    }
}
