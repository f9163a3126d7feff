package dev.ordeal.workloads.session;

import dev.ordeal.checker.io.SecretFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.workload.JavaTest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tells [Secrets#KNOWN] the passwords in the environment and in a system's configuration, before anything about a run is shown.
public final class SystemSecrets {
    private static final Set<String> REGISTERED = new HashSet<>();

    private SystemSecrets() {}

    public static synchronized void register(String system) {
        if (!REGISTERED.add(system)) {
            return;
        }
        List<Map.Entry<String, String>> configuration = List.of();
        try {
            Optional<TestedSystem> described =
                    RunOrigin.isDescription(system) || JavaTest.isName(system)
                            ? Systems.named(system)
                            : Optional.empty();
            if (described.isPresent()) {
                RunPreferences.of(described.get()).secretNames().forEach(Secrets.KNOWN::declare);
                configuration = described.get().configuration();
            }
        } catch (InvalidSystemException e) {
            // A run reports this itself, and a record can be judged without its description.
            REGISTERED.remove(system);
        }
        registerEnvironment();
        if (RunOrigin.isDescription(system)) {
            // Nodes start in the directory of their description.
            registerFiles(Path.of(system).resolveSibling(""));
        }
        register(configuration);
    }

    /// Registers the variables of this process, and the files that they name.
    public static void registerEnvironment() {
        System.getenv().forEach(Secrets.KNOWN::addVariable);
        registerFiles(Path.of(""));
    }

    private static void registerFiles(Path directory) {
        System.getenv()
                .forEach((name, value) -> register(SecretFiles.read(name, value, directory)));
    }

    /// Lists the variables of this process that have a secret, or name a file with one.
    public static List<String> listSecretVariables() {
        return System.getenv().entrySet().stream()
                .filter(variable ->
                        Stream.concat(
                                        Stream.of(variable),
                                        SecretFiles.read(
                                                variable.getKey(), variable.getValue(), Path.of(""))
                                                .stream())
                                .anyMatch(setting ->
                                        !Secrets.KNOWN.findIn(setting.getValue()).isEmpty()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    static void register(List<Map.Entry<String, String>> configuration) {
        configuration.forEach(
                setting -> Secrets.KNOWN.addVariable(setting.getKey(), setting.getValue()));
    }
}
