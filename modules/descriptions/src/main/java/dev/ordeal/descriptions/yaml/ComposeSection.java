package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The key `compose` of a description.
///
/// @param files each overrides those before it
/// @param nodes the services that clients call
/// @param images files of `docker save`, for virtual time
/// @param without the services to leave out
/// @param share what the project may share with the user's machine when it runs on the engine
/// @param writable by service, further directories on its disk in virtual time
/// @param dataFiles by service, patterns for the files that may be damaged
/// @param clientPorts by service, the client port where it differs from that under `ports`
record ComposeSection(
        Section keys,
        List<Path> files,
        List<String> nodes,
        List<Path> images,
        List<String> without,
        List<String> share,
        Map<String, List<String>> writable,
        Map<String, List<String>> dataFiles,
        Map<String, Integer> clientPorts) {
    static ComposeSection read(Section description, Path here) {
        Section compose = description.section("compose").orElseThrow();
        List<Path> files =
                compose.isList("file")
                        ? compose.texts("file").stream()
                                .map(name -> here.resolve(name).normalize())
                                .toList()
                        : ProjectFiles.around(
                                here.resolve(compose.text("file")).normalize(), System.getenv());
        Optional<HttpTarget> target = HttpTarget.read(description);
        List<String> nodes =
                compose.optionalTexts("nodes")
                        .or(() -> target.map(to -> List.of(to.service())))
                        .orElseGet(() ->
                                Tests.needNoClientPort(description)
                                        ? List.of()
                                        : compose.texts("nodes"));
        target.ifPresent(to -> to.requireAmong(nodes));
        for (Path file : files) {
            if (compose.has("file") && !DescriptionFiles.exists(file)) {
                compose.problem("file", "compose.file: there is no file " + file + ": correct it");
            }
        }
        if (new HashSet<>(nodes).size() < nodes.size()) {
            compose.problem(
                    "nodes",
                    "compose.nodes names a service twice: each node must be a separate service");
        }
        List<Path> images =
                compose.optionalTexts("images").orElse(List.of()).stream()
                        .map(here::resolve)
                        .toList();
        List<String> without = compose.optionalTexts("without").orElse(List.of());
        without.stream()
                .filter(nodes::contains)
                .forEach(name ->
                        compose.problem(
                                "without",
                                "compose.without leaves out %s, which clients call: remove it there"
                                        .formatted(name)));
        List<String> share = compose.optionalTexts("share").orElse(List.of());
        Map<String, List<String>> writable = compose.map("writable", ComposeSection::oneOrMore);
        writable.values().stream()
                .flatMap(List::stream)
                .filter(path -> !path.matches("/[^/.].*"))
                .forEach(path ->
                        compose.problem(
                                "writable",
                                "compose.writable must list absolute paths of directories below /, not \""
                                        + path
                                        + "\""));
        Map<String, List<String>> dataFiles = dataFiles(compose);
        Map<String, Integer> clientPorts =
                compose.map("client_ports", (map, name) -> map.number(name, 1, 65_535).orElse(1));
        if (!nodes.containsAll(clientPorts.keySet())) {
            compose.problem(
                    "client_ports", "compose.client_ports can only name the services " + nodes);
        }
        compose.nothingElse();
        return new ComposeSection(
                compose, files, nodes, images, without, share, writable, dataFiles, clientPorts);
    }

    private static Map<String, List<String>> dataFiles(Section compose) {
        Map<String, List<String>> patterns = compose.map("data_files", ComposeSection::oneOrMore);
        patterns.values().stream()
                .flatMap(List::stream)
                .filter(pattern ->
                        !pattern.matches("/[\\w.-]+/.+") || !ServiceReader.isGlob(pattern))
                .forEach(pattern ->
                        compose.problem(
                                "data_files",
                                "compose.data_files: \"%s\" must be an absolute pattern within a directory of the container, such as /data/wal/*.log"
                                        .formatted(pattern)));
        return patterns;
    }

    private static List<String> oneOrMore(Section map, String key) {
        return map.isList(key) ? map.texts(key) : List.of(map.text(key));
    }

    List<String> dataFilesOf(String service) {
        return dataFiles.getOrDefault(service, List.of());
    }

    /// The ports of the description, for one of the services that clients call.
    List<Port> portsOf(String service, List<Port> described) {
        return described.stream()
                .map(port ->
                        port.name().equals(TestedSystem.CLIENT)
                                ? new Port(
                                        port.name(),
                                        clientPorts.getOrDefault(service, port.number()))
                                : port)
                .toList();
    }
}
