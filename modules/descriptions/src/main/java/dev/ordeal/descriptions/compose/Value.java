package dev.ordeal.descriptions.compose;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/// A value in a compose project, with variables filled in when it is read. It remembers its [Document], also after files are merged. One
/// that is missing, or of the wrong kind, reads as empty; the latter is a problem of the file.
final class Value {
    private sealed interface Content {}

    private record Missing() implements Content {}

    /// @param template the text before interpolation
    /// @param isPlain whether it was written without quotes
    private record Text(String template, boolean isPlain) implements Content {}

    private record Items(List<Value> items) implements Content {}

    private record Entries(Map<String, Value> entries) implements Content {}

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final Document document;

    /// Its node, or the one around it.
    private final Node place;

    private final String path;
    private final Content content;

    /// A scalar. Lists and maps get their content from [#withItems] and [#withEntries].
    Value(Document document, Node node, String path) {
        this(
                document,
                node,
                path,
                node instanceof ScalarNode scalar
                                && !(scalar.isPlain() && NULLS.contains(scalar.getValue()))
                        ? new Text(scalar.getValue(), scalar.isPlain())
                        : new Missing());
    }

    private Value(Document document, Node place, String path, Content content) {
        this.document = document;
        this.place = place;
        this.path = path;
        this.content = content;
    }

    Value withItems(List<Value> items) {
        return new Value(document, place, path, new Items(items));
    }

    Value withEntries(Map<String, Value> entries) {
        return new Value(document, place, path, new Entries(entries));
    }

    Value withText(String literal) {
        return new Value(document, place, path, new Text(literal.replace("$", "$$"), false));
    }

    private Value missing(String key) {
        return new Value(document, place, pathOf(key), new Missing());
    }

    String pathOf(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    boolean exists() {
        return !(content instanceof Missing) && !isReset();
    }

    boolean isReset() {
        return place.getTag().getValue().equals("!reset");
    }

    boolean isOverride() {
        return place.getTag().getValue().equals("!override");
    }

    boolean isMap() {
        return content instanceof Entries;
    }

    boolean isList() {
        return content instanceof Items;
    }

    void problem(String what) {
        document.yaml.add(place, path, (path.isEmpty() ? "the file" : path) + ": " + what);
    }

    /// What a relative path in this value starts from.
    Path directory() {
        return document.directory;
    }

    /// Its text as a path of this machine.
    Path path() {
        return directory().resolve(text()).normalize();
    }

    Value get(String key) {
        return Objects.requireNonNullElseGet(map().get(key), () -> missing(key));
    }

    /// Many keys have a text as their short form, and a map with that text under a key as the long one.
    Value orUnder(String key) {
        return isMap() ? get(key) : this;
    }

    /// A key that only the long form has.
    Value option(String key) {
        return isMap() ? get(key) : missing(key);
    }

    Map<String, Value> map() {
        Map<String, Value> entries = new LinkedHashMap<>(entriesWithResets());
        entries.values().removeIf(Value::isReset);
        return entries;
    }

    /// Also the entries tagged `!reset`, which remove those of earlier files.
    Map<String, Value> entriesWithResets() {
        if (content instanceof Entries(var entries)) {
            return entries;
        }
        if (exists()) {
            problem("this must be a map");
        }
        return Map.of();
    }

    /// A single value counts as a list of one.
    List<Value> list() {
        if (content instanceof Items(var items)) {
            return items.stream().filter(item -> !item.isReset()).toList();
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
        return content instanceof Text;
    }

    boolean isTrue() {
        return text().matches("(?i)true|yes|y|on");
    }

    String text() {
        return textOr("");
    }

    String textOr(String missing) {
        if (!exists()) {
            return missing;
        }
        if (content instanceof Text text) {
            return attempt(() -> document.interpolation.fill(text.template), missing);
        }
        problem("this must be a string");
        return missing;
    }

    int numberOr(int missing) {
        if (text().matches("\\d{1,9}")) {
            return Integer.parseInt(text());
        }
        if (exists()) {
            problem("this must be a number");
        }
        return missing;
    }

    Duration durationOr(Duration missing) {
        return exists() ? attempt(() -> Scalars.duration(text()), missing) : missing;
    }

    /// A map, or a list of `NAME=value` and `NAME`.
    Map<String, Value> assignments() {
        if (isMap()) {
            return map();
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        for (Value item : list()) {
            String[] parts = item.text().split("=", 2);
            entries.put(
                    parts[0], parts.length == 2 ? item.withText(parts[1]) : item.missing(parts[0]));
        }
        return entries;
    }

    /// Its [#assignments] as texts. A variable without a value has that of the user, if there is any.
    Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>();
        assignments()
                .forEach((name, value) -> {
                    String text = value.exists() ? value.canonicalText() : value.variable(name);
                    if (text != null) {
                        variables.put(name, text);
                    }
                });
        return variables;
    }

    private String canonicalText() {
        return content instanceof Text text && text.isPlain && !text.template.contains("$")
                ? Scalars.canonical(text.template)
                : text();
    }

    /// A variable of the user's shell or of `.env`.
    @Nullable String variable(String name) {
        return document.interpolation.variables().apply(name);
    }

    /// @param earlier further variables that the file's values may use
    Map<String, String> variablesIn(Path file, Map<String, String> earlier) {
        return attempt(
                () ->
                        option("format").text().equals("raw")
                                ? EnvFile.readRaw(file)
                                : EnvFile.read(
                                        file,
                                        name ->
                                                Optional.ofNullable(variable(name))
                                                        .orElse(earlier.get(name))),
                Map.of());
    }

    /// A command: a list, or a command line. Null if it is missing.
    @Nullable List<String> words() {
        if (!isText()) {
            return exists() ? texts() : null;
        }
        return attempt(() -> Scalars.words(text()), List.of());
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
