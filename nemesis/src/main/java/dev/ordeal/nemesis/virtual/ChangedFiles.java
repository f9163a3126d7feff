package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.virtual.agent.VirtualNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The user's files of which nodes and clients have changed copies: a list in the folder of each, and a sentence for the report.
public final class ChangedFiles {
    private static final String LIST = "outside.txt";

    private static final int NAMED = 3;

    /// Temporary files, devices and processes are none of the user's files.
    private static final List<Path> NO_FILES =
            List.of(Path.of("/tmp"), Path.of("/dev"), Path.of("/proc"));

    private ChangedFiles() {}

    /// Writes the list of a machine, if there is something to tell.
    static void write(VirtualNode machine, Path folder) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        List<String> changed = new ArrayList<>();
        Set<Path> all = machine.changedCopies();
        Set<Path> folders = all.stream().map(Path::getParent).collect(Collectors.toSet());
        for (Path file : all) {
            boolean isOfUser = NO_FILES.stream().noneMatch(file::startsWith);
            if (isOfUser && !folders.contains(file) && !file.startsWith(temporary)) {
                changed.add(file.toString());
            }
        }
        if (!changed.isEmpty()) {
            Path list = folder.resolve(LIST);
            ClusterException.attempt("write " + list, () -> Files.write(list, changed));
        }
    }

    /// What the report of a run says about them.
    ///
    /// @param nodes the folder with those of the nodes
    public static Optional<String> sentence(Path nodes) {
        TreeSet<String> changed = new TreeSet<>();
        try (Stream<Path> folders = Files.list(nodes)) {
            for (Path folder : folders.toList()) {
                Path list = folder.resolve(LIST);
                if (Files.exists(list)) {
                    changed.addAll(Files.readAllLines(list));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        String named = String.join(", ", changed.stream().limit(NAMED).toList());
        String more = changed.size() > NAMED ? " and " + (changed.size() - NAMED) + " more" : "";
        return Optional.of(
                "programs wrote or deleted files outside of their directories: %s%s. Your files are unchanged; the changed copies are in nodes/NODE/outside"
                        .formatted(named, more));
    }
}
