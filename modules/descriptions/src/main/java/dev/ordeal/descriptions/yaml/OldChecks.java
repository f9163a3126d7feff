package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.CheckProgram.OldForm;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tells from a description whether its check programs may have been written for release e6e91d45.
final class OldChecks {
    private static final Set<String> KEYS =
            Set.of(
                    "attach checks claims client client_of compose environment files lacks leader links log members name nodes ports ready start"
                            .split(" "));
    private static final Set<String> COMPOSE_KEYS = Set.of("file", "nodes");

    private OldChecks() {}

    /// Empty if the description has no client program.
    static Optional<OldForm> form(Section file, LoadDescription load) {
        if (load.client.isEmpty()) {
            return Optional.empty();
        }
        List<String> described =
                load.operations.byName.keySet().stream()
                        .filter(name -> load.operations.call(name).isPresent())
                        .sorted()
                        .toList();
        Stream<String> newer = file.keys().stream().filter(key -> !KEYS.contains(key));
        Stream<String> newerInCompose =
                Stream.of("compose")
                        .filter(file.keys()::contains)
                        .flatMap(key -> file.section(key).stream())
                        .flatMap(compose -> compose.keys().stream())
                        .filter(key -> !COMPOSE_KEYS.contains(key))
                        .map(key -> "compose." + key);
        return Optional.of(new OldForm(described, Stream.concat(newer, newerInCompose).toList()));
    }
}
