package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.io.SecretFiles;
import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/// Lists the values of a description and of its compose files with their keys, so that the secret ones can be masked.
final class ConfiguredValues {
    private final List<Map.Entry<String, String>> values = new ArrayList<>();

    private ConfiguredValues() {}

    static List<Map.Entry<String, String>> of(Path description) {
        ConfiguredValues found = new ConfiguredValues();
        JsonNode root = YamlJson.of(new YamlFile(description).root(), problem -> {});
        if (root instanceof ObjectNode keys) {
            keys.remove("secrets"); // It has names, and no values.
        }
        found.add("", root);
        root.path("services")
                .fieldNames()
                .forEachRemaining(name -> found.values.add(Map.entry("service", name)));
        Path here = Objects.requireNonNull(description.toAbsolutePath().getParent());
        for (JsonNode environment : root.findValues("environment")) {
            environment.forEachEntry(
                    (name, value) -> found.addFile(name, value.asText(), root, here));
        }
        if (root.path("http").has("env")) {
            found.values.addAll(ProjectFiles.variables(here, System.getenv()).entrySet());
        }
        if (root.has("compose")) {
            try {
                ComposeSection compose =
                        Section.read(description, all -> ComposeSection.read(all, here));
                found.values.addAll(
                        ComposedServices.read(compose.files(), compose.without()).configuration());
            } catch (InvalidSystemException e) {
                // Docker can run files that virtual time refuses.
            }
        }
        return found.values;
    }

    /// Adds the settings in the file that a variable names: one of the user's, or one that the description writes for a node.
    private void addFile(String variable, String path, JsonNode description, Path here) {
        values.addAll(SecretFiles.read(variable, path.replace("{here}", here.toString()), here));
        String inNode = path.replace("{folder}/", "").replace("{data}", "data");
        for (JsonNode files : description.findValues("files")) {
            if (files.has(inNode)) {
                values.addAll(
                        SecretFiles.listSettings(variable, inNode, files.get(inNode).asText()));
            }
        }
    }

    private void add(String key, JsonNode value) {
        if (value.isObject()) {
            value.properties().forEach(field -> add(field.getKey(), field.getValue()));
        } else if (value.isArray()) {
            // In a command, a password follows its option.
            StringJoiner words = new StringJoiner(" ");
            for (JsonNode element : value) {
                add("", element);
                words.add(element.asText());
            }
            values.add(Map.entry("", words.toString()));
        } else {
            values.add(Map.entry(key, value.asText()));
        }
    }
}
