package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ProjectFiles;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The key `http.env`: environment variables that requests use as placeholders, so that passwords stay out of the description.
final class RequestEnvironment {
    private static final String KEY = "env";

    private RequestEnvironment() {}

    /// The values by name, from the environment or from the `.env` beside the description.
    static Map<String, String> read(Section file, Section http, Path here) {
        Map<String, String> values = new LinkedHashMap<>();

        List<String> names = http.oneOrMore(KEY);
        if (names.isEmpty()) {
            return values;
        }
        Map<String, String> variables = System.getenv();
        try {
            variables = ProjectFiles.variables(here, variables);
        } catch (IllegalArgumentException e) {
            http.problem(KEY, String.valueOf(e.getMessage()));
        }
        for (String name : names) {
            if (!isVariableName(name)) {
                http.problem(
                        KEY,
                        "http.env must list names in upper case, such as API_KEY; not \"%s\""
                                .formatted(name));
            } else if (!variables.containsKey(name)) {
                http.problem(
                        KEY,
                        name + " is neither in the environment nor in a .env beside this file");
            } else if (isWrittenAsInCompose(name, file)) {
                http.problem(
                        KEY,
                        "a request has ${%s}, which would send the dollar sign too: write {%1$s}"
                                .formatted(name));
            }
            values.put(name, variables.getOrDefault(name, ""));
        }
        return values;
    }

    static boolean isVariableName(String name) {
        return name.matches("[A-Z][A-Z0-9_]*");
    }

    private static boolean isWrittenAsInCompose(String name, Section file) {
        return Stream.of("http", "operations", "checks")
                .flatMap(key -> file.json(key).stream())
                .anyMatch(requests -> requests.toString().contains("${" + name + "}"));
    }
}
