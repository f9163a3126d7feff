package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/// The key `compose.share`: what a project may share with the user's machine. It collects the reasons to refuse everything else that cannot be
/// isolated.
final class SharedResources {
    private final List<String> allowed;
    private final Path directory;
    private final Map<String, String> refusals = new LinkedHashMap<>();

    /// @param directory that of the description, from which its relative paths start
    SharedResources(List<String> allowed, Path directory) {
        this.allowed = allowed;
        this.directory = directory;
    }

    boolean allows(String name) {
        return allowed.contains(name);
    }

    boolean allows(Path source) {
        return allowed.stream()
                .filter(name -> name.matches("[./~].*"))
                .map(name ->
                        name.replaceFirst(
                                "^~", Matcher.quoteReplacement(System.getProperty("user.home"))))
                .anyMatch(
                        name -> ProjectFiles.withoutLinks(directory.resolve(name)).equals(source));
    }

    /// Refuses the project, unless the description shares this resource.
    void require(String name, String reason) {
        if (!allows(name)) {
            refuse(name, reason);
        }
    }

    void refuse(String name, String reason) {
        refusals.putIfAbsent(name, reason);
    }

    /// @throws InvalidSystemException with a line for each resource that was refused
    void throwIfRefused() {
        if (refusals.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>();
        refusals.values().forEach(reason -> lines.add("on the Docker engine, " + reason));
        lines.add(
                "nothing was started. Use --cluster virtual, or leave the service out with compose.without. To let the run change what it reaches there, add  share: [%s]  under compose"
                        .formatted(
                                String.join(
                                        ", ",
                                        Stream.concat(allowed.stream(), refusals.keySet().stream())
                                                .toList())));
        throw new InvalidSystemException(lines);
    }
}
