package dev.ordeal.cli.check;

import dev.ordeal.checker.model.Models;
import dev.ordeal.checker.txn.ConsistencyModel;
import dev.ordeal.cli.terminal.RunPath;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The common form `ordeal check PATH… --model MODEL [--consistency LEVEL] [--json]`. It needs no picocli, which takes longer to start than judging a small file.
///
/// @param check its name, such as `linearizable register`
public record UsualCheck(List<Path> paths, String check, boolean json) {
    static Optional<UsualCheck> of(List<String> arguments) {
        if (arguments.isEmpty() || !arguments.getFirst().equals("check")) {
            return Optional.empty();
        }
        List<Path> paths = new ArrayList<>();
        String model = "";
        String level = "";
        boolean json = false;
        for (int i = 1; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("--json") && !json) {
                json = true;
            } else if (word.equals("--model") && model.isEmpty() && i + 1 < arguments.size()) {
                i++;
                model = arguments.get(i);
            } else if (word.equals("--consistency")
                    && level.isEmpty()
                    && i + 1 < arguments.size()
                    && !arguments.get(i + 1).isEmpty()) {
                i++;
                level = arguments.get(i);
            } else if (!word.matches("[-@].*") && hasOnlyFiles(Path.of(word))) {
                paths.add(Path.of(word));
            } else {
                return Optional.empty();
            }
        }
        List<String> levels = listLevels(model);
        if (paths.isEmpty() || levels.isEmpty() || !(level.isEmpty() || levels.contains(level))) {
            return Optional.empty();
        }
        String check = (level.isEmpty() ? levels.getLast() : level) + " " + model;
        return Optional.of(new UsualCheck(paths, check, json));
    }

    /// Lists the levels at which a model needs no further option. The last one is its default.
    private static List<String> listLevels(String model) {
        if (model.equals("list-append") || model.equals("rw-register")) {
            return Stream.of(ConsistencyModel.values()).map(ConsistencyModel::title).toList();
        }
        return Models.all().stream().anyMatch(it -> it.name().equals(model) && !it.needsInitial())
                ? List.of("sequential", "linearizable")
                : List.of();
    }

    /// A run may need plugins, and a directory with directories may hold runs.
    private static boolean hasOnlyFiles(Path path) {
        File[] inner = path.toFile().listFiles(File::isDirectory);
        return Files.isRegularFile(path)
                || (inner != null && inner.length == 0 && !RunPath.isRun(path));
    }

    /// Returns the exit code; empty if the command line has another form: then nothing was done.
    public static Optional<Integer> answer(
            List<String> arguments, PrintWriter out, PrintWriter err) {
        Optional<UsualCheck> usual = of(arguments);
        if (usual.isPresent()) {
            // There are no plugins. With this class loader, ServiceLoader need not look into every
            // jar.
            Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
        }
        return usual.map(it -> it.answer(out, err));
    }

    int answer(PrintWriter out, PrintWriter err) {
        return CheckCommand.of(paths, json).answer(check, out, err);
    }
}
