package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.workload.JavaTest;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        System.getenv().forEach(Secrets.KNOWN::addVariable);
        register(configuration);
    }

    static void register(List<Map.Entry<String, String>> configuration) {
        configuration.forEach(
                setting -> Secrets.KNOWN.addVariable(setting.getKey(), setting.getValue()));
    }
}
