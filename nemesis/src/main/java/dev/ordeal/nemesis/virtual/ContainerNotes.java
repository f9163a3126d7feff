package dev.ordeal.nemesis.virtual;

import dev.ordeal.checker.Bound;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a reader of the verdict must know about the containers of a run. The simulation leaves it in the directory of the nodes.
public record ContainerNotes(Path nodes) {
    private static final String FILE = "container-notes.txt";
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

    /// The same for a sentence that is a bound of the verdict.
    void addBound(Bound.Kind kind, Collection<?> items, String sentence) {
        append(fileOf(kind), items, sentence);
    }

    private static String fileOf(Bound.Kind kind) {
        return kind.id() + ".txt";
    }

    private void append(String file, Collection<?> items, String sentence) {
        if (!items.isEmpty()) {
            Program.append(nodes.resolve(file), sentence.formatted(nameFirst(items)) + "\n");
        }
    }

    /// Names the first few items, and counts the others.
    static String nameFirst(Collection<?> items) {
        String named =
                items.stream()
                        .limit(MAX_NAMED)
                        .map(Object::toString)
                        .collect(Collectors.joining(", "));
        return items.size() > MAX_NAMED
                ? named + " and " + (items.size() - MAX_NAMED) + " more"
                : named;
    }

    public List<String> sentences() {
        return read(nodes.resolve(FILE));
    }

    public List<Bound> bounds() {
        return Stream.of(Bound.Kind.UNAFFECTED_FILES, Bound.Kind.DIFFERENT_SETUP)
                .flatMap(kind -> read(nodes.resolve(fileOf(kind))).stream().map(kind::saying))
                .toList();
    }

    private static List<String> read(Path file) {
        return Files.exists(file)
                ? ClusterException.attempt("read " + file, () -> Files.readAllLines(file))
                : List.of();
    }
}
