package dev.ordeal.cli.check;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.checker.history.ClientFiles;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/// Finds runs and histories in a folder. It follows links to files but not to folders, and passes over what is hidden. It names all other
/// files, so that nobody takes them for judged.
final class FolderSearch {
    private static final int NAMED = 5;

    /// Files that must be histories. If one is empty, damaged or packed in an unknown way, reading it reports the problem.
    private static final String HISTORY =
            "history\\..*|.*\\.jsonl(\\.\\w+)?|.*\\.(edn|json)\\.(xz|bz2|zip|7z|lz4)";

    private final Path folder;
    private final BiConsumer<Path, String> problem;
    private final List<Input> found = new ArrayList<>();
    private final List<String> others = new ArrayList<>();

    FolderSearch(Path folder, BiConsumer<Path, String> problem) {
        this.folder = folder;
        this.problem = problem;
    }

    List<Input> inputs(BiConsumer<Path, String> left) {
        searchFolder(folder);
        found.sort(Comparator.comparing(Input::path));
        if (!others.isEmpty()) {
            Collections.sort(others);
            String named = String.join(", ", others.subList(0, Math.min(NAMED, others.size())));
            int more = others.size() - NAMED;
            String rest = more > 0 ? " and " + more + " more" : "";
            left.accept(folder, "not checked, because no history was recognized: " + named + rest);
        }
        return found;
    }

    private void searchFolder(Path inner) {
        try {
            List<Path> inside = Folders.list(inner);
            if (RunPath.isRun(inner)) {
                found.add(Input.ofRun(inner));
            } else if (!ClientFiles.in(inner).isEmpty()) {
                found.add(Input.ofClients(inner));
            } else {
                for (Path each : inside) {
                    search(each);
                }
            }
        } catch (IOException e) {
            problem.accept(inner, "cannot be read: " + e.getMessage());
        }
    }

    private void search(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.startsWith(".")) {
            return;
        }
        if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
            searchFolder(file);
        } else if (!Files.exists(file)) {
            problem.accept(file, "is a link to a file that does not exist");
        } else if (Files.isDirectory(file)) {
            // What is in this folder too is found there.
            if (!file.toRealPath().startsWith(folder.toRealPath())) {
                others.add(folder.relativize(file) + " (a link to a directory)");
            }
        } else if (!Files.isReadable(file)) {
            problem.accept(file, "cannot be read: permission denied");
        } else if (Files.isRegularFile(file)
                && (name.matches(HISTORY) || Histories.recognized(file).isPresent())) {
            found.add(new Input(file, false, Files.size(file)));
        } else {
            others.add(folder.relativize(file).toString());
        }
    }
}
