package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The host names that containers looked up and no service has. On Docker they might resolve, so a reader of the verdict must know.
public final class OutsideNames {
    /// In the directory of the nodes.
    private static final String FILE = "outside-names.txt";

    private static final int MAX_KEPT = 1_000;
    private static final int MAX_NAMED = 5;

    private final SortedSet<String> lookups = new TreeSet<>();

    OutsideNames() {}

    /// Returns whether this lookup is new.
    boolean add(String machine, String name) {
        return lookups.size() < MAX_KEPT && lookups.add(name + " (" + machine + ")");
    }

    void write(Path nodes) {
        if (!lookups.isEmpty()) {
            Program.append(nodes.resolve(FILE), String.join("\n", lookups) + "\n");
        }
    }

    /// Empty if there were none.
    public static Optional<String> sentence(Path nodes) {
        Path file = nodes.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> lookups =
                ClusterException.attempt("read " + file, () -> Files.readAllLines(file));
        return Optional.of(
                "virtual time has no outside network, so these names did not resolve: "
                        + lookups.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                        + (lookups.size() > MAX_NAMED ? " and more in nodes/" + FILE : ""));
    }
}
