package dev.ordeal.systems.yaml;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// The key `compose` of a description.
///
/// @param nodes the services that clients call
/// @param images files of `docker save`, for virtual time
/// @param without the services that virtual time leaves out
/// @param writable by service, further directories on its disk in virtual time
record ComposeSection(
        Section keys,
        Path file,
        List<String> nodes,
        List<Path> images,
        List<String> without,
        Map<String, List<String>> writable) {
    static ComposeSection read(Section compose, Path here) {
        Path file = here.resolve(compose.text("file")).normalize();
        List<String> nodes = compose.texts("nodes");
        if (compose.has("file") && !Files.isRegularFile(file)) {
            compose.problem("file", "compose.file: there is no file " + file + ": correct it");
        }
        if (new HashSet<>(nodes).size() < nodes.size()) {
            compose.problem(
                    "nodes",
                    "compose.nodes names a service twice: each node is a service of its own");
        }
        List<Path> images =
                compose.optionalTexts("images").orElse(List.of()).stream()
                        .map(here::resolve)
                        .toList();
        List<String> without = compose.optionalTexts("without").orElse(List.of());
        Map<String, List<String>> writable =
                compose.map(
                        "writable",
                        (map, service) ->
                                map.isList(service)
                                        ? map.texts(service)
                                        : List.of(map.text(service)));
        writable.values().stream()
                .flatMap(List::stream)
                .filter(path -> !path.matches("/[^/.].*"))
                .forEach(path ->
                        compose.problem(
                                "writable",
                                "compose.writable has absolute paths of directories below /, not \""
                                        + path
                                        + "\""));
        compose.nothingElse();
        return new ComposeSection(compose, file, nodes, images, without, writable);
    }
}
