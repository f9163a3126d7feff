package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.system.DescriptionFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the files that `docker compose up` reads when it is given no `-f`.
public final class ProjectFiles {
    /// In Compose's order of preference.
    private static final List<String> DEFAULTS =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    private static final List<String> OVERRIDES =
            List.of(
                    "compose.override.yml",
                    "compose.override.yaml",
                    "docker-compose.override.yml",
                    "docker-compose.override.yaml");

    private ProjectFiles() {}

    /// The file that a mount names: it resolves the links of the part of the path that exists.
    public static Path withoutLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            Path parent = path.getParent();
            return parent == null
                    ? path
                    : withoutLinks(parent).resolve(path.getFileName()).normalize();
        }
    }

    /// The user's variables, and those of the directory's `.env` that they lack.
    ///
    /// @throws IllegalArgumentException if that file is malformed
    public static Map<String, String> variables(Path directory, Map<String, String> shell) {
        Map<String, String> variables = new HashMap<>(shell);
        Path file = directory.resolve(".env");
        if (DescriptionFiles.exists(file)) {
            EnvFile.read(file, shell::get).forEach(variables::putIfAbsent);
        }
        return variables;
    }

    /// The files of `COMPOSE_FILE` if this is one of them; otherwise this one, followed by its override file if it has a default name.
    ///
    /// @param shell the user's variables, which take precedence over those of `.env`
    public static List<Path> around(Path file, Map<String, String> shell) {
        Map<String, String> variables = shell;
        try {
            variables = variables(file.resolveSibling("."), shell);
        } catch (IllegalArgumentException e) {
            // Reading the project reports a malformed file.
        }
        String separator = Pattern.quote(variables.getOrDefault("COMPOSE_PATH_SEPARATOR", ":"));
        List<Path> listed =
                Stream.of(variables.getOrDefault("COMPOSE_FILE", "").split(separator))
                        .map(name -> file.resolveSibling(name).toAbsolutePath().normalize())
                        .toList();
        if (listed.contains(file.toAbsolutePath().normalize())) {
            return listed;
        }
        if (!DEFAULTS.contains(String.valueOf(file.getFileName()))) {
            return List.of(file);
        }
        return Stream.concat(
                        Stream.of(file),
                        OVERRIDES.stream()
                                .map(file::resolveSibling)
                                .filter(DescriptionFiles::exists)
                                .limit(1))
                .toList();
    }
}
