package dev.ordeal.descriptions.compose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Compose's rules for laying one file over another, or a service over the one that it extends: maps are merged, lists are appended to,
/// and anything else is replaced. `ComposeConfigIT` compares the result with that of Compose.
final class Merge {
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "healthcheck.test");

    /// Written as a map, or as a list of `NAME=value`.
    private static final Set<String> ASSIGNMENTS =
            Set.of("environment", "build.args", "labels", "sysctls");

    /// Written as a list, or as its only item.
    private static final Set<String> LISTS = Set.of("env_file", "tmpfs", "dns", "dns_search");

    private static final Set<String> MOUNTS = Set.of("volumes", "secrets", "configs");

    private Merge() {}

    static Value files(Value base, Value override) {
        return merge(base, override, List.of());
    }

    static Value services(Value base, Value override) {
        return merge(base, override, List.of("services", ""));
    }

    private static Value merge(Value base, Value override, List<String> path) {
        String key =
                path.size() > 2 && path.getFirst().equals("services")
                        ? String.join(".", path.subList(2, path.size()))
                        : "";
        if (!base.exists()
                || override.isReset()
                || override.isOverride()
                || REPLACED.contains(key)) {
            return override;
        }
        if (!override.exists()) {
            return base;
        }
        Value lower = longForm(base, key);
        Value upper = longForm(override, key);
        if (lower.isMap() && upper.isMap()) {
            Map<String, Value> entries = new LinkedHashMap<>(lower.entriesWithResets());
            upper.entriesWithResets()
                    .forEach((name, value) ->
                            entries.put(
                                    name,
                                    ASSIGNMENTS.contains(key)
                                            ? value
                                            : merge(
                                                    lower.get(name),
                                                    value,
                                                    Stream.concat(path.stream(), Stream.of(name))
                                                            .toList())));
            return lower.withEntries(entries);
        }
        if (lower.isList() && upper.isList()) {
            Map<Object, Value> items = new LinkedHashMap<>();
            Stream.concat(lower.list().stream(), upper.list().stream())
                    .forEach(item -> items.put(identity(item, key), item));
            return lower.withItems(List.copyOf(items.values()));
        }
        return override;
    }

    private static Value longForm(Value value, String key) {
        if (LISTS.contains(key)) {
            return value.withItems(value.list());
        }
        if (value.isMap()) {
            return key.equals("extra_hosts") ? hostList(value) : value;
        }
        if (ASSIGNMENTS.contains(key)) {
            return value.withEntries(value.assignments());
        }
        return switch (key) {
            case "build" -> value.withEntries(Map.of("context", value));
            case "networks" -> byName(value, Map.of());
            case "depends_on" ->
                    byName(
                            value,
                            Map.of(
                                    "condition",
                                    value.withText("service_started"),
                                    "required",
                                    value.withText("true")));
            default -> value;
        };
    }

    private static Value byName(Value names, Map<String, Value> defaults) {
        Map<String, Value> entries = new LinkedHashMap<>();
        names.list().forEach(name -> entries.put(name.text(), name.withEntries(defaults)));
        return names.withEntries(entries);
    }

    private static Value hostList(Value hosts) {
        List<Value> items = new ArrayList<>();
        hosts.map()
                .forEach((name, addresses) ->
                        addresses
                                .texts()
                                .forEach(address ->
                                        items.add(addresses.withText(name + "=" + address))));
        return hosts.withItems(items);
    }

    /// An item replaces an earlier one with the same identity: for a mount, that is its path in the container.
    private static Object identity(Value item, String key) {
        if (!MOUNTS.contains(key)) {
            return item.isText() ? item.text() : item;
        }
        if (item.isMap()) {
            return item.get("target").textOr(item.get("source").text());
        }
        String[] parts = item.text().split(":", 3);
        return parts[Math.min(1, parts.length - 1)];
    }
}
