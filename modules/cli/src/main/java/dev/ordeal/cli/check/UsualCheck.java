package dev.ordeal.cli.check;

import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.cli.terminal.RunPath;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The common form `ordeal check PATH… --model MODEL [--json]`. It needs no picocli, which takes longer to start than judging a small file.
public record UsualCheck(List<Path> paths, String model, boolean json) {
    static Optional<UsualCheck> of(List<String> arguments) {
        if (arguments.isEmpty() || !arguments.getFirst().equals("check")) {
            return Optional.empty();
        }
        List<Path> paths = new ArrayList<>();
        String model = "";
        boolean json = false;
        for (int i = 1; i < arguments.size(); i++) {
            String word = arguments.get(i);
            if (word.equals("--json") && !json) {
                json = true;
            } else if (word.equals("--model") && model.isEmpty() && i + 1 < arguments.size()) {
                i++;
                model = arguments.get(i);
            } else if (!word.matches("[-@].*") && hasOnlyFiles(Path.of(word))) {
                paths.add(Path.of(word));
            } else {
                return Optional.empty();
            }
        }
        String name = model;
        Stream<Model<?>> known = Models.all().stream().filter(it -> it.name().equals(name));
        boolean usual = !paths.isEmpty() && known.anyMatch(it -> !it.needsInitial());
        return usual ? Optional.of(new UsualCheck(paths, name, json)) : Optional.empty();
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
        return CheckCommand.of(paths, json).answer("linearizable " + model, out, err);
    }
}
