package dev.ordeal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds the Maven modules of this repository, for the tests that read all sources.
final class Modules {
    private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

    private Modules() {}

    /// Returns this file or directory, such as `src/main/java`, of each module that has it.
    static List<Path> findInEach(String path) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path parent : List.of(HOME, HOME.resolve("modules"), HOME.resolve("support"))) {
            try (Stream<Path> folders = Files.list(parent)) {
                folders.map(folder -> folder.resolve(path))
                        .filter(Files::exists)
                        .forEach(found::add);
            }
        }
        return found;
    }
}
