package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.serial.Field.Aspect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The list in which an episode has a wrong field, as its read returned it: with the ids and other values that a [State] leaves out.
///
/// @param owner the element of an outer list that has it, such as `order 7`; empty if there is none, or it has no id
/// @param member the name of the wrong field within an element; empty if the length is wrong
record DamagedList(String owner, List<JsonNode> elements, String member) {
    private static final int MAX_ROWS = 20;
    private static final int MAX_MEMBERS = 4;
    private static final int MAX_VALUE = 24;

    /// Empty unless the field is a list or inside one, and one such list stands out.
    ///
    /// @param serial the results that it is compared with
    static Optional<DamagedList> of(Field field, KeyHistory episode, List<State> serial) {
        JsonNode result = episode.rounds().getLast().results().get(field.read());
        String path = field.path().substring(field.read().length());
        boolean isOfList = field.aspect() == Aspect.LENGTH || field.aspect() == Aspect.ROWS;
        int end = isOfList ? path.length() : path.lastIndexOf(Field.ELEMENTS);
        if (result == null || end < 0) {
            return Optional.empty();
        }
        String member = isOfList ? "" : path.substring(end).replaceAll("^/\\*/?|/.*", "");
        List<DamagedList> lists = new ArrayList<>();
        new Search(episode.key(), member, lists)
                .collect(result, field.read(), path.substring(0, end), "");
        if (field.aspect() == Aspect.LENGTH && lists.size() > 1) {
            lists.removeIf(list ->
                    serial.stream()
                            .anyMatch(state ->
                                    state.at(field)
                                            .contains(Integer.toString(list.elements.size()))));
        }
        return lists.size() == 1 ? Optional.of(lists.getFirst()) : Optional.empty();
    }

    private record Search(String key, String member, List<DamagedList> found) {
        /// @param name of this node
        /// @param path from it to the lists
        void collect(JsonNode node, String name, String path, String owner) {
            if (path.isEmpty()) {
                found.add(new DamagedList(owner, own(node), member));
            } else if (path.startsWith(Field.ELEMENTS)) {
                for (JsonNode element : own(node)) {
                    JsonNode id = element.path("id");
                    collect(
                            element,
                            name,
                            path.substring(Field.ELEMENTS.length()),
                            id.isValueNode() ? singular(name) + " " + id.asText() : "");
                }
            } else {
                String next = path.split("/", -1)[1];
                collect(node.at("/" + next), next, path.substring(next.length() + 1), owner);
            }
        }

        private List<JsonNode> own(JsonNode list) {
            return list.valueStream()
                    .filter(element -> {
                        List<String> named = SerialKeys.allIn(element.toString());
                        return named.isEmpty() || named.contains(key);
                    })
                    .toList();
        }
    }

    private static String singular(String name) {
        return name.replaceFirst("ies$", "y").replaceFirst("(?<![su])s$", "");
    }

    /// Its first objects as JSON, with the members that tell most: the id, the wrong one, and those in which they differ. None if they
    /// consist only of ids and times.
    List<String> rows() {
        List<String> members = members();
        return elements.stream()
                .filter(element -> element.isObject() && !members.isEmpty())
                .limit(MAX_ROWS)
                .map(element -> {
                    ObjectNode row = JsonNodeFactory.instance.objectNode();
                    members.forEach(name -> row.set(name, element.get(name)));
                    return row.toString();
                })
                .toList();
    }

    private List<String> members() {
        return elements.stream()
                .flatMap(JsonNode::propertyStream)
                .filter(entry -> entry.getKey().equals(member) || isShort(entry.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted(
                        Comparator.comparing((String name) -> !name.equalsIgnoreCase("id"))
                                .thenComparing(name -> !name.equals(member))
                                .thenComparing(this::isSameInAll))
                .filter(name ->
                        name.equals(member)
                                || !elements.getFirst()
                                        .path(name)
                                        .asText()
                                        .matches("\\{(time|id.*)}"))
                .limit(MAX_MEMBERS)
                .toList();
    }

    private static boolean isShort(JsonNode value) {
        return value.isValueNode()
                && !value.isNull()
                && !value.asText().isEmpty()
                && value.asText().length() <= MAX_VALUE;
    }

    private boolean isSameInAll(String name) {
        return elements.stream().map(element -> element.path(name)).distinct().count() == 1;
    }
}
