package dev.ordeal.cli.terminal;

import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Finds a run by its path, its name, or a part of the name that no other run in `results` has. Every other path stays as it is.
public final class RunPath implements ITypeConverter<Path> {
    private static final Path RESULTS = Path.of("results");

    @Override
    public Path convert(String typed) throws IOException {
        Path path = Path.of(typed);
        if (typed.isBlank() || typed.equals("-") || Files.exists(path)) {
            return path;
        }
        Path results = Objects.requireNonNullElse(path.getParent(), RESULTS);
        String name = path.getFileName().toString();
        List<Path> found = new ArrayList<>();
        for (Path folder : List.of(results, results.resolve("runs"))) {
            Path exact = folder.resolve(name);
            if (isRun(exact)) {
                return exact;
            }
            found.addAll(runs(folder, name));
        }
        if (found.size() > 1) {
            throw new TypeConversionException(
                    "%s runs have \"%s\" in their names, such as %s: type more of the name"
                            .formatted(found.size(), name, Collections.max(found).getFileName()));
        }
        return found.isEmpty() ? path : found.getFirst();
    }

    private static List<Path> runs(Path folder, String part) throws IOException {
        List<Path> all = Folders.listIfDirectory(folder);
        Stream<Path> runs = all.stream().filter(it -> isRun(it) && !Files.isSymbolicLink(it));
        return runs.filter(it -> it.getFileName().toString().contains(part)).toList();
    }

    public static boolean isRun(Path folder) {
        return Files.isRegularFile(folder.resolve("spec.json"));
    }
}
