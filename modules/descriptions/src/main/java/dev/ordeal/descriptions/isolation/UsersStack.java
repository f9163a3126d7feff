package dev.ordeal.descriptions.isolation;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Refuses a run whose programs on this machine could reach the user's own copy of the project. A program can get a port from anywhere, such
/// as `.env` or a default in a library, so it is enough that the port is taken.
final class UsersStack {
    /// The entry of `compose.share` that allows such a run.
    private static final String SHARE = "localhost";

    private static final Pattern NAMED_PROJECT =
            Pattern.compile(
                    "docker\\W+compose(\\W+?-[\\w-]++\\W++[\\w./-]++)*\\W+(-p|--project-name)\\W+(?!COMPOSE_PROJECT_NAME)\\w");

    private UsersStack() {}

    /// @param keysWithCommands the keys of the description that start programs on this machine
    /// @param programs as for [HostPorts#isolate]
    static void refuseIfReachable(
            ProjectModel project,
            SharedResources shared,
            List<String> keysWithCommands,
            Map<String, String> programs) {
        if (!keysWithCommands.isEmpty()) {
            HostPorts.taken(project)
                    .findFirst()
                    .ifPresent(port ->
                            shared.require(
                                    SHARE,
                                    "the programs under %s run on this machine, where they could reach your own stack: something listens at the project's port %s. Stop it first"
                                            .formatted(
                                                    String.join(" and ", keysWithCommands), port)));
        }
        programs.forEach((name, text) -> {
            if (NAMED_PROJECT.matcher(text).find() || entersNamedContainer(project, text)) {
                shared.require(
                        SHARE,
                        name
                                + " names a container or project of your own stack: use  docker compose exec SERVICE  without -p, which reaches the run's copy");
            }
        });
    }

    private static boolean entersNamedContainer(ProjectModel project, String program) {
        return project.services().entrySet().stream()
                .map(service ->
                        containerPattern(
                                service.getKey(),
                                service.getValue().path("container_name").asText()))
                .anyMatch(name ->
                        Pattern.compile("docker\\W+(container\\W+)?exec\\b.*\\b" + name + "\\b")
                                .matcher(program)
                                .find());
    }

    /// Without a `container_name`, Compose calls a container `PROJECT-SERVICE-1`, or the same with underscores.
    private static String containerPattern(String service, String containerName) {
        return containerName.isEmpty()
                ? "[a-z0-9_]+[-_]" + Pattern.quote(service) + "[-_]\\d+"
                : Pattern.quote(containerName);
    }
}
