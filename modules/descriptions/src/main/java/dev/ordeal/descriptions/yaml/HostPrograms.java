package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the commands and URLs of a description that run on the user's machine and may connect to a fixed port there.
final class HostPrograms {
    private static final List<String> KEYS =
            List.of("client", "tests", "checks", "ready", "leader", "members", "chores", "faults");
    private static final long MAX_FILE_BYTES = 1 << 20;

    private HostPrograms() {}

    /// The keys that start a program on this machine while the project runs.
    static List<String> keysWithCommands(Path description) {
        JsonNode root = YamlJson.of(new YamlFile(description).root(), problem -> {});
        return KEYS.stream()
                .filter(root::has)
                .filter(key ->
                        switch (key) {
                            case "client", "tests" -> true;
                            case "checks" ->
                                    false; // They get only the history, and are isolated when they
                            // run.
                            default -> hasCommand(root.path(key));
                        })
                .toList();
    }

    /// A command is a list of words, whereas a URL is a text.
    private static boolean hasCommand(JsonNode value) {
        return value.path(0).isValueNode()
                || value.valueStream().anyMatch(HostPrograms::hasCommand);
    }

    /// The text of each such key, and of each file that it names, by a name for messages.
    static Map<String, String> of(Path description) throws IOException {
        JsonNode root = YamlJson.of(new YamlFile(description).root(), problem -> {});
        Map<String, String> texts = new TreeMap<>();
        for (String key : KEYS) {
            texts.put("%s in %s".formatted(key, description), root.path(key).toString());
            for (String word : words(root.path(key)).toList()) {
                File file = new File(description.toAbsolutePath().toFile().getParentFile(), word);
                if (file.isFile() && file.canRead() && file.length() <= MAX_FILE_BYTES) {
                    texts.put(word, Files.readString(file.toPath(), StandardCharsets.ISO_8859_1));
                }
            }
        }
        return texts;
    }

    private static Stream<String> words(JsonNode value) {
        return value.isValueNode()
                ? Stream.of(value.asText().split("\\s+"))
                : value.valueStream().flatMap(HostPrograms::words);
    }
}
