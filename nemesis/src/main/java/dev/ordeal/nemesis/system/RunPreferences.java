package dev.ordeal.nemesis.system;

import dev.ordeal.checker.io.SecretSink;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Where and on which date a system asks to be run, and what its output must not show.
public interface RunPreferences {
    /// The command of its client program, with its placeholders, for the record; empty if the client is no program.
    default List<String> clientCommand() {
        return List.of();
    }

    static RunPreferences of(TestedSystem system) {
        return system instanceof RunPreferences preferences ? preferences : new RunPreferences() {};
    }

    /// The default of `--cluster`.
    default Optional<String> cluster() {
        return unprotectedPorts().isEmpty() ? Optional.empty() : Optional.of("netns");
    }

    /// The names of the ports that only other nodes need, and through which anybody could run programs or reach files. Such a system
    /// runs in a network of its own by default, from which these ports are not published.
    default Set<String> unprotectedPorts() {
        return Set.of();
    }

    /// Whether the values of variables and fields with these names are secret, where the name alone would mislead.
    default Map<String, Boolean> secretNames() {
        return Map.of();
    }

    /// Passes what its operations and commands send, print and keep to this sink. Called before the cluster starts.
    default void reportSecretsTo(SecretSink secrets) {}

    /// A sentence about a default that may have kept the nodes from starting, for the message of such a failure.
    default Optional<String> startAdvice() {
        return Optional.empty();
    }

    /// The day on which its runs in virtual time start.
    default Optional<LocalDate> date() {
        return Optional.empty();
    }
}
