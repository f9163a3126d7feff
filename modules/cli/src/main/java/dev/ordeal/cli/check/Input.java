package dev.ordeal.cli.check;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.ClientFiles;
import dev.ordeal.cli.terminal.RunPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// One input of the judge: a run directory or a file with a history. A pipe has no size.
record Input(Path path, boolean run, long bytes) {
    /// A history takes about as much memory as its file, and the judge needs more.
    private static final int SHARE_OF_HEAP = 16;

    /// Whether it needs so much memory that no other input should be judged at the same time.
    boolean large() {
        return bytes > Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP;
    }

    Bounds beside(Bounds all) {
        int cores = Runtime.getRuntime().availableProcessors();
        return large() ? all : all.withBytes(all.bytes() / cores);
    }

    /// @param others called with a folder and a sentence about what in it is no input
    static List<Input> under(
            List<Path> paths, BiConsumer<Path, String> problem, BiConsumer<Path, String> others) {
        List<Input> found = new ArrayList<>();
        for (Path path : paths) {
            if (Files.isRegularFile(path)) {
                found.add(new Input(path, false, size(path)));
            } else if (RunPath.isRun(path)) {
                found.add(ofRun(path));
            } else if (Files.isDirectory(path)) {
                int before = found.size();
                found.addAll(new FolderSearch(path, problem).inputs(others));
                if (found.size() == before) {
                    String neither = "holds neither a run (a directory with spec.json)";
                    problem.accept(path, neither + " nor a history of a known format");
                }
            } else if (isStandardInput(path) || Files.exists(path)) {
                // A pipe has no size until it was read.
                found.add(new Input(path, false, 0));
            } else {
                problem.accept(path, "there is no such file or directory");
            }
        }
        List<Path> files = found.stream().map(Input::path).filter(Files::isRegularFile).toList();
        if (files.size() > 1 && ClientFiles.mayBelongTogether(files)) {
            others.accept(
                    files.getFirst(),
                    "this file and the next are checked separately, although they look like clients of one history: if they are, give each client its own number, name the files client-1, client-2, … and pass their directory with --join");
        }
        return found;
    }

    static boolean isStandardInput(Path path) {
        return path.toString().equals("-");
    }

    static Input ofRun(Path folder) {
        return new Input(folder, true, size(folder.resolve("history.jsonl")));
    }

    static Input ofClients(Path folder) {
        long bytes = ClientFiles.in(folder).stream().mapToLong(Input::size).sum();
        return new Input(folder, false, bytes);
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException unreadable) {
            // Reading it will report the problem.
            return 0;
        }
    }
}
