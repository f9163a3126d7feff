package dev.ordeal.applicationchecks.serial;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts the results of a history's reads to JSON trees in which equal parts are one node. A read often lists the same rows in each of
/// hundreds of episodes, and [StateReader] then walks them only once.
final class SharedTrees {
    private final Map<@Nullable Object, JsonNode> trees = new HashMap<>();
    private final IdentityHashMap<JsonNode, Boolean> namesKey = new IdentityHashMap<>();

    JsonNode of(@Nullable Object value) {
        JsonNode tree = trees.get(value);
        if (tree == null) {
            tree = convert(value);
            trees.put(value, tree);
        }
        return tree;
    }

    private JsonNode convert(@Nullable Object value) {
        if (value instanceof Map<?, ?> members) {
            ObjectNode object = JSON.createObjectNode();
            members.forEach((name, member) -> object.set(String.valueOf(name), of(member)));
            return object;
        }
        return value instanceof List<?> elements
                ? JSON.createArrayNode().addAll(elements.stream().map(this::of).toList())
                : JSON.valueToTree(value);
    }

    /// Whether it mentions the key or a value of any episode. Otherwise it means the same in all of them.
    boolean namesKey(JsonNode tree) {
        Boolean known = namesKey.get(tree);
        if (known == null) {
            known =
                    tree.isContainerNode()
                            ? tree.valueStream().anyMatch(this::namesKey)
                                    || tree.propertyStream()
                                            .anyMatch(member -> namesKey(of(member.getKey())))
                            : !SerialKeys.allIn(tree.toString()).isEmpty();
            namesKey.put(tree, known);
        }
        return known;
    }
}
