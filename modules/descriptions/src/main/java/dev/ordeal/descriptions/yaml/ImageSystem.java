package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.compose.ComposeService;
import dev.ordeal.descriptions.compose.ServiceImage;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Services;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A described system whose services are those of a compose file, in virtual time.
class ImageSystem extends YamlSystem implements FromImages {
    private final ComposedServices composed;
    private final @Nullable Tests tests;
    private final UserCommands commands;

    ImageSystem(Description description, ComposedServices composed) {
        super(description);
        this.composed = composed;
        tests = description.load.tests;
        commands = description.commands;
    }

    private ComposeService serviceOf(NodeId node) {
        return composed.file.named(services(usualNodes()).of(node).name()).orElseThrow();
    }

    @Override
    public void prepareImages(Consumer<String> notes) {
        composed.file.services().forEach(service -> composed.image(service).prepare(notes));
        composed.testImage.ifPresent(image -> image.prepare(notes));
    }

    @Override
    public Container container(NodeId node) {
        return composed.image(serviceOf(node)).container();
    }

    @Override
    public GracefulStop gracefulStop(NodeId node) {
        return entryPoint(node).stop();
    }

    @Override
    public List<String> dataFiles(NodeId node) {
        return composed.section.dataFilesOf(serviceOf(node).name);
    }

    @Override
    public EntryPoint entryPoint(NodeId machine) {
        return composed.image(composed.file.serviceOn(machine)).entryPoint();
    }

    @Override
    public SortedMap<NodeId, NetworkSettings> networkSettings() {
        return composed.file.networkSettings();
    }

    @Override
    public SortedSet<String> aliases(NodeId node) {
        return serviceOf(node).aliases;
    }

    @Override
    public List<Job> jobsBefore(NodeId node) {
        return composed.file.awaitedBy(serviceOf(node)).stream()
                .filter(composed.file::isJob)
                .map(this::job)
                .toList();
    }

    private Job job(ComposeService service) {
        NodeId machine = composed.file.machinesOf(service).getFirst();
        ServiceImage image = composed.image(service);
        return new Job(machine, image.launch(machine.name()), image.container());
    }

    /// For the services that clients call, the description names the port, and its own condition `ready` replaces the health check.
    @Override
    public Optional<Lifecycle> lifecycle(NodeId machine) {
        ComposeService service = composed.file.serviceOn(machine);
        Lifecycle lifecycle = composed.image(service).lifecycle();
        if (!composed.called().contains(service.name)) {
            return Optional.of(lifecycle);
        }
        if (service(machine).ready() instanceof Readiness.Accepts(String name)) {
            List<Integer> numbers =
                    service(machine).ports().stream()
                            .filter(port -> port.name().equals(name))
                            .map(Port::number)
                            .toList();
            return Optional.of(lifecycle.readyWhen(numbers, lifecycle.healthCheck()));
        }
        return Optional.of(lifecycle.readyWhen(null, null));
    }

    @Override
    public Optional<Job> clientMachine() {
        return composed.testImage.map(image ->
                new Job(
                        new NodeId(Services.CLIENTS),
                        image.launch(Services.CLIENTS, List.of("tests")),
                        image.container()));
    }

    @Override
    public Optional<List<String>> testTemplates() {
        return Optional.ofNullable(tests).map(present -> present.templates);
    }

    /// Projects for Antithesis often send assertions to a file of their own, which it overrides too.
    @Override
    public Launch launch(Placement node) {
        Launch launch = super.launch(node);
        if (testTemplates().isPresent()) {
            for (var variable : Assertions.variables(node.directory()).entrySet()) {
                launch = launch.env(variable.getKey(), variable.getValue());
            }
        }
        return launch;
    }

    /// Antithesis injects no fault before `setup_complete`.
    @Override
    public Map<String, Boolean> tolerates() {
        Map<String, Boolean> tolerates = new LinkedHashMap<>(super.tolerates());
        testTemplates().ifPresent(names -> tolerates.putIfAbsent(FIRST_START, false));
        return tolerates;
    }

    @Override
    public Client open(Placement node, long process) throws Exception {
        return hasOnlyTests(node.id())
                ? new TestClient(Objects.requireNonNull(tests), commands, node)
                : super.open(node, process);
    }

    @Override
    public boolean serves(NodeId node, String operation) {
        return !hasOnlyTests(node) && super.serves(node, operation);
    }

    private boolean hasOnlyTests(NodeId node) {
        return testTemplates().isPresent() && !composed.called().contains(service(node).name());
    }

    @Override
    public List<Path> definitions() {
        return composed.file.files();
    }

    @Override
    public List<Path> archives() {
        return composed.section.images();
    }

    @Override
    public Map<String, String> variables() {
        return composed.file.variables();
    }

    @Override
    public Optional<String> describeIgnoredSettings() {
        return composed.file.notHonoured();
    }
}
