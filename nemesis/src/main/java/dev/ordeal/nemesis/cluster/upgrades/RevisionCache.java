package dev.ordeal.nemesis.cluster.upgrades;

import dev.ordeal.nemesis.cluster.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/// The place in the user's cache where the old revisions of working trees are checked out.
public final class RevisionCache {
    /// Beside the files of a revision, it names their working tree.
    private static final String ORIGIN = ".ordeal-origin";

    private RevisionCache() {}

    private static Path directory() {
        return UserCache.directory().resolve("revisions");
    }

    /// Each working tree has its own, because it gets that tree's untracked files. The suffix is the version of the layout, so that a checkout
    /// with another one is never used.
    public static Path directoryOf(Path workingTree, String commit) {
        return directory()
                .resolve(
                        "%s-%s-2"
                                .formatted(
                                        commit,
                                        HexFormat.of()
                                                .toHexDigits(workingTree.toString().hashCode())));
    }

    /// Notes to which working tree a new checkout belongs.
    public static void writeOrigin(Path checkout, Path workingTree) throws IOException {
        Files.writeString(checkout.resolve(ORIGIN), workingTree.toString());
    }

    /// The variables with which a file of a project is read. For a file of an old revision, a `PWD` in the working tree becomes the same
    /// directory of that revision, so that `${PWD}/app` does not mount today's program.
    public static Map<String, String> variablesFor(Path file, Map<String, String> variables) {
        String current = variables.get("PWD");
        if (current == null || !file.startsWith(directory())) {
            return variables;
        }
        Path checkout = directory().resolve(directory().relativize(file).getName(0));
        Map<String, String> moved = new HashMap<>(variables);
        try {
            Path workingTree = Path.of(Files.readString(checkout.resolve(ORIGIN)));
            Path real = Path.of(current).toRealPath();
            if (real.startsWith(workingTree)) {
                moved.put("PWD", pathIn(checkout, workingTree, real).toString());
            }
        } catch (IOException e) {
            // The file is of no checkout, or that directory does not exist.
        }
        return moved;
    }

    /// Where a checkout has a file of the working tree. Its top directory keeps its name, from which Compose derives that of the project.
    public static Path pathIn(Path checkout, Path workingTree, Path file) {
        return checkout.resolve(String.valueOf(workingTree.getFileName()))
                .resolve(workingTree.relativize(file));
    }
}
