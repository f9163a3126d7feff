package dev.ordeal.junit;

import dev.ordeal.descriptions.yaml.YamlSource;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.session.RunOrigin;
import java.nio.file.Path;
import java.util.Optional;

/// The system that a test has passed to [Ordeal], without what the test adds to it.
sealed interface BaseSystem {

    /// Returns the system for one use.
    ///
    /// @param hasOtherClient whether the test brings the client, so that a description needs none
    TestedSystem create(boolean hasOtherClient);

    /// The name under which `--system` finds this system, also in a process that does not run the test; empty if it has none.
    Optional<String> registeredName();

    /// An object of the test.
    record Instance(TestedSystem system) implements BaseSystem {
        @Override
        public TestedSystem create(boolean hasOtherClient) {
            return system;
        }

        @Override
        public Optional<String> registeredName() {
            return Optional.empty();
        }
    }

    /// A system as `--system` names it: a built-in one, or the path of a description.
    record Named(String name) implements BaseSystem {
        @Override
        public TestedSystem create(boolean hasOtherClient) {
            if (hasOtherClient && RunOrigin.isDescription(name)) {
                return YamlSource.readForOtherClient(Path.of(name));
            }
            return Systems.named(name)
                    .orElseThrow(() ->
                            new IllegalArgumentException(
                                    "%s is not a description of a system, nor one of %s"
                                            .formatted(name, String.join(", ", Systems.names()))));
        }

        @Override
        public Optional<String> registeredName() {
            return Optional.of(name);
        }
    }
}
