package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// Converts a part of a YAML file to JSON.
final class YamlJson {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private YamlJson() {}

    static JsonNode of(Node node, Consumer<String> problems) {
        if (node.isRecursive()) {
            problems.accept("it contains itself");
            return JSON.nullNode();
        }
        return switch (node) {
            case MappingNode map -> object(map, problems);
            case SequenceNode list ->
                    JSON.arrayNode()
                            .addAll(
                                    list.getValue().stream()
                                            .map(element -> of(element, problems))
                                            .toList());
            case ScalarNode scalar -> scalar(scalar);
            default -> JSON.nullNode();
        };
    }

    private static JsonNode object(MappingNode map, Consumer<String> problems) {
        ObjectNode object = JSON.objectNode();
        for (NodeTuple field : map.getValue()) {
            String name = of(field.getKeyNode(), problems).asText();
            if (field.getValueNode() instanceof ScalarNode value
                    && value.isPlain()
                    && value.getValue().isEmpty()) {
                problems.accept(
                        "%s has no value; a placeholder needs quotes: \"{%s}\""
                                .formatted(name, name));
            }
            object.set(name, of(field.getValueNode(), problems));
        }
        return object;
    }

    private static JsonNode scalar(ScalarNode scalar) {
        String text = scalar.getValue();
        if (!scalar.isPlain()) {
            return JSON.textNode(text);
        }
        if (text.matches("-?(0|[1-9]\\d{0,17})(\\.\\d+)?")) {
            return text.contains(".")
                    ? JSON.numberNode(Double.parseDouble(text))
                    : JSON.numberNode(Long.parseLong(text));
        }
        return switch (text) {
            case "true", "false" -> JSON.booleanNode(text.equals("true"));
            case "null", "~" -> JSON.nullNode();
            default -> JSON.textNode(text);
        };
    }
}
