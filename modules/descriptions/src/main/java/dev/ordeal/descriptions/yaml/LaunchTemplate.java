package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// The `start`, `environment` and `files` of a service, how it is stopped, and which of its files may be damaged.
///
/// @param argumentsAt the place in `start` for the arguments of `bootstrap` and `join`
record LaunchTemplate(
        List<Template> start,
        int argumentsAt,
        Map<String, Template> environment,
        Map<String, Template> files,
        GracefulStop stop,
        List<String> dataFiles)
        implements Function<Placement, Launch> {
    @Override
    public Launch apply(Placement node) {
        return withArguments(node, List.of());
    }

    Launch withArguments(Placement node, List<String> arguments) {
        List<String> command =
                new ArrayList<>(Template.command(start.subList(0, argumentsAt), node, node));
        command.addAll(arguments);
        command.addAll(Template.command(start.subList(argumentsAt, start.size()), node, node));
        Launch launch = Launch.of(command);
        for (var variable : environment.entrySet()) {
            launch = launch.env(variable.getKey(), variable.getValue().fill(node));
        }
        for (var file : files.entrySet()) {
            launch = launch.file(file.getKey(), file.getValue().fill(node));
        }
        return launch;
    }

    /// Whether nodes are told their ports, and not their host.
    boolean tellsOnlyPorts() {
        List<Template> told = new ArrayList<>(start);
        told.addAll(environment.values());
        told.addAll(files.values());
        return told.stream().anyMatch(Template::tellsPort)
                && told.stream().noneMatch(Template::tellsHost);
    }

    /// Whether nodes are told who the others are, however many.
    boolean tellsPeers() {
        return Stream.of(start, environment.values(), files.values())
                .flatMap(Collection::stream)
                .map(Template::text)
                .anyMatch(text ->
                        Template.LISTS.stream().anyMatch(list -> text.contains("{" + list + ":")));
    }
}
