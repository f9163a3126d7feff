package dev.ordeal.nemesis.jvm;

import dev.ordeal.nemesis.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// What a reader of the verdict must know about the files of containers.
///
/// @param synced files outside of volumes that programs have synced
/// @param spared shared files that a power failure has left alone
/// @param unreadable the user's files that containers lack
/// @param whyCopied why there is a copy in place of an overlay; empty if there is none
public record FileNotes(
        List<String> synced, List<String> spared, List<Path> unreadable, String whyCopied) {
    /// In the directory of the nodes.
    private static final String FILE = "file-notes.txt";

    private static final int MAX_NAMED = 5;

    void write(Path nodes) {
        write(
                nodes,
                synced,
                "fsync was called outside of any volume, where power failures and disk faults have no effect: %s. To test these files, name their directories in compose.writable");
        write(
                nodes,
                spared,
                "unsynced data in a shared volume survived a power failure, because another node had the file open: %s");
        write(nodes, unreadable, "the services ran without these files, which you cannot read: %s");
        write(
                nodes,
                whyCopied.lines().toList(),
                "images or mounted directories were copied, which is slower than overlayfs (%s). If the kernel lacks it, call  sudo modprobe overlay");
    }

    private static void write(Path nodes, List<?> items, String sentence) {
        if (!items.isEmpty()) {
            String named =
                    items.stream()
                            .limit(MAX_NAMED)
                            .map(Object::toString)
                            .collect(Collectors.joining(", "));
            String more =
                    items.size() > MAX_NAMED ? " and " + (items.size() - MAX_NAMED) + " more" : "";
            add(nodes, sentence.formatted(named + more));
        }
    }

    /// Takes other notes about containers, too.
    static void add(Path nodes, String sentence) {
        Program.append(nodes.resolve(FILE), sentence + "\n");
    }

    /// Those that a run has left in the directory of its nodes.
    public static List<String> sentences(Path nodes) {
        Path file = nodes.resolve(FILE);
        return Files.exists(file)
                ? ClusterException.attempt("read " + file, () -> Files.readAllLines(file))
                : List.of();
    }
}
