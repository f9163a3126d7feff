package dev.ordeal.descriptions.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// One YAML document of a project. It expands the document's aliases, and knows how to read its variables and relative paths.
final class Document {
    /// Aliases of aliases grow exponentially. Large real files have some ten thousand values.
    private static final int MAX_VALUES = 300_000;

    private static final int MAX_DEPTH = 100;

    /// What relative paths start from.
    final Path directory;

    final Interpolation interpolation;
    final ComposeFile.Yaml yaml;
    private int values;

    Document(Path directory, Interpolation interpolation, ComposeFile.Yaml yaml) {
        this.directory = directory;
        this.interpolation = interpolation;
        this.yaml = yaml;
    }

    Value expand(Node root) {
        try {
            return expand(root, "", 0);
        } catch (IllegalArgumentException e) {
            Value empty = new Value(this, root, "").withEntries(Map.of());
            empty.problem(String.valueOf(e.getMessage()));
            return empty;
        }
    }

    private Value expand(Node node, String path, int depth) {
        if (++values > MAX_VALUES || depth > MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "its aliases expand to more than %s values or %s levels: look for anchors that contain each other"
                            .formatted(MAX_VALUES, MAX_DEPTH));
        }
        Value value = new Value(this, node, path);
        if (node instanceof SequenceNode sequence) {
            List<Value> items = new ArrayList<>();
            for (Node item : sequence.getValue()) {
                items.add(
                        expand(item, value.pathOf(Integer.toString(items.size() + 1)), depth + 1));
            }
            return value.withItems(items);
        }
        if (node instanceof MappingNode mapping) {
            Map<String, Value> entries = new LinkedHashMap<>();
            for (NodeTuple tuple : mapping.getValue()) {
                String key =
                        tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                Node child = tuple.getValueNode();
                if (key.equals("<<")) {
                    for (Node merged :
                            child instanceof SequenceNode several
                                    ? several.getValue()
                                    : List.of(child)) {
                        expand(merged, path, depth + 1).map().forEach(entries::putIfAbsent);
                    }
                } else {
                    entries.put(key, expand(child, value.pathOf(key), depth + 1));
                }
            }
            return value.withEntries(entries);
        }
        return value;
    }
}
