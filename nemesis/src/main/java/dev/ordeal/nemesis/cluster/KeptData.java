package dev.ordeal.nemesis.cluster;

import java.nio.file.Files;
import java.nio.file.Path;

/// The limit on the data that a record keeps of each node. A part of a node's files would mislead, so it keeps all or none.
public final class KeptData {
    public static final long MAX_BYTES = 20_000_000;

    /// The system property that asks for all data in every record of this process. `--keep` sets it.
    public static final String KEEP_ALL = "ordeal.keepData";

    private static final String MARK = "data-not-kept.txt";

    private KeptData() {}

    /// Whether records keep the nodes' data whatever its size, and whatever their verdict.
    public static boolean keepsAll() {
        return Boolean.getBoolean(KEEP_ALL);
    }

    /// Notes in the directory of a node why it has no data.
    public static void markAsDropped(Path node, long bytes) {
        String sentence =
                "This node had %s MB of data. A run keeps at most %s MB for each node, unless --keep asks for all; in a Java test, -D%s=true.\n"
                        .formatted(Math.ceilDiv(bytes, 1_000_000), MAX_BYTES / 1_000_000, KEEP_ALL);
        ClusterException.attempt(
                "write to " + node, () -> Files.writeString(node.resolve(MARK), sentence));
    }

    public static boolean isDropped(Path node) {
        return Files.exists(node.resolve(MARK));
    }
}
