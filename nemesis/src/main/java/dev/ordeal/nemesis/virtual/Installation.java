package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a node learns of the user's machine when it starts.
///
/// @param folders real ones, by the paths at which the node finds them
record Installation(Map<String, String> inherited, SortedMap<Path, Path> folders) {
    private static final Path DOWNLOAD = Path.of("/tmp/.ordeal-system");
    private static final Path JARS = Path.of("/tmp/.ordeal-jars");

    /// @param classPath of the tool
    /// @param users the user's variables
    static Installation of(
            TestedSystem system, Launch launch, String classPath, Map<String, String> users)
            throws IOException {
        SortedMap<Path, Path> folders = new TreeMap<>();
        String program = launch.command().getFirst();
        if (system instanceof FromImages) {
            return new Installation(Variables.inImage(), folders);
        }
        if (!(system instanceof SelfContained)) {
            return new Installation(Variables.of(system, users, program), folders);
        }
        if (system instanceof Downloaded downloaded) {
            folders.put(DOWNLOAD, downloaded.download().folder());
        }
        // The jar of the command line names the others, which lie beside it.
        if (launch.command().contains(classPath) && Files.isRegularFile(Path.of(classPath))) {
            folders.put(JARS, Path.of(classPath).getParent());
        }
        return new Installation(Variables.fixed(users, system.name(), program), folders);
    }

    List<String> command(List<String> words) {
        return words.stream().map(this::asSeen).toList();
    }

    Map<String, String> variables(Map<String, String> ofLaunch) {
        Map<String, String> variables = new TreeMap<>(inherited);
        ofLaunch.forEach((name, value) -> variables.put(name, asSeen(value)));
        return variables;
    }

    private String asSeen(String text) {
        String seen = text;
        for (Map.Entry<Path, Path> folder : folders.entrySet()) {
            seen = seen.replace(folder.getValue().toString(), folder.getKey().toString());
        }
        return seen;
    }
}
