package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.systems.compose.ComposeService;
import dev.ordeal.systems.compose.ServiceImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;

/// A described system whose services are those of a compose file, in virtual time.
class ImageSystem extends YamlSystem implements FromImages {
    private final ComposedServices composed;

    ImageSystem(Description description, ComposedServices composed) {
        super(description);
        this.composed = composed;
    }

    private ComposeService serviceOf(NodeId node) {
        return composed.file.named(services(usualNodes()).of(node).name()).orElseThrow();
    }

    @Override
    public void prepareImages(Consumer<String> notes) {
        composed.file.services().forEach(service -> composed.image(service).prepare(notes));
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
    public List<Path> definitions() {
        return composed.file.files();
    }

    @Override
    public Map<String, String> variables() {
        return composed.file.variables();
    }

    @Override
    public Optional<String> reservation() {
        return composed.file.notHonoured();
    }
}
