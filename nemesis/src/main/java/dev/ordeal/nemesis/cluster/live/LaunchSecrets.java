package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.checker.io.SecretFiles;
import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import java.io.File;
import java.util.List;
import java.util.Map;

/// Finds the secrets with which a node is started: in its commands, its variables and the files that they name. An adapter in Java has
/// no description that would tell them earlier.
final class LaunchSecrets {
    private LaunchSecrets() {}

    static void report(Launch launch, Placement place, SecretSink secrets) {
        secrets.addCommand(launch.command());
        launch.companions().forEach(companion -> secrets.addCommand(companion.command()));
        launch.environment()
                .forEach((name, value) -> {
                    secrets.addVariable(name, value);
                    readSettings(name, value, launch, place)
                            .forEach(setting ->
                                    secrets.addVariable(setting.getKey(), setting.getValue()));
                });
    }

    /// Reads the file that a variable names: one that the launch writes, or one of this machine.
    private static List<Map.Entry<String, String>> readSettings(
            String variable, String path, Launch launch, Placement place) {
        String written = launch.files().get(path.replace(place.directory() + "/", ""));
        if (written != null) {
            return SecretFiles.listSettings(variable, new File(path).getName(), written);
        }
        boolean isBrought =
                launch.brought().stream().anyMatch(file -> (path + "/").startsWith(file + "/"));
        // Any other path of a container is not this machine's file.
        return isBrought || !place.container()
                ? SecretFiles.read(variable, path, place.directory())
                : List.of();
    }
}
