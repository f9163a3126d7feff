package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A project as `docker compose config` prints it: merged, with its variables filled in and with absolute paths. Versions 1 and 2 of
/// Compose print some keys in different forms, and a literal `$` is doubled.
record ProjectModel(ObjectNode root) {
    Map<String, ObjectNode> services() {
        return resources("services");
    }

    /// The entries of a top-level key, such as `volumes`.
    Map<String, ObjectNode> resources(String kind) {
        Map<String, ObjectNode> resources = new LinkedHashMap<>();
        for (String name : keys(root.path(kind))) {
            resources.put(name, root.withObjectProperty(kind).withObjectProperty(name));
        }
        return resources;
    }

    /// Removes the services that are not to run, and what only they use.
    void retainServices(Set<String> profiles, List<String> without) {
        services()
                .forEach((name, service) -> {
                    List<String> itsProfiles = texts(service.path("profiles"));
                    boolean isActive =
                            itsProfiles.isEmpty()
                                    || profiles.contains("*")
                                    || !Collections.disjoint(itsProfiles, profiles);
                    service.remove("profiles");
                    if (!isActive || without.contains(name)) {
                        root.withObjectProperty("services").remove(name);
                    }
                });
        Set<String> running = services().keySet();
        Set<String> networks = new HashSet<>();
        Set<String> volumes = new HashSet<>();
        for (ObjectNode service : services().values()) {
            if (service.path("depends_on") instanceof ObjectNode dependencies) {
                dependencies.retain(running);
            }
            retainTexts(service, "links", link -> running.contains(link.replaceFirst(":.*", "")));
            retainTexts(
                    service,
                    "volumes_from",
                    from ->
                            from.startsWith("container:")
                                    || running.contains(from.replaceAll("^service:|:.*", "")));
            if (!service.has("network_mode") && service.path("networks").isEmpty()) {
                service.putObject("networks").putObject("default");
            }
            networks.addAll(keys(service.path("networks")));
            service.path("volumes").forEach(entry -> volumes.add(Mount.of(entry).source()));
        }
        root.withObjectProperty("volumes").retain(volumes);
        root.withObjectProperty("networks").retain(networks);
        if (networks.contains("default")) {
            root.withObjectProperty("networks").withObjectProperty("default");
        }
    }

    private static void retainTexts(ObjectNode service, String key, Predicate<String> isKept) {
        if (service.path(key) instanceof ArrayNode list) {
            list.removeIf(entry -> !isKept.test(entry.asText()));
        }
    }

    /// Changes every string of the project.
    void replaceTexts(UnaryOperator<String> replacement) {
        replaceTexts(root, replacement);
    }

    private static JsonNode replaceTexts(JsonNode node, UnaryOperator<String> replacement) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .forEach(entry -> entry.setValue(replaceTexts(entry.getValue(), replacement)));
        } else if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, replaceTexts(list.get(i), replacement));
            }
        }
        return node.isTextual() ? TextNode.valueOf(replacement.apply(node.asText())) : node;
    }

    static List<String> keys(JsonNode map) {
        return map.propertyStream().map(Map.Entry::getKey).toList();
    }

    static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    static String unescaped(String text) {
        return text.replace("$$", "$");
    }

    static String escaped(String text) {
        return text.replace("$", "$$");
    }
}
