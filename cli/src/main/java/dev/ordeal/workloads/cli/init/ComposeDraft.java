package dev.ordeal.workloads.cli.init;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.systems.compose.ComposeFile;
import dev.ordeal.systems.compose.ComposeService;
import dev.ordeal.systems.compose.ProjectFiles;
import dev.ordeal.systems.yaml.ComposedServices;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The description that `init --from` writes for a compose file.
final class ComposeDraft {
    /// Of databases and brokers, which an application's clients do not call.
    private static final Set<Integer> PORTS_OF_STORES =
            Set.of(
                    1433, 2181, 2379, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 9200, 11211, 26257,
                    27017);

    private static final int USUAL_PORT = 8000;

    private final Path path;
    private final ComposeFile file;
    private final List<String> called;
    private final Optional<Integer> port;

    /// Clients probably call the service with a port that needs most others, and those that are like it.
    ComposeDraft(Path path) {
        this.path = path.toAbsolutePath().normalize();
        file = ComposedServices.read(ProjectFiles.around(path, System.getenv()), List.of());
        List<ComposeService> services =
                file.services().stream().filter(service -> !file.isJob(service)).toList();
        ComposeService front =
                services.stream()
                        .max(
                                Comparator.<ComposeService, Boolean>comparing(
                                                service -> !service.ports.isEmpty())
                                        .thenComparing(service ->
                                                Collections.disjoint(
                                                        service.ports, PORTS_OF_STORES))
                                        .thenComparingInt(service -> file.awaitedBy(service).size())
                                        .thenComparing(service -> service.image.build() != null))
                        .orElseThrow(() ->
                                new WrongArgument(
                                        "%s starts no service: set COMPOSE_PROFILES", path));
        port = front.ports.stream().findFirst();
        called =
                services.stream()
                        .filter(service ->
                                service.equals(front)
                                        || (port.isPresent()
                                                && service.ports.equals(front.ports)
                                                && service.image.key().equals(front.image.key())))
                        .map(service -> service.name)
                        .toList();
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
                String.join(", ", called.stream().map(ComposeDraft::yaml).toList()),
                port.orElse(USUAL_PORT));
    }

    private static String yaml(String text) {
        return text.matches("(?!null$)[\\w./][\\w./-]*") ? text : TextNode.valueOf(text).toString();
    }

    /// What it has guessed, and what will be otherwise than with Docker.
    List<String> notes() {
        String guess =
                "clients will call %s at port %s%s: if that is wrong, change nodes and ports"
                        .formatted(
                                String.join(" and ", called),
                                port.orElse(USUAL_PORT),
                                port.isEmpty() ? ", which the file does not name" : "");
        return Stream.concat(Stream.of(guess), file.notHonoured().stream()).toList();
    }
}
