package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/// Nodes that Ordeal does not start, with the commands that inject faults into them and lift these.
abstract class ForeignNodes {
    private static final Duration LIMIT = Deadline.LIMIT;

    /// `stop` waits for the grace period of the node.
    private static final Duration STOP_LIMIT = LIMIT.multipliedBy(10);

    static final List<String> DOCKER_START = List.of("docker", "start", "{container}");

    private static final List<String> DOCKER_STATE =
            inspect("{{.State.Status}} {{.State.StartedAt}}");

    final Path here;

    /// By verb: `kill`, `start`, …. They may have the placeholders `{id}`, `{n}`, `{container}` and `{began}`, the time at which the run
    /// began in seconds since 1970, or for links `{from}`, `{to}`, `{from_container}` and `{to_container}`.
    final Map<String, List<String>> commands = new HashMap<>();

    private boolean areContainers;

    ForeignNodes(Path here) {
        this.here = here;
    }

    abstract int count();

    abstract SortedMap<String, Address> addresses(NodeId node) throws IOException;

    /// The name of the node's container; empty if it is in none.
    abstract String container(NodeId node) throws IOException;

    void begin(Consumer<String> notes) throws IOException {}

    /// Returns what the user could change if these nodes fail to start; see [dev.ordeal.nemesis.system.RunPreferences#startAdvice].
    Optional<String> startAdvice() {
        return Optional.empty();
    }

    /// The time by which the nodes' logs are selected.
    Instant now() {
        return Instant.now();
    }

    void end() throws IOException {}

    /// See [dev.ordeal.nemesis.system.Attached#abandon].
    abstract void abandon();

    /// What the user's programs on this machine need in their environment to reach these nodes.
    Map<String, String> hostVariables() {
        return Map.of();
    }

    /// Whether [#begin] creates the nodes, and [#end] removes them.
    boolean areTemporary() {
        return false;
    }

    boolean has(String verb) {
        return commands.containsKey(verb);
    }

    List<String> command(String verb, Map<String, String> values) {
        List<String> words = new ArrayList<>(Objects.requireNonNull(commands.get(verb)));
        values.forEach(
                (name, value) -> words.replaceAll(it -> it.replace("{" + name + "}", value)));
        return words;
    }

    /// Exactly what the command `log` prints. A kill may have left half a line at its end.
    String log(Map<String, String> values) throws IOException {
        List<String> words = command("log", values);
        return Commands.exactOutput(areTemporary() ? Command.detached(words) : words, here, LIMIT);
    }

    /// @throws IOException if it fails, in a sentence
    String run(String verb, Map<String, String> values) throws IOException {
        List<String> words = command(verb, values);
        Duration limit = verb.equals("stop") ? STOP_LIMIT : LIMIT;
        // The user's own commands keep their terminal.
        return areTemporary()
                ? Commands.runDetached(words, here, limit)
                : Commands.run(words, here, limit);
    }

    /// Whether each node is a container of the engine that the command `docker` reaches.
    final boolean areContainers() {
        return areContainers;
    }

    /// Whether the command `state` is ours, which asks the engine.
    final boolean asksEngineForState() {
        return DOCKER_STATE.equals(commands.get("state"));
    }

    /// Adds the commands for containers. Their links and clocks need none.
    final void useDocker() {
        areContainers = true;
        commands.put("kill", List.of("docker", "kill", "--signal", "KILL", "{container}"));
        commands.put("stop", List.of("docker", "stop", "{container}"));
        commands.put("start", DOCKER_START);
        commands.put("pause", List.of("docker", "pause", "{container}"));
        commands.put("resume", List.of("docker", "unpause", "{container}"));
        commands.put("log", List.of("docker", "logs", "--since", "{began}", "{container}"));
        commands.put("state", DOCKER_STATE);
        commands.put(
                "exit",
                inspect(
                        "{{if eq .State.Status \"running\"}}something started it again{{else}}"
                                + "{{if .State.OOMKilled}}out of memory, {{end}}exit code {{.State.ExitCode}}{{end}}"));
    }

    private static List<String> inspect(String format) {
        return List.of("docker", "inspect", "--format", format, "{container}");
    }
}
