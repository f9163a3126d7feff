package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestCommand;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The key `tests`: commands of the user as the load.
final class Tests {
    private static final int USUAL_RATE = 4;
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(1);

    /// The drivers of a template expect to overlap, and one may be a whole suite.
    private static final int TEMPLATE_PARALLEL = 4;

    private static final Duration TEMPLATE_TIMEOUT = Duration.ofMinutes(5);

    /// Those of a node with a client port.
    private static final List<String> PORTS = List.of(TestedSystem.CLIENT);

    private final Path here;
    private final Set<String> taken;
    private final boolean keepsAlive;

    /// By the names that the history has for them.
    final Map<String, List<Template>> commands = new LinkedHashMap<>();

    final Map<String, Template> environment;

    /// The exit codes that mean "could not tell".
    final List<Integer> unknown;

    /// The test templates of Antithesis to use, or none for all; null: the description names the commands.
    final @Nullable List<String> templates;

    final Duration timeout;
    final OwnLoad load;

    /// @param taken the names of operations
    Tests(Section tests, Path here, Set<String> taken, Duration settle) {
        this.here = here;
        this.taken = taken;
        templates = templates(tests);
        var _ = tests.optionalText("service"); // ComposedServices reads it.
        List<OwnLoad.Kind> first = kinds(tests, "first");
        List<OwnLoad.Kind> repeated =
                templates == null
                        ? kinds(tests, "load")
                        : List.of(new OwnLoad.Kind(TestCommand.ANY, 1, true, Map.of()));
        List<OwnLoad.Kind> last = kinds(tests, "last");
        environment =
                tests.map(
                        "environment",
                        (map, name) ->
                                Template.read(map, name, map.text(name), here, PORTS, false));
        unknown = tests.numbers("unknown", 1, 255);
        keepsAlive = tests.flag("keep_alive").orElse(false);
        timeout =
                tests.duration("timeout")
                        .orElse(templates == null ? USUAL_TIMEOUT : TEMPLATE_TIMEOUT);
        OwnLoad.Pace pace =
                new OwnLoad.Pace(
                        tests.number("parallel", 1, 100)
                                .orElse(templates == null ? 1 : TEMPLATE_PARALLEL),
                        tests.number("rate", 1, 1_000).orElse(USUAL_RATE),
                        timeout);
        load = new OwnLoad(first, repeated, last, settle, pace);
        tests.nothingElse();
    }

    static boolean runInImages(Section description) {
        return has(description, "service") || has(description, "antithesis");
    }

    /// Whether test templates are the only load and no check reads, so that clients call no service.
    static boolean needNoClientPort(Section description) {
        return has(description, "antithesis")
                && description.section("compose").filter(compose -> compose.has("nodes")).isEmpty()
                && description
                        .section("checks")
                        .filter(checks -> checks.keys().stream().anyMatch(checks::isMap))
                        .isEmpty()
                && Stream.of(
                                "operations",
                                "client",
                                "client_of",
                                "ports",
                                "http",
                                "ready",
                                "leader")
                        .noneMatch(description::has);
    }

    private static boolean has(Section description, String key) {
        return description.isMap("tests") && description.section("tests").orElseThrow().has(key);
    }

    private static @Nullable List<String> templates(Section tests) {
        List<String> names = tests.oneOrMore("antithesis");
        if (names.isEmpty()) {
            tests.require("load");
            return null;
        }
        Stream.of("first", "load", "last", "service", "environment", "unknown", "keep_alive")
                .forEach(key ->
                        tests.refuse(
                                key,
                                "tests.antithesis runs the commands in the images as they are: leave out tests."
                                        + key));
        return !tests.isList("antithesis") && names.getFirst().matches("all|true")
                ? List.of()
                : names;
    }

    boolean staysAlive(String command) {
        return keepsAlive && load.load().stream().anyMatch(kind -> kind.name().equals(command));
    }

    boolean isCommand(String operation) {
        return templates == null
                ? commands.containsKey(operation)
                : !taken.contains(operation) && TestCommand.isName(operation);
    }

    /// Reads one command, which is named as its key, or a map of named ones.
    private List<OwnLoad.Kind> kinds(Section tests, String key) {
        boolean repeats = key.equals("load");
        if (!tests.isMap(key)) {
            return tests.optionalTexts(key).map(words -> kind(tests, key, repeats)).stream()
                    .toList();
        }
        List<OwnLoad.Kind> named =
                List.copyOf(tests.map(key, (map, name) -> kind(map, name, repeats)).values());
        if (named.isEmpty()) {
            tests.problem(key, "tests." + key + " has no command");
        }
        return named;
    }

    private OwnLoad.Kind kind(Section section, String name, boolean repeats) {
        List<Template> command =
                section.texts(name).stream()
                        .map(word -> Template.read(section, name, word, here, PORTS, false))
                        .toList();
        if (commands.put(name, command) != null || taken.contains(name) || name.isBlank()) {
            section.problem(
                    name,
                    "each test and operation needs a name of its own: rename \"%s\""
                            .formatted(name));
        }
        return new OwnLoad.Kind(name, 1, repeats, Map.of());
    }
}
