package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.CheckProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps a check program away from the user's own copy of a compose project. A check runs on this machine, also after a simulation, and
/// needs nothing but the history.
final class CheckIsolation {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);

    private CheckIsolation() {}

    /// @throws IOException if that copy may be running, and this machine cannot hide it
    static void apply(CheckProgram program, ProcessBuilder process) throws IOException {
        List<Integer> ports = program.stackPorts();
        if (ports == null) {
            return;
        }
        process.environment().put("COMPOSE_PROJECT_NAME", "ordeal-check");
        for (int port : ports) {
            if (new Address("127.0.0.1", port).accepts(CONNECT_TIMEOUT)) {
                process.command()
                        .addAll(
                                0,
                                withoutNetwork()
                                        .orElseThrow(() ->
                                                new IOException(
                                                        "it could reach your own stack, since something listens at the project's port %s: stop that first"
                                                                .formatted(port))));
                return;
            }
        }
    }

    /// The words before a command that give it an empty network namespace. Root needs no user namespace, and would lose its rights in one.
    private static Optional<List<String>> withoutNetwork() {
        return Stream.of(
                        List.of("unshare", "--net", "--"),
                        List.of("unshare", "--user", "--map-current-user", "--net", "--"))
                .filter(CheckIsolation::works)
                .findFirst();
    }

    private static boolean works(List<String> prefix) {
        try {
            return Command.run(
                            new ProcessBuilder(
                                    Stream.concat(prefix.stream(), Stream.of("true")).toList()))
                    .succeeded();
        } catch (IOException notInstalled) {
            return false;
        }
    }
}
