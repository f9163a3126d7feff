package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Publishes the ports of a project at free ports of 127.0.0.1. A port stays as the compose file has it if a program calls it by its number,
/// because that program would otherwise reach the user's own stack.
final class HostPorts {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);
    private static final Pattern FROM_HOST =
            Pattern.compile("(?:localhost|127\\.0\\.0\\.1)\\W{1,4}(?:port=)?(\\d{2,5})\\b");
    private static final Pattern FROM_CONTAINER =
            Pattern.compile("(?:host\\.docker\\.internal|172\\.17\\.0\\.1):(\\d{2,5})\\b");
    private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,4})(?:-(\\d{1,5}))?");

    private HostPorts() {}

    /// @param programs the texts of the description's commands and of their files, by a name for messages
    static void isolate(
            ProjectModel project, SharedResources shared, Map<String, String> programs) {
        Map<String, String> callers = new HashMap<>();
        programs.forEach((name, text) ->
                FROM_HOST
                        .matcher(text)
                        .results()
                        .forEach(port -> callers.put(port.group(1), name)));
        project.services()
                .forEach((name, service) ->
                        FROM_CONTAINER
                                .matcher(service.toString())
                                .results()
                                .forEach(
                                        port -> callers.put(port.group(1), "the service " + name)));
        for (ObjectNode service : project.services().values()) {
            if (service.path("ports") instanceof ArrayNode ports) {
                for (int i = 0; i < ports.size(); i++) {
                    Published port = Published.of(ports.get(i));
                    if (callers.containsKey(port.onHost)) {
                        requireFree(port.onHost, callers.get(port.onHost));
                    } else if (!shared.allows(port.onHost)) {
                        ports.set(i, "127.0.0.1::" + port.inContainer);
                    }
                }
                Set<JsonNode> seen = new HashSet<>();
                ports.removeIf(port -> !seen.add(port));
            }
        }
    }

    /// Publishes the ports that clients call, where the compose file does not. A service that uses the network of another one can
    /// publish nothing itself, and is left as it is.
    ///
    /// @param clientPorts by the name of the service
    static void publishClientPorts(
            ProjectModel project, Map<String, Integer> clientPorts, Consumer<String> notes) {
        List<String> added = new ArrayList<>();
        project.services()
                .forEach((name, service) -> {
                    Integer port = clientPorts.get(name);
                    if (port != null && !service.has("network_mode") && !publishes(service, port)) {
                        service.withArrayProperty("ports").add("127.0.0.1::" + port);
                        added.add(name + ":" + port);
                    }
                });
        if (!added.isEmpty()) {
            notes.accept(
                    "the compose file does not publish %s, so this run does, on 127.0.0.1"
                            .formatted(String.join(", ", added)));
        }
    }

    private static boolean publishes(ObjectNode service, int tcpPort) {
        return service.path("ports")
                .valueStream()
                .flatMapToInt(entry -> expand(Published.of(entry).inContainer.replace("/tcp", "")))
                .anyMatch(port -> port == tcpPort);
    }

    /// Returns the ports of a text such as `8000` or `8000-8010`; none for any other text.
    private static IntStream expand(String ports) {
        Matcher range = RANGE.matcher(ports);
        return range.matches()
                ? IntStream.rangeClosed(
                        Integer.parseInt(range.group(1)),
                        Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)))
                : IntStream.empty();
    }

    /// The published ports of a project at which something listens already.
    static IntStream taken(ProjectModel project) {
        return project.services().values().stream()
                .flatMap(service -> service.path("ports").valueStream())
                .flatMapToInt(entry -> expand(Published.of(entry).onHost))
                .filter(HostPorts::isTaken);
    }

    private static boolean isTaken(int port) {
        return new Address("127.0.0.1", port).accepts(CONNECT_TIMEOUT);
    }

    /// @param onHost empty if Docker chooses it
    /// @param inContainer with its protocol
    private record Published(String onHost, String inContainer) {
        static Published of(JsonNode entry) {
            if (entry.isObject()) {
                return new Published(
                        entry.path("published").asText(),
                        entry.path("target").asText() + "/" + entry.path("protocol").asText("tcp"));
            }
            List<String> parts = List.of(entry.asText().split(":", -1)).reversed();
            return new Published(parts.size() > 1 ? parts.get(1) : "", parts.getFirst());
        }
    }

    private static void requireFree(String port, String caller) {
        if (!isTaken(Integer.parseInt(port))) {
            return;
        }
        throw new InvalidSystemException(
                "%s calls port %s of this machine by its number, and another program listens there, perhaps your own stack: stop that program, or call the service at the address that Ordeal passes, or by its name"
                        .formatted(caller, port));
    }
}
