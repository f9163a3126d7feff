package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.KeptData;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Deletes the data of the nodes that have more than a record [keeps][KeptData].
final class NodeDataLimit {
    private NodeDataLimit() {}

    /// Returns the size of a node's data; 0 if it has none, or its container's user has locked us out.
    private static long measure(Path data) {
        try {
            return Folders.size(data);
        } catch (UncheckedIOException e) {
            return 0;
        }
    }

    /// Applies the limit to a run that has ended, and returns a note for the user if any data is missing now.
    static Optional<String> apply(RunDirectory run) {
        List<String> dropped = new ArrayList<>();
        for (String name : run.nodeNames()) {
            Path node = run.node(name);
            Path data = node.resolve("data");
            long bytes = measure(data);
            if (bytes > KeptData.MAX_BYTES || KeptData.isDropped(node)) {
                Folders.tryToDelete(data);
                dropped.add(name);
            }
            if (bytes > KeptData.MAX_BYTES) {
                KeptData.markAsDropped(node, bytes);
            }
        }
        return dropped.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "note: the data of %s is not kept, because it has more than %s MB; --keep keeps all"
                                .formatted(
                                        String.join(", ", dropped),
                                        KeptData.MAX_BYTES / 1_000_000));
    }
}
