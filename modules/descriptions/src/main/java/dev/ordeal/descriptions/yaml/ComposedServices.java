package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ComposeFile;
import dev.ordeal.descriptions.compose.ComposeService;
import dev.ordeal.descriptions.compose.ServiceImage;
import dev.ordeal.descriptions.image.Images;
import dev.ordeal.nemesis.cluster.upgrades.RevisionCache;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The services of a compose file, as virtual time runs them from their images.
public final class ComposedServices {
    final ComposeSection section;
    final ComposeFile file;
    private final Map<ComposeService, ServiceImage> images = new LinkedHashMap<>();

    /// That of `tests.service`.
    final Optional<ServiceImage> testImage;

    ComposedServices(ComposeSection section, Section description) {
        if (!section.files().stream().allMatch(DescriptionFiles::exists)) {
            section.keys().throwIfAny();
        }
        Optional<Section> tests = description.section("tests");
        Optional<String> testService = tests.flatMap(keys -> keys.optionalText("service"));
        this.section = section;
        file =
                read(
                        section.files(),
                        section.without(),
                        project -> testService.ifPresent(project::useForTests));
        section.writable()
                .forEach((name, directories) ->
                        file.named(name)
                                .ifPresent(service -> directories.forEach(service::addVolume)));
        Images store = new Images(Images.userCache(), section.images(), file.serviceNames());
        file.services()
                .forEach(service -> images.put(service, new ServiceImage(file, service, store)));
        testImage =
                testService
                        .flatMap(file::useForTests)
                        .map(service -> new ServiceImage(file, service, store));
        if (testService.isPresent() && testImage.isEmpty()) {
            tests.orElseThrow()
                    .problem(
                            "service",
                            "tests.service: there is no service \"%s\"; choose from %s"
                                    .formatted(
                                            testService.get(),
                                            String.join(", ", file.serviceNames())));
        }
        check(section.keys());
    }

    /// The name of the project's database, if it has one that `database: {service: NAME}` describes.
    public static Optional<String> databaseOf(ComposeFile file) {
        return DatabaseSection.onlyServerIn(file);
    }

    /// Reads the files of a project with the user's variables.
    ///
    /// @throws InvalidSystemException with all its problems
    public static ComposeFile read(List<Path> paths, List<String> without) {
        return read(paths, without, project -> {});
    }

    private static ComposeFile read(
            List<Path> paths, List<String> without, Consumer<ComposeFile> readMore) {
        Map<Path, YamlFile> parsed = new LinkedHashMap<>();
        ComposeFile file =
                new ComposeFile(
                        paths,
                        path -> parsed.computeIfAbsent(path, YamlFile::new),
                        RevisionCache.variablesFor(paths.getFirst(), System.getenv()),
                        without);
        readMore.accept(file);
        List<String> problems =
                parsed.values().stream().flatMap(yaml -> yaml.problems().stream()).toList();
        if (!problems.isEmpty()) {
            throw new InvalidSystemException(problems);
        }
        return file;
    }

    private void check(Section keys) {
        List<String> names = names();
        String missing =
                "compose.%s: there is no service \"%s\"; choose from " + String.join(", ", names);
        section.nodes().stream()
                .filter(name -> keys.has("nodes") && !names.contains(name))
                .forEach(name -> keys.problem("nodes", missing.formatted("nodes", name)));
        section.without().stream()
                .filter(name -> !file.mentions(name))
                .forEach(name -> keys.problem("without", missing.formatted("without", name)));
        section.writable().keySet().stream()
                .filter(name -> !file.mentions(name))
                .forEach(name -> keys.problem("writable", missing.formatted("writable", name)));
        section.dataFiles().keySet().stream()
                .filter(name -> !file.mentions(name))
                .forEach(name -> keys.problem("data_files", missing.formatted("data_files", name)));
        section.images().stream()
                .filter(tar -> !Files.isRegularFile(tar))
                .forEach(tar ->
                        keys.problem(
                                "images",
                                "compose.images: there is no file "
                                        + tar
                                        + ": write it with docker save"));
        int nodes = withNodes().mapToInt(service -> service.count).sum();
        if (nodes > Services.MOST_NODES) {
            keys.problem(
                    "file",
                    "the services have %s nodes in total, but the limit is %s: leave some out with compose.without"
                            .formatted(nodes, Services.MOST_NODES));
        }
    }

    List<String> names() {
        return withNodes().map(service -> service.name).toList();
    }

    private Stream<ComposeService> withNodes() {
        return file.services().stream().filter(service -> !file.isJob(service));
    }

    /// @param ports and `ready`: those of the description, for the services that clients call
    List<ServiceDescription> describe(List<Port> ports, Readiness ready) {
        return withNodes().map(service -> describe(service, ports, ready)).toList();
    }

    private ServiceDescription describe(ComposeService service, List<Port> ports, Readiness ready) {
        ServiceImage image = image(service);
        boolean isCalled = section.nodes().contains(service.name);
        List<Port> own =
                service.ports.stream().map(number -> new Port(number.toString(), number)).toList();
        return new ServiceDescription(
                service.name,
                service.count,
                isCalled ? section.portsOf(service.name, ports) : own,
                node -> image.launch(node.id().name()),
                isCalled ? ready : new Readiness.Started(),
                file.awaitedBy(service).stream().map(other -> other.name).toList());
    }

    List<String> called() {
        return section.nodes();
    }

    ServiceImage image(ComposeService service) {
        return Objects.requireNonNull(images.get(service));
    }
}
