package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The key `tests`: commands of the user as the load.
final class Tests {
    private static final int USUAL_RATE = 4;
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(1);

    /// Those of a node with a client port.
    private static final List<String> PORTS = List.of(TestedSystem.CLIENT);

    private final Path here;
    private final Set<String> taken;

    /// By the names that the history has for them.
    final Map<String, List<Template>> commands = new LinkedHashMap<>();

    final Map<String, Template> environment;

    /// The exit codes that mean "could not tell".
    final List<Integer> unknown;

    final Duration timeout;
    final OwnLoad load;

    /// @param taken the names of operations
    Tests(Section tests, Path here, Set<String> taken, Duration settle) {
        this.here = here;
        this.taken = taken;
        List<OwnLoad.Kind> first = kinds(tests, "first");
        tests.require("load");
        List<OwnLoad.Kind> repeated = kinds(tests, "load");
        List<OwnLoad.Kind> last = kinds(tests, "last");
        environment =
                tests.map(
                        "environment",
                        (map, name) ->
                                Template.read(map, name, map.text(name), here, PORTS, false));
        unknown = tests.numbers("unknown", 1, 255);
        timeout = tests.duration("timeout").orElse(USUAL_TIMEOUT);
        OwnLoad.Pace pace =
                new OwnLoad.Pace(
                        tests.number("parallel", 1, 100).orElse(1),
                        tests.number("rate", 1, 1_000).orElse(USUAL_RATE),
                        timeout);
        load = new OwnLoad(first, repeated, last, settle, pace);
        tests.nothingElse();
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
