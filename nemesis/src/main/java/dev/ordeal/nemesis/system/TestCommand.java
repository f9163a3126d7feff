package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A program of a test template, as Antithesis defines them: `/opt/antithesis/test/v1/TEMPLATE/PREFIX_NAME` in a container.
public record TestCommand(NodeId node, String template, String file, Role role) {
    public static final String DIRECTORY = "/opt/antithesis/test/v1";

    /// The operation that plans have in place of a command, because those are known only when the containers run.
    public static final String ANY = "any test command of a template";

    /// In small letters, each is the prefix of its files.
    public enum Role {
        FIRST,
        PARALLEL_DRIVER,
        SERIAL_DRIVER,
        SINGLETON_DRIVER,
        ANYTIME,
        EVENTUALLY,
        FINALLY;

        public static Optional<Role> ofFile(String name) {
            return Stream.of(values())
                    .filter(role -> name.startsWith(role.name().toLowerCase(Locale.ROOT) + "_"))
                    .findFirst();
        }

        public boolean isDriver() {
            return this == PARALLEL_DRIVER || this == SERIAL_DRIVER || this == SINGLETON_DRIVER;
        }

        public boolean isLoad() {
            return isDriver() || this == ANYTIME;
        }
    }

    /// Its path below [#DIRECTORY], which is its name in the history.
    public String name() {
        return template + "/" + file;
    }

    public static boolean isName(String operation) {
        int slash = operation.indexOf('/');
        return slash > 0 && Role.ofFile(operation.substring(slash + 1)).isPresent();
    }
}
