package dev.ordeal.systems.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/// A value in a compose file, with `<<` merged and variables filled in. One that is missing, or of the wrong kind, reads as empty; the
/// latter is a problem of the file.
final class Value {
    /// Of a command line: blanks, a quoted text, or one character.
    private static final Pattern PART =
            Pattern.compile(
                    "(?s)(?<blank>\\s+)|'(?<single>[^']*)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\"|\\\\?(?<plain>.)");

    private final @Nullable Node node;

    /// The node, or the one around it.
    private final Node place;

    private final String path;
    private final Interpolation interpolation;
    private final ComposeFile.Problems problems;

    Value(Node root, Interpolation interpolation, ComposeFile.Problems problems) {
        this.node = root;
        this.place = root;
        this.path = "";
        this.interpolation = interpolation;
        this.problems = problems;
    }

    private Value(Value parent, String key, @Nullable Node node) {
        this.node = node;
        place = node == null ? parent.place : node;
        path = parent.path.isEmpty() ? key : parent.path + "." + key;
        interpolation = parent.interpolation;
        problems = parent.problems;
    }

    boolean exists() {
        return node != null
                && !node.getTag().equals(Tag.NULL)
                && !(node instanceof ScalarNode scalar
                        && scalar.isPlain()
                        && scalar.getValue().equals("~"));
    }

    boolean isMap() {
        return node instanceof MappingNode;
    }

    void problem(String what) {
        problems.add(place, path, (path.isEmpty() ? "the file" : path) + ": " + what);
    }

    Value get(String key) {
        return Objects.requireNonNullElseGet(map().get(key), () -> new Value(this, key, null));
    }

    /// Many keys have a text as their short form, and a map with that text under a key as the long one.
    Value orUnder(String key) {
        return isMap() ? get(key) : this;
    }

    /// A key that only the long form has.
    Value option(String key) {
        return isMap() ? get(key) : new Value(this, key, null);
    }

    Map<String, Value> map() {
        Map<String, Value> entries = new LinkedHashMap<>();
        if (node instanceof MappingNode mapping && !mapping.isRecursive()) {
            for (NodeTuple tuple : mapping.getValue()) {
                String key =
                        tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                Value value = new Value(this, key, tuple.getValueNode());
                if (key.equals("<<")) {
                    value.list()
                            .forEach(merged ->
                                    merged.map()
                                            .forEach((name, its) ->
                                                    entries.putIfAbsent(
                                                            name,
                                                            new Value(this, name, its.node))));
                } else {
                    entries.put(key, value);
                }
            }
        } else if (exists()) {
            problem("this must be a map");
        }
        return entries;
    }

    /// A single value counts as a list of one.
    List<Value> list() {
        if (node instanceof SequenceNode sequence) {
            List<Node> items = sequence.getValue();
            return IntStream.range(0, items.size())
                    .mapToObj(i -> new Value(this, Integer.toString(i + 1), items.get(i)))
                    .toList();
        }
        return exists() ? List.of(this) : List.of();
    }

    List<String> texts() {
        return list().stream().map(Value::text).toList();
    }

    /// The keys of a map, or the texts of a list.
    List<String> names() {
        return isMap() ? List.copyOf(map().keySet()) : texts();
    }

    boolean isText() {
        return exists() && node instanceof ScalarNode;
    }

    boolean isTrue() {
        return text().equalsIgnoreCase("true");
    }

    String text() {
        return textOr("");
    }

    String textOr(String missing) {
        if (!exists()) {
            return missing;
        }
        if (node instanceof ScalarNode scalar) {
            return attempt(() -> interpolation.fill(scalar.getValue()), missing);
        }
        problem("this must be a text");
        return missing;
    }

    /// Variables as a map, or as a list of `NAME=value`. One without a value has that of the user, if there is any.
    Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>();
        for (String entry : names()) {
            String[] parts =
                    (option(entry).exists() ? entry + "=" + get(entry).text() : entry)
                            .split("=", 2);
            String value = parts.length == 2 ? parts[1] : interpolation.variables().apply(entry);
            if (value != null) {
                variables.put(parts[0], value);
            }
        }
        return variables;
    }

    Map<String, String> variablesIn(Path file) {
        return attempt(() -> EnvFile.read(file, interpolation.variables()), Map.of());
    }

    /// A command: a list, or a text that is split as a shell would, without any expansion. Null if it is missing.
    @Nullable List<String> words() {
        if (!isText()) {
            return exists() ? texts() : null;
        }
        List<String> words = new ArrayList<>();
        boolean isInWord = false;
        for (Matcher part = PART.matcher(text());
                part.find();
                isInWord = part.group("blank") == null) {
            if (part.group().matches("['\"]")) {
                problem("a quote does not end: close it");
            }
            if (part.group("blank") == null) {
                words.add((isInWord ? words.removeLast() : "") + unquoted(part));
            }
        }
        return words;
    }

    private static String unquoted(Matcher part) {
        String quoted = part.group("double");
        return quoted != null
                ? quoted.replaceAll("\\\\([\"\\\\$`])", "$1")
                : Objects.requireNonNullElse(part.group("single"), part.group("plain"));
    }

    private <T> T attempt(Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (IllegalArgumentException e) {
            problem(String.valueOf(e.getMessage()));
            return otherwise;
        }
    }
}
