package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The files that nodes could not write because their image is read-only. In a container they could, so a reader of the verdict must know.
public final class RefusedWrites {
    /// In the directory of the nodes.
    private static final String FILE = "refused-writes.txt";

    private static final int MOST_NAMED = 5;

    private RefusedWrites() {}

    static void write(Path nodes, Collection<String> refused) {
        if (!refused.isEmpty()) {
            Program.append(nodes.resolve(FILE), String.join("\n", refused) + "\n");
        }
    }

    /// Empty if there were none.
    public static Optional<String> sentence(Path nodes) {
        Path file = nodes.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> refused =
                ClusterException.attempt("read " + file, () -> Files.readAllLines(file));
        String named = refused.stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return Optional.of(
                "images are read-only, and these writes were refused: %s%s. To allow them, name their directories in compose.writable"
                        .formatted(
                                named,
                                refused.size() > MOST_NAMED ? " and more in nodes/" + FILE : ""));
    }
}
