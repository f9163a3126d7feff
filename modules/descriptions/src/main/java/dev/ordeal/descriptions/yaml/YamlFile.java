package dev.ordeal.descriptions.yaml;

import dev.ordeal.checker.io.NotTextException;
import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.descriptions.compose.ComposeFile;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/// A YAML file, which explains what is no YAML in it, and collects all other problems in the order of its lines. A key has one problem:
/// others of the same key, or of keys inside it, mostly follow from the first.
final class YamlFile implements ComposeFile.Yaml {
    /// No description needs as many lists and maps inside each other.
    private static final int DEEPEST = 50;

    private static final int MAX_ALIASES = 50;

    private final Path file;
    private final Map<Integer, List<String>> problems = new TreeMap<>();
    private final Set<String> wrong = new HashSet<>();
    private List<Node> documents = List.of();

    YamlFile(Path file) {
        this.file = file;
    }

    /// @param key with the keys around it: `attach.nodes.n1`; empty: the whole file
    /// @param problem the problem, and what to do
    @Override
    public void add(Node where, String key, String problem) {
        if (wrong.contains("") || wrong.stream().anyMatch(it -> (key + ".").startsWith(it + "."))) {
            return;
        }
        wrong.add(key);
        int line = line(where.getStartMark());
        problems.computeIfAbsent(line, _ -> new ArrayList<>())
                .add("%s:%s: %s".formatted(file, line, problem));
    }

    List<String> problems() {
        return problems.values().stream().flatMap(List::stream).toList();
    }

    void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new InvalidSystemException(problems());
        }
    }

    /// @throws InvalidSystemException with the line and what to do
    Node root() {
        return parse(MAX_ALIASES, Compose::composeString)
                .orElseThrow(() ->
                        invalid(1, "the file is empty: begin with a line such as  name: my-store"));
    }

    /// The reader of compose files limits what aliases expand to, so their number is free.
    @Override
    public List<Node> documents() {
        if (documents.isEmpty()) {
            documents =
                    parse(
                            Integer.MAX_VALUE,
                            (composer, text) -> {
                                List<Node> roots = new ArrayList<>();
                                composer.composeAllFromString(text).forEach(roots::add);
                                return roots.isEmpty()
                                        ? List.of(composer.composeString("{}").orElseThrow())
                                        : roots;
                            });
        }
        return documents;
    }

    private <T> T parse(int maxAliases, BiFunction<Compose, String, T> composing) {
        LoadSettings settings =
                LoadSettings.builder()
                        .setLabel(file.toString())
                        .setAllowDuplicateKeys(false)
                        .setMaxAliasesForCollections(maxAliases)
                        .build();
        String text = text();
        try {
            requireFlat(new Parse(settings).parseString(text));
            return composing.apply(new Compose(settings), text);
        } catch (MarkedYamlEngineException e) {
            throw explained(e);
        } catch (YamlEngineException e) {
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw invalid(1, "this is not YAML: " + why);
        }
    }

    private InvalidSystemException invalid(long line, String problem) {
        return new InvalidSystemException("%s:%s: %s".formatted(file, line, problem));
    }

    private String text() {
        try {
            return TextFiles.decode(DescriptionFiles.read(file));
        } catch (NotTextException e) {
            throw invalid(e.line(), "this line " + e.getMessage());
        } catch (IOException e) {
            throw new InvalidSystemException(
                    Files.isDirectory(file)
                            ? file + ": this is a directory: name a file in it"
                            : file + ": it cannot be read: make it readable");
        }
    }

    /// Composing recurses, and would overflow the stack.
    private void requireFlat(Iterable<Event> events) {
        int depth = 0;
        for (Event event : events) {
            if (event instanceof CollectionStartEvent && ++depth > DEEPEST) {
                throw invalid(
                        line(event.getStartMark()),
                        "more than %s lists and maps are nested here: check for missing closing brackets"
                                .formatted(DEEPEST));
            } else if (event instanceof CollectionEndEvent) {
                depth--;
            }
        }
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(it -> it.getLine() + 1).orElse(1);
    }

    /// The parser often stops lines after the mistake, and then knows where the part began in which it is.
    private InvalidSystemException explained(MarkedYamlEngineException e) {
        String problem = e.getProblem().replaceAll("[. ]*\\(Do not use .*\\)", "");
        int here = line(e.getProblemMark());
        int began = e.getContextMark().isPresent() ? line(e.getContextMark()) : here;
        if (e.getProblem().contains("(TAB)")) {
            return invalid(here, "YAML does not allow tabs for indentation: use spaces");
        }
        if (problem.contains("another document")) {
            return invalid(
                    here,
                    "the file must contain a single YAML document: remove what follows this ---");
        }
        if (problem.contains("expected ':'")) {
            return invalid(
                    began,
                    "this is not YAML: expected a key and a value: write  key: value, with a space after the colon");
        }
        if (problem.contains("end of stream")
                && String.valueOf(e.getContext()).contains("quoted")) {
            return invalid(began, "this is not YAML: the quote that begins here is not closed");
        }
        return invalid(
                here,
                problem.contains("mapping values")
                        ? "this is not YAML: a second colon, or a key that is wrongly indented: quote the value, or align the key"
                        : "this is not YAML: %s; quote values that contain { } : @ or %%"
                                .formatted(problem));
    }
}
