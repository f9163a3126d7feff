package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.DurationText;
import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/// Reads a part of a file that is a map. Each invalid value becomes a problem of the [file][YamlFile], and reading continues with a
/// replacement. Nobody uses the replacement, because [YamlFile#throwIfAny] is called first.
public final class Section {
    private final YamlFile file;
    private final Node node;
    private final String name;
    private final Map<String, NodeTuple> content = new LinkedHashMap<>();
    private final Set<String> asked = new LinkedHashSet<>();
    private final Set<String> missing = new LinkedHashSet<>();

    /// @param name of the section, for messages; empty: the whole file
    private Section(YamlFile file, Node node, String name) {
        this.file = file;
        this.node = node;
        this.name = name;
        if (!(node instanceof MappingNode map)) {
            String wrong =
                    (name.isEmpty() ? "the file" : name) + " must be a map, not " + kind(node);
            file.add(
                    node,
                    name,
                    wrong + KeyExamples.advise("write", name.isEmpty() ? "name" : name));
            return;
        }
        for (NodeTuple tuple : map.getValue()) {
            String key =
                    tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "a key";
            if (content.put(key, tuple) != null) {
                String twice = "\"" + key + "\" appears twice: remove one of them";
                file.add(tuple.getKeyNode(), path(key), twice);
            }
        }
    }

    /// Reads a file.
    ///
    /// @param content reads the parts of the file, and adds problems
    /// @throws InvalidSystemException with all problems of the file
    public static <T> T read(Path path, Function<Section, T> content) {
        YamlFile file = new YamlFile(path);
        Section all = new Section(file, file.root(), "");
        if (all.keys().isEmpty()) {
            file.throwIfAny();
        }
        T read = content.apply(all);
        file.throwIfAny();
        return read;
    }

    public boolean has(String key) {
        return content.containsKey(key);
    }

    public Set<String> keys() {
        return content.keySet();
    }

    public void problem(String key, String what) {
        NodeTuple tuple = content.get(key);
        file.add(tuple == null ? node : tuple.getValueNode(), path(key), what);
    }

    /// For a problem after which the rest cannot be read.
    void throwIfAny() {
        file.throwIfAny();
    }

    /// Adds a problem if the key is there.
    void refuse(String key, String why) {
        if (has(key)) {
            problem(key, why);
        }
    }

    private Optional<Node> get(String key) {
        asked.add(key);
        return Optional.ofNullable(content.get(key)).map(NodeTuple::getValueNode);
    }

    private String path(String key) {
        return name.isEmpty() ? key : name + "." + key;
    }

    public void require(String key) {
        asked.add(key);
        if (!has(key)) {
            missing.add(key);
        }
    }

    public String text(String key) {
        require(key);
        return optionalText(key).orElse("missing");
    }

    public Optional<String> optionalText(String key) {
        return get(key).map(value -> text(value, path(key)));
    }

    private String text(Node value, String path) {
        if (value instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL)) {
            return scalar.getValue();
        }
        String quotes = value instanceof MappingNode ? ": quote values that contain { }" : "";
        file.add(value, path, path + " must be a string, not " + kind(value) + quotes);
        return "wrong";
    }

    public List<String> texts(String key) {
        require(key);
        return optionalTexts(key).orElse(List.of("missing"));
    }

    public Optional<List<String>> optionalTexts(String key) {
        return get(key).map(value -> {
            if (value instanceof SequenceNode list && !list.getValue().isEmpty()) {
                return list.getValue().stream().map(one -> text(one, path(key))).toList();
            }
            String wrong = path(key) + " must be a list of strings, not " + kind(value);
            problem(key, wrong + KeyExamples.advise("write", path(key)));
            return List.of("wrong");
        });
    }

    boolean isEmptyList(String key) {
        return get(key).orElse(null) instanceof SequenceNode list && list.getValue().isEmpty();
    }

    public boolean isList(String key) {
        NodeTuple tuple = content.get(key);
        return tuple != null && tuple.getValueNode() instanceof SequenceNode;
    }

    /// Reads a list of texts, or a single one; empty if it is missing.
    List<String> oneOrMore(String key) {
        return isList(key) ? texts(key) : optionalText(key).stream().toList();
    }

    /// Reads the name of a numbered node, or a list of them.
    List<NodeId> nodeNames(String key) {
        List<String> names = oneOrMore(key);
        if (!names.stream().allMatch(typed -> typed.matches("n[1-9]\\d?"))) {
            problem(
                    key,
                    "%s must list names of nodes, such as [n3], not %s"
                            .formatted(path(key), names));
            return List.of();
        }
        return names.stream().map(NodeId::new).toList();
    }

    /// Reads the name of a constant, in small letters.
    <E extends Enum<E>> Optional<E> choice(String key, Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        List<String> words =
                constants.stream().map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
        return optionalText(key)
                .map(typed -> {
                    int index = words.indexOf(typed.toLowerCase(Locale.ROOT));
                    if (index < 0) {
                        problem(
                                key,
                                "%s must be one of %s, not \"%s\""
                                        .formatted(path(key), String.join(", ", words), typed));
                    }
                    return constants.get(Math.max(0, index));
                });
    }

    Optional<Duration> duration(String key) {
        return optionalText(key)
                .map(typed -> {
                    Optional<Duration> duration = DurationText.parse(typed);
                    if (duration.isEmpty()) {
                        problem(
                                key,
                                "%s must be a duration such as 500ms, 30s or 2m, not \"%s\""
                                        .formatted(path(key), typed));
                    }
                    return duration.orElse(Duration.ZERO);
                });
    }

    /// Reads any value as JSON.
    Optional<JsonNode> json(String key) {
        return get(key).map(
                        value -> YamlJson.of(value, why -> problem(key, path(key) + ": " + why)));
    }

    boolean isMap(String key) {
        NodeTuple tuple = content.get(key);
        return tuple != null && tuple.getValueNode() instanceof MappingNode;
    }

    /// Reads a list of numbers, or a single one; empty if it is missing.
    List<Integer> numbers(String key, int least, int most) {
        return get(key).stream()
                .flatMap(value ->
                        value instanceof SequenceNode list
                                ? list.getValue().stream()
                                : Stream.of(value))
                .map(value -> number(key, value, least, most))
                .toList();
    }

    public Optional<Integer> number(String key, int least, int most) {
        return get(key).map(value -> number(key, value, least, most));
    }

    private int number(String key, Node value, int least, int most) {
        // Many people put numbers into quotes, as compose files need it for ports.
        String typed = value instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
        try {
            int number = Integer.parseInt(typed);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The message below covers it.
        }
        String range = " must be a whole number from " + least + " to " + most;
        problem(key, path(key) + range + ", not " + shown(value));
        return least;
    }

    public Optional<Section> section(String key) {
        return get(key).map(value -> new Section(file, value, path(key)));
    }

    /// Reads a list of maps, which messages number from 1; empty if it is missing.
    List<Section> sections(String key) {
        List<Section> sections = new ArrayList<>();
        Node value = get(key).orElse(null);
        if (value instanceof SequenceNode list && !list.getValue().isEmpty()) {
            list.getValue()
                    .forEach(element ->
                            sections.add(
                                    new Section(
                                            file,
                                            element,
                                            path(key) + "." + (sections.size() + 1))));
        } else if (value != null) {
            problem(
                    key,
                    "%s must be a list of maps, not %s%s"
                            .formatted(
                                    path(key),
                                    kind(value),
                                    KeyExamples.advise("write", path(key))));
        }
        return sections;
    }

    /// Reads a list of maps, of which some may be abbreviated; empty if it is missing. A word stands for the map `{WORD: wordValue}`, and
    /// a list for `{listKey: LIST}`.
    ///
    /// @param isOneList whether a list of these words is a single element, and not a list of them
    List<Section> abbreviatedSections(
            String key, String wordValue, String listKey, Predicate<List<String>> isOneList) {
        Node value = get(key).orElse(null);
        if (value == null) {
            return List.of();
        }
        List<Node> elements = List.of(value);
        if (value instanceof SequenceNode list) {
            List<String> words =
                    list.getValue().stream()
                            .filter(ScalarNode.class::isInstance)
                            .map(word -> ((ScalarNode) word).getValue())
                            .toList();
            if (words.isEmpty()
                    || words.size() < list.getValue().size()
                    || !isOneList.test(words)) {
                elements = list.getValue();
            }
        }
        List<Section> sections = new ArrayList<>();
        for (Node element : elements) {
            Node map =
                    switch (element) {
                        case ScalarNode word -> mapOf(word, textAt(word, wordValue));
                        case SequenceNode list -> mapOf(textAt(list, listKey), list);
                        default -> element;
                    };
            sections.add(new Section(file, map, path(key) + "." + (sections.size() + 1)));
        }
        return Collections.unmodifiableList(sections);
    }

    private static Node textAt(Node place, String text) {
        return new ScalarNode(
                Tag.STR, true, text, ScalarStyle.PLAIN, place.getStartMark(), place.getEndMark());
    }

    private static Node mapOf(Node key, Node value) {
        return new MappingNode(
                Tag.MAP,
                true,
                List.of(new NodeTuple(key, value)),
                FlowStyle.FLOW,
                key.getStartMark(),
                key.getEndMark());
    }

    Optional<Boolean> flag(String key) {
        return choice(key, Flag.class).map(Flag.TRUE::equals);
    }

    private enum Flag {
        TRUE,
        FALSE
    }

    /// Reads a map whose keys are free; empty if it is missing.
    <T> Map<String, T> map(String key, BiFunction<Section, String, T> value) {
        Map<String, T> values = new LinkedHashMap<>();
        section(key)
                .ifPresent(map -> map.keys().forEach(it -> values.put(it, value.apply(map, it))));
        return values;
    }

    /// Adds a problem for each unknown key, and for each required one that is missing.
    public void nothingElse() {
        Set<String> absent = new LinkedHashSet<>(asked);
        absent.removeAll(keys());
        content.forEach((key, tuple) -> {
            if (asked.contains(key)) {
                return;
            }
            Optional<String> meant =
                    Closest.to(key.toLowerCase(Locale.ROOT).replace('-', '_'), absent);
            meant.ifPresent(missing::remove);
            String others = "correct or remove it; the valid keys are " + String.join(", ", asked);
            String advice = meant.map(it -> "write " + it).orElse(others);
            String path = path(key);
            file.add(tuple.getKeyNode(), path, "there is no key \"" + path + "\": " + advice);
        });
        for (String key : missing) {
            problem(key, path(key) + " is missing" + KeyExamples.advise("add", path(key)));
        }
    }

    private static String shown(Node value) {
        return value instanceof ScalarNode scalar ? "\"" + scalar.getValue() + "\"" : kind(value);
    }

    private static String kind(Node value) {
        if (value instanceof SequenceNode list) {
            return list.getValue().isEmpty() ? "an empty list" : "a list";
        }
        if (value instanceof MappingNode) {
            return "a map";
        }
        return value.getTag().equals(Tag.NULL) ? "nothing" : shown(value);
    }
}
