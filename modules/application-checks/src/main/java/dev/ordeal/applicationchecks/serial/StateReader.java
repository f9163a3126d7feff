package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.applicationchecks.serial.Field.Aspect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Turns the reads of some episodes into [State]s that can be compared.
final class StateReader {
    /// Stands for the name of a member that is an id, and for a value of which only the presence counts.
    private static final String ID = "{id}";

    private static final String ANY_VALUE = "(some value)";

    private final Set<String> allKeys;
    private final List<String> ignored;
    private final SharedTrees trees;

    /// The names of members that at least two episodes have. Any other name is taken for an id.
    private final Set<String> sharedNames = new HashSet<>();

    /// By the name of a member, the first key that had it.
    private final Map<String, String> firstKeys = new HashMap<>();

    /// The keys for which the names in a part that mentions no key have been collected. After two, all of them are shared.
    private final IdentityHashMap<JsonNode, Set<String>> collectedFor = new IdentityHashMap<>();

    /// What the parts that mention no key add to a state, by noise and path.
    private final Map<Noise, Map<String, IdentityHashMap<JsonNode, Part>>> parts = new HashMap<>();

    private record Part(String text, Map<Field, List<String>> values) {}

    /// @param allKeys those of the whole history
    /// @param ignored the fields that the user has excluded
    StateReader(
            List<KeyHistory> episodes,
            Set<String> allKeys,
            List<String> ignored,
            SharedTrees trees) {
        this.allKeys = allKeys;
        this.ignored = ignored;
        this.trees = trees;
        episodes.forEach(
                episode -> episode.rounds().forEach(round -> learnNames(episode.key(), round)));
    }

    /// Call it for all reads before the first one is [read][#read].
    void learnNames(String key, KeyHistory.Reads round) {
        round.results().values().forEach(json -> addNames(json, key));
    }

    private void addNames(JsonNode json, String key) {
        if (!trees.namesKey(json)) {
            Set<String> keys = collectedFor.computeIfAbsent(json, first -> new HashSet<>());
            if (keys.size() == 2 || !keys.add(key)) {
                return;
            }
        }
        for (var member : ownMembers(json, key)) {
            String common = SerialKeys.renamed(member.getKey(), key, SerialKeys.COMMON_KEY);
            if (!firstKeys.computeIfAbsent(common, first -> key).equals(key)) {
                sharedNames.add(common);
            }
            addNames(member.getValue(), key);
        }
        if (json.isArray()) {
            ownElements(json, key).forEach(element -> addNames(element, key));
        }
    }

    /// An object may list the data of all keys by their names or ids.
    private List<Map.Entry<String, JsonNode>> ownMembers(JsonNode object, String key) {
        return object.propertyStream()
                .filter(member -> {
                    boolean mayBeId = member.getKey().chars().anyMatch(Character::isDigit);
                    return !mayBeId || !SerialKeys.isOfOtherKey(member.toString(), key, allKeys);
                })
                .toList();
    }

    private List<JsonNode> ownElements(JsonNode list, String key) {
        return list.valueStream()
                .filter(row ->
                        !trees.namesKey(row)
                                || !SerialKeys.isOfOtherKey(row.toString(), key, allKeys))
                .toList();
    }

    State read(String key, KeyHistory.Reads round, Noise noise) {
        Walk walk = new Walk(key, noise);
        round.results().forEach(walk::add);
        round.statuses()
                .forEach((read, status) -> walk.put(new Field(read, Aspect.STATUS), status));
        walk.values.values().forEach(Collections::sort);
        return new State(walk.values);
    }

    private final class Walk {
        final NavigableMap<Field, List<String>> values = new TreeMap<>();
        private final String key;
        private final Noise noise;

        Walk(String key, Noise noise) {
            this.key = key;
            this.noise = noise;
        }

        /// @return what was added, as one text; empty if nothing was
        String add(String path, JsonNode json) {
            if (json.isNull() || isIgnored(path)) {
                return "";
            }
            if (json.isContainerNode()) {
                return trees.namesKey(json) ? addChildren(path, json) : addPart(path, json);
            }
            Field field = new Field(path, Aspect.VALUE);
            return put(field, noise.hasRandomValue(field) ? ANY_VALUE : common(text(json)));
        }

        private String addChildren(String path, JsonNode json) {
            return json.isObject() ? addMembers(path, json) : addElements(path, json);
        }

        private String addPart(String path, JsonNode json) {
            var atPath =
                    parts.computeIfAbsent(noise, first -> new HashMap<>())
                            .computeIfAbsent(path, first -> new IdentityHashMap<>());
            Part part =
                    atPath.computeIfAbsent(
                            json,
                            first -> {
                                Walk inside = new Walk(key, noise);
                                String text = inside.addChildren(path, json);
                                inside.values.values().forEach(Collections::sort);
                                return new Part(text, inside.values);
                            });
            part.values.forEach((field, texts) ->
                    values.computeIfAbsent(field, first -> new ArrayList<>()).addAll(texts));
            return part.text;
        }

        private String addMembers(String path, JsonNode object) {
            List<String> members = new ArrayList<>();
            for (var member : ownMembers(object, key)) {
                String name = common(member.getKey());
                if (sharedNames.contains(name)) {
                    name = name.replace("~", "~0").replace("/", "~1");
                } else {
                    name = ID;
                }
                String text = add(path + "/" + name, member.getValue());
                if (!text.isEmpty()) {
                    members.add(name + ": " + text);
                }
            }
            Collections.sort(members);
            return members.isEmpty() ? "" : "{" + String.join(", ", members) + "}";
        }

        private String addElements(String path, JsonNode list) {
            List<JsonNode> own = ownElements(list, key);
            if (own.isEmpty()
                    || put(new Field(path, Aspect.LENGTH), Integer.toString(own.size()))
                            .isEmpty()) {
                return "";
            }
            List<String> rows = new ArrayList<>();
            for (JsonNode element : own) {
                String row = add(path + Field.ELEMENTS, element);
                rows.add(element.isContainerNode() ? put(new Field(path, Aspect.ROWS), row) : row);
            }
            Collections.sort(rows);
            return rows.toString();
        }

        /// @return the value; empty if the field is not compared
        String put(Field field, String value) {
            if (noise.hides(field) || isIgnored(field.path())) {
                return "";
            }
            values.computeIfAbsent(field, first -> new ArrayList<>()).add(value);
            return value;
        }

        private String common(String text) {
            return SerialKeys.renamed(text, key, SerialKeys.COMMON_KEY);
        }
    }

    private boolean isIgnored(String path) {
        String ofFirstKey = path.replace(SerialKeys.OF_SECOND_KEY, "");
        return ignored.stream()
                .anyMatch(pattern ->
                        Field.isWithin(path, pattern) || Field.isWithin(ofFirstKey, pattern));
    }

    /// 2 and 2.0 are one number.
    private static String text(JsonNode value) {
        if (value.isFloatingPointNumber() && Double.isFinite(value.doubleValue())) {
            return value.decimalValue().stripTrailingZeros().toPlainString();
        }
        return value.toString();
    }
}
