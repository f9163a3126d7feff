package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// A store of registers in Python that takes the same [shortcuts][Shortcut] as the [MutantStore], for the ways to start a test that
/// need a program.
public final class MutantProgram {
    /// The description of its nodes, without operations.
    public static final String NODES =
            """
            ports: {client: 8000, peer: 9000}
            inherit: none
            start: [python3, -S, -B, mutant.py, "{data}", "{id}", "{others:{id}={address:peer}}", 0.0.0.0, "FLAW"]
            docker: {packages: [python3]}
            leader: "http://{ip}:{client}/leader"
            failover: true
            """;

    /// The same with the operations of the workload `register`.
    public static final String REGISTERS =
            NODES
                    + """
                    claims: {register: linearizable}
                    operations:
                      read: {http: "GET /{key}", absent: [404], fail: [503]}
                      write: {http: "PUT /{key}/{value}", fail: [503]}
                      cas:
                        http: "PUT /{key}/{value}/{expected}"
                        refused: [409]
                        fail: [503]
                        if_absent: {http: "PUT /{key}/{value}/absent", refused: [409], fail: [503]}
                    """;

    private MutantProgram() {}

    /// Whether the program can make this mistake. It never syncs, so it is not tested with power failures.
    public static boolean has(Shortcut shortcut) {
        return shortcut.workloads().contains("register")
                && shortcut.mistake() != Mistake.UNSYNCED_WRITE;
    }

    /// Writes the program and its description into a directory, and returns the path of the description.
    public static Path write(Path directory, String description, Flaw flaw) throws IOException {
        try (InputStream source = MutantProgram.class.getResourceAsStream("mutant.py")) {
            Files.write(
                    directory.resolve("mutant.py"), Objects.requireNonNull(source).readAllBytes());
        }
        return Files.writeString(
                directory.resolve("ordeal.yaml"), description.replace("FLAW", flaw.name()));
    }
}
