package dev.ordeal.node.server;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Reads the settings of a gossiper from flags or environment variables.
final class GossiperFlags {
    private static final List<String> DEFAULT_NAMES =
            List.of("Alice", "Bob", "Charlie", "Dave", "Eve", "Frank", "Grace", "Heidi");

    @Option(
            names = "--gossip",
            description =
                    "Log five times a second who leads; as the leader, draw a list of names and declare it.")
    private boolean gossip;

    @Option(
            names = "--names",
            paramLabel = "FILE",
            description =
                    "The names that --gossip draws from, one on each line (default: eight names).")
    private @Nullable Path file;

    boolean gossip() {
        return gossip;
    }

    /// @throws IOException with a one-line message, if the file cannot be read or contains no name
    List<String> names() throws IOException {
        if (file == null) {
            return DEFAULT_NAMES;
        }
        try {
            List<String> names =
                    Files.readAllLines(file).stream()
                            .map(String::strip)
                            .filter(name -> !name.isEmpty())
                            .distinct()
                            .toList();
            if (names.isEmpty()) {
                throw new IOException("--names " + file + ": the file contains no name");
            }
            return names;
        } catch (NoSuchFileException e) {
            throw new IOException("--names " + file + ": there is no such file", e);
        } catch (MalformedInputException e) {
            throw new IOException("--names " + file + ": the file is not UTF-8 text", e);
        }
    }

    /// Converts the environment variables of a gossiper to flags: `ADDRESS` (host:port for the other gossipers, also its name),
    /// `BOOTSTRAP_SERVERS` (the addresses of the others, separated by commas), `STORE` (the directory for its log), `INPUT` (a
    /// file with names). The ports for clients and operators are chosen by the system, on loopback.
    ///
    /// @param given the flags of the command line; if they contain `--id`, the environment is ignored
    static List<String> ofEnvironment(Map<String, String> environment, List<String> given) {
        String address = environment.getOrDefault("ADDRESS", "").strip();
        boolean named = given.stream().anyMatch(flag -> flag.matches("--id(=.*)?"));
        boolean asked = given.stream().anyMatch(flag -> flag.matches("-h|--help|-V|--version"));
        if (address.isEmpty() || named || asked) {
            return List.of();
        }
        @Nullable String store = environment.get("STORE");
        if (store == null || store.isBlank()) {
            throw new IllegalArgumentException(
                    "ADDRESS makes this node a gossiper; STORE must name the directory for its log");
        }
        Set<String> members = new LinkedHashSet<>();
        members.add(address);
        for (String other : environment.getOrDefault("BOOTSTRAP_SERVERS", "").split(",", -1)) {
            if (!other.isBlank()) {
                members.add(other.strip());
            }
        }
        List<String> flags = new ArrayList<>();
        flags.addAll(List.of("--gossip", "--id", address, "--listen-peer", address));
        flags.addAll(List.of("--listen-client", "127.0.0.1:0", "--listen-admin", "127.0.0.1:0"));
        flags.addAll(
                List.of(
                        "--peers",
                        members.stream()
                                .map(member -> member + "=" + member)
                                .collect(Collectors.joining(","))));
        flags.addAll(List.of("--data", store));
        String input = environment.getOrDefault("INPUT", "");
        if (!input.isBlank()) {
            flags.addAll(List.of("--names", input));
        }
        return Collections.unmodifiableList(flags);
    }
}
