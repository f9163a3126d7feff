package dev.ordeal.nemesis.simulated;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/// Finds the systems that can be simulated: the services of [SimulatedSystem].
public final class SimulatedSystems {
    private SimulatedSystems() {}

    private static final List<SimulatedSystem> ALL =
            ServiceLoader.load(SimulatedSystem.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    /// The system with this name; empty if it cannot be simulated.
    public static Optional<SimulatedSystem> named(String name) {
        return ALL.stream().filter(system -> system.name().equals(name)).findFirst();
    }

    /// The names of all bugs that can be planted.
    public static List<String> bugs() {
        return ALL.stream().flatMap(system -> system.bugs().stream()).toList();
    }

    /// Whether this planted bug breaks no promise.
    public static boolean isHarmless(String bug) {
        return ALL.stream().anyMatch(system -> system.harmlessBugs().contains(bug));
    }

    /// The arguments of a command that searches for this planted bug; empty if there is none.
    public static List<String> searchFor(String bug, String workload) {
        return ALL.stream()
                .filter(system -> system.bugs().contains(bug))
                .findFirst()
                .map(system -> system.searchFor(bug, workload))
                .orElse(List.of());
    }

    /// The default tuning of the system with this name.
    public static Tuning tuning(String name) {
        return named(name).map(SimulatedSystem::tuning).orElseGet(Tuning.None::new);
    }
}
