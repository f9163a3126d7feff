package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.isolation.DockerCommand;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Nodes that already run.
final class RunningNodes extends ForeignNodes {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final List<String> OF_NODES =
            List.of("kill", "stop", "start", "pause", "resume", "state", "log");
    private static final List<String> OF_LINKS = List.of("cut", "open", "probe");

    private final SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
    private final Map<NodeId, String> containers = new HashMap<>();
    private final PendingHeals heals;

    RunningNodes(Section attach, Path here, List<Port> ports) {
        super(here);
        heals = new PendingHeals(here);
        attach.require("nodes");
        attach.section("nodes")
                .ifPresent(all -> all.keys().forEach(id -> readNode(all, id, ports)));
        if (!containers.isEmpty() && containers.size() == addresses.size()) {
            useDocker();
        }
        OF_NODES.forEach(verb -> readCommand(attach, verb, "id", "n", "container", "began"));
        OF_LINKS.forEach(
                verb -> readCommand(attach, verb, "from", "to", "from_container", "to_container"));
        attach.nothingElse();
    }

    private void readNode(Section all, String id, List<Port> ports) {
        Section node = all.section(id).orElseThrow();
        int number = List.copyOf(all.keys()).indexOf(id) + 1;
        if (!id.equals("n" + number)) {
            all.problem(
                    id,
                    "nodes must be named n1, n2, … in this order, but node %s is called \"%s\": rename it"
                            .formatted(number, id));
            return;
        }
        SortedMap<String, Address> own = new TreeMap<>();
        for (Port port : ports) {
            node.optionalText(port.name())
                    .flatMap(text -> address(node, port.name(), text))
                    .ifPresent(address -> own.put(port.name(), address));
        }
        node.require(TestedSystem.CLIENT);
        node.optionalText("container").ifPresent(name -> containers.put(new NodeId(id), name));
        node.nothingElse();
        addresses.put(new NodeId(id), own);
    }

    private void readCommand(Section attach, String verb, String... placeholders) {
        List<String> command = attach.optionalTexts(verb).orElse(List.of());
        if (command.isEmpty()) {
            return;
        }
        commands.put(verb, command);
        Matcher placeholder = PLACEHOLDER.matcher(String.join(" ", command));
        while (placeholder.find()) {
            if (!List.of(placeholders).contains(placeholder.group(1))) {
                String known = String.join("}, {", placeholders);
                attach.problem(
                        verb,
                        "attach.%s: there is no placeholder %s: choose from {%s}"
                                .formatted(verb, placeholder.group(), known));
            }
        }
    }

    private static Optional<Address> address(Section node, String port, String text) {
        int colon = text.lastIndexOf(':');
        try {
            int number = Integer.parseInt(text.substring(colon + 1));
            return Optional.of(new Address(text.substring(0, Math.max(0, colon)), number));
        } catch (IllegalArgumentException e) {
            node.problem(
                    port,
                    port + " must be HOST:NUMBER, such as 127.0.0.1:8001, not \"" + text + "\"");
            return Optional.empty();
        }
    }

    /// These nodes outlive the run, so their faults must end even if Ordeal is killed.
    @Override
    String run(String verb, Map<String, String> values) throws IOException {
        Optional<String> heal = healOf(verb).filter(this::has);
        if (heal.isPresent()) {
            heals.add(command(heal.get(), values));
        }
        String output = super.run(verb, values);
        heals.remove(command(verb, values));
        return output;
    }

    /// Only a container is started again. The user's own command might start a second process beside a running one.
    private Optional<String> healOf(String verb) {
        return switch (verb) {
            case "pause" -> Optional.of("resume");
            case "cut" -> Optional.of("open");
            case "kill", "stop" ->
                    Optional.of("start").filter(start -> DOCKER_START.equals(commands.get(start)));
            default -> Optional.empty();
        };
    }

    @Override
    void end() throws IOException {
        heals.dismiss();
    }

    @Override
    void abandon() {
        heals.handOver();
    }

    /// An engine in a virtual machine has a clock of its own.
    @Override
    Instant now() {
        try {
            return areContainers()
                    ? Instant.parse(
                            String.join(
                                    "", DockerCommand.lines("info", "--format", "{{.SystemTime}}")))
                    : super.now();
        } catch (IOException | DateTimeParseException e) {
            return super.now(); // If no engine answers, the next command reports that.
        }
    }

    @Override
    int count() {
        return addresses.size();
    }

    @Override
    SortedMap<String, Address> addresses(NodeId node) {
        return Objects.requireNonNull(addresses.get(node), node.name());
    }

    @Override
    String container(NodeId node) {
        return containers.getOrDefault(node, "");
    }
}
