package dev.ordeal.cli.init;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.descriptions.compose.ComposeFile;
import dev.ordeal.descriptions.compose.FrontCandidate;
import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.descriptions.image.ImageSource;
import dev.ordeal.descriptions.yaml.ComposedServices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The description that `init --from` writes for a compose file.
final class ComposeDraft {
    private static final int MAX_CANDIDATES = 8;
    private static final int USUAL_PORT = 8000;

    /// What tells copies of a service apart: `node1`, `api-b`.
    private static final String NUMBERING = "([-_]?\\d+|[-_][a-z])$";

    private final Path path;
    private final ComposeFile file;
    private final List<String> called;
    private final List<FrontCandidate> candidates;
    private final Optional<Integer> port;

    /// The client ports of the called services that do not have that one.
    private final Map<String, Integer> otherPorts = new LinkedHashMap<>();

    /// Clients probably call the first candidate, and the services that are like it.
    ComposeDraft(Path path) {
        this.path = path.toAbsolutePath().normalize();
        file = ComposedServices.read(ProjectFiles.around(path, System.getenv()), List.of());
        candidates = FrontCandidate.ranked(file);
        WrongArgument.when(
                candidates.isEmpty(), "%s starts no service: set COMPOSE_PROFILES", path);
        List<FrontCandidate> peers =
                candidates.stream()
                        .filter(candidate -> arePeers(candidate, candidates.getFirst()))
                        .toList();
        port = candidates.getFirst().ports().stream().findFirst();
        called = peers.stream().map(peer -> peer.service().name).toList();
        for (FrontCandidate peer : peers) {
            if (port.isPresent() && !peer.ports().isEmpty() && !peer.ports().contains(port.get())) {
                // Peers list their ports in the same order.
                int place = candidates.getFirst().service().ports.indexOf(port.get());
                List<Integer> own = peer.service().ports;
                otherPorts.put(
                        peer.service().name,
                        place >= 0 && place < own.size()
                                ? own.get(place)
                                : peer.ports().getFirst());
            }
        }
    }

    /// Often only the first peer builds the image that all of them name.
    private static boolean arePeers(FrontCandidate one, FrontCandidate other) {
        ImageSource image = one.service().image;
        ImageSource otherImage = other.service().image;
        return one.service()
                        .name
                        .replaceFirst(NUMBERING, "")
                        .equals(other.service().name.replaceFirst(NUMBERING, ""))
                && (image.key().equals(otherImage.key())
                        || (!image.name().isEmpty() && image.name().equals(otherImage.name())));
    }

    /// @param directory of the description
    String fill(String template, Path directory) {
        String name =
                String.valueOf(Objects.requireNonNull(path.getParent()).getFileName())
                        .replaceAll("[^\\w.-]+", "-")
                        .replaceFirst("^[_.-]+", "");
        String relative = directory.toAbsolutePath().normalize().relativize(path).toString();
        return template.formatted(
                yaml(name.isEmpty() ? "application" : name),
                yaml(relative),
                target(),
                serial(),
                candidates.getLast().service().name);
    }

    private String serial() {
        return ComposedServices.databaseOf(file)
                .map(service ->
                        "database: {service: %s}\nserial: {rows: true}    # it sees the rows that change, and what operations with  at: end  return"
                                .formatted(yaml(service)))
                .orElse("serial: true    # it sees what operations with  at: end  return");
    }

    /// The last lines of `compose`, and the key after it. `to` can name only one service.
    private String target() {
        int number = port.orElse(USUAL_PORT);
        if (called.size() == 1) {
            return "http: {to: \"%s:%s\"}    # the service that clients call, and its port in the container"
                    .formatted(called.getFirst(), number);
        }
        String clientPorts =
                otherPorts.isEmpty()
                        ? ""
                        : otherPorts.entrySet().stream()
                                .map(other -> yaml(other.getKey()) + ": " + other.getValue())
                                .collect(Collectors.joining(", ", "  client_ports: {", "}\n"));
        return "  nodes: [%s]    # the services that clients call; all others run, too\n%sports: {client: %s}    # in their containers"
                .formatted(
                        String.join(", ", called.stream().map(ComposeDraft::yaml).toList()),
                        clientPorts,
                        number);
    }

    private static String yaml(String text) {
        return text.matches("(?!null$)[\\w./][\\w./-]*") ? text : TextNode.valueOf(text).toString();
    }

    /// What it has guessed, and what will be otherwise than with Docker.
    List<String> notes() {
        String guess =
                "clients will call %s at port %s%s: if that is wrong, change %s"
                        .formatted(
                                String.join(" and ", called),
                                port.orElse(USUAL_PORT),
                                port.isEmpty() ? ", which the file does not name" : "",
                                called.size() == 1 ? "http.to" : "nodes and ports");
        List<String> notes = new ArrayList<>();
        if (file.files().size() > 1) {
            notes.add(
                    "the project is "
                            + file.files().stream()
                                    .map(each ->
                                            Path.of("")
                                                    .toAbsolutePath()
                                                    .relativize(each.toAbsolutePath())
                                                    .toString())
                                    .collect(Collectors.joining(", ")));
        }
        notes.add(guess);
        if (called.size() >= 3) {
            notes.add(
                    "if they are the peers of a replicated store, replace operations and serial as docs/your-raft.md shows");
        }
        notes.add("the candidates, the most likely one first:");
        candidates.stream().limit(MAX_CANDIDATES).map(ComposeDraft::line).forEach(notes::add);
        if (candidates.size() > MAX_CANDIDATES) {
            notes.add("  and %s more".formatted(candidates.size() - MAX_CANDIDATES));
        }
        file.notHonoured().ifPresent(notes::add);
        return notes;
    }

    private static String line(FrontCandidate candidate) {
        String ports =
                candidate.ports().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "  "
                + candidate.service().name
                + ": "
                + (ports.isEmpty() ? "no port in the file" : ports);
    }
}
