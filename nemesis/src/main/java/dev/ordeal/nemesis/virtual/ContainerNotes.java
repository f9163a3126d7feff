package dev.ordeal.nemesis.virtual;

import dev.ordeal.checker.Bound;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// What a reader of the verdict must know about the containers of a run. The simulation leaves it in the directory of the nodes.
public record ContainerNotes(Path nodes) {
    private static final String FILE = "container-notes.txt";
    private static final String UNAFFECTED_FILE = "unaffected-files.txt";
    private static final int MAX_NAMED = 5;

    void add(String sentence) {
        Program.append(nodes.resolve(FILE), sentence + "\n");
    }

    /// Adds nothing if there are no items.
    ///
    /// @param sentence has `%s` for the first few of them
    void addAbout(Collection<?> items, String sentence) {
        append(FILE, items, sentence);
    }

    /// The same for files that faults could not reach, which are a bound of the verdict.
    void addUnaffected(Collection<?> files, String sentence) {
        append(UNAFFECTED_FILE, files, sentence);
    }

    private void append(String file, Collection<?> items, String sentence) {
        if (!items.isEmpty()) {
            String named =
                    items.stream()
                            .limit(MAX_NAMED)
                            .map(Object::toString)
                            .collect(Collectors.joining(", "));
            String more =
                    items.size() > MAX_NAMED ? " and " + (items.size() - MAX_NAMED) + " more" : "";
            Program.append(nodes.resolve(file), sentence.formatted(named + more) + "\n");
        }
    }

    public List<String> sentences() {
        return read(nodes.resolve(FILE));
    }

    public List<Bound> bounds() {
        return read(nodes.resolve(UNAFFECTED_FILE)).stream()
                .map(Bound.Kind.UNAFFECTED_FILES::saying)
                .toList();
    }

    private static List<String> read(Path file) {
        return Files.exists(file)
                ? ClusterException.attempt("read " + file, () -> Files.readAllLines(file))
                : List.of();
    }
}
