package dev.ordeal.descriptions.compose;

import dev.ordeal.descriptions.compose.ComposeService.Condition;
import dev.ordeal.descriptions.image.Accounts;
import dev.ordeal.descriptions.image.ImageConfig;
import dev.ordeal.descriptions.image.ImageSource;
import dev.ordeal.descriptions.image.Images;
import dev.ordeal.descriptions.image.UnpackedImage;
import dev.ordeal.descriptions.image.UnpackedImage.MountPoint;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Lifecycle;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A service together with its image: what Docker would start, and where.
public final class ServiceImage {
    private static final String USUAL_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Each machine has these on its disk.
    private static final List<String> TEMPORARY = List.of("/tmp", "/var/tmp");

    /// No unpacked image has files there.
    private static final String EMPTY_DIRECTORY = "/proc";

    private final ComposeService service;
    private final ImageSource source;
    private final Set<Condition> conditions;
    private final SortedMap<NodeId, Lifecycle.Await> dependencies;
    private final boolean mustBeHealthy;
    private final boolean mayFail;
    private final Images images;
    private final Map<VolumesFrom, ServiceImage> lenders = new LinkedHashMap<>();
    private final boolean isLender;
    private volatile @Nullable UnpackedImage unpacked;

    public ServiceImage(ComposeFile file, ComposeService service, Images images) {
        this.service = service;
        this.source = file.imageOf(service);
        this.conditions = file.conditionsOn(service);
        this.dependencies = file.dependenciesOf(service);
        this.images = images;
        mustBeHealthy = file.isRequired(service, Condition.SERVICE_HEALTHY);
        mayFail =
                file.isJob(service)
                        && !file.isRequired(service, Condition.SERVICE_COMPLETED_SUCCESSFULLY);
        file.lendersOf(service)
                .forEach((from, lender) ->
                        lenders.put(from, new ServiceImage(file, lender, images)));
        isLender =
                file.services().stream()
                        .anyMatch(other -> file.lendersOf(other).containsValue(service));
    }

    /// Gets and unpacks the image. The other methods need that, in this process or an earlier one.
    public void prepare(Consumer<String> notes) {
        lenders.values().forEach(lender -> lender.prepare(notes));
        try {
            images.prepare(source, mountPoints(), notes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private List<MountPoint> mountPoints() {
        return Stream.concat(
                        declaredMounts()
                                .map(mount -> new MountPoint(mount.target(), mount.isFile())),
                        Stream.of(new MountPoint(service.workingDirectory, false)))
                .toList();
    }

    /// Those of the compose file. A later one replaces an earlier one at its target.
    private Stream<ServiceMount> declaredMounts() {
        return Stream.concat(
                lenders.entrySet().stream()
                        .flatMap(lender ->
                                lender.getKey().borrow(lender.getValue().mounts()).stream()),
                service.mounts.stream());
    }

    /// The same after those of the image.
    private List<ServiceMount> mounts() {
        return Stream.concat(
                        config().volumes().stream()
                                .map(path -> new ServiceMount(Kind.DATA, null, "", path)),
                        declaredMounts())
                .map(mount -> isLender ? VolumesFrom.lend(service.name, mount) : mount)
                .toList();
    }

    private UnpackedImage image() {
        try {
            UnpackedImage image =
                    unpacked == null ? images.prepared(source, mountPoints()) : unpacked;
            unpacked = image;
            return image;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private ImageConfig config() {
        return image().index().config();
    }

    private Accounts.User user() {
        return user(service.user);
    }

    private Accounts.User user(String name) {
        try {
            return image().index().accounts().user(name.isEmpty() ? config().start().user() : name);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private ClusterException failure(IOException e) {
        return new ClusterException(
                "the image of %s: %s"
                        .formatted(
                                service.name,
                                e instanceof FileSystemException ? e : e.getMessage()),
                e);
    }

    public EntryPoint entryPoint() {
        return service.process.entryPoint(config().start().stopSignal());
    }

    /// A service with an entry point of its own does not get the image's command.
    public Launch launch(String machine) {
        ImageConfig.Start start = config().start();
        List<String> command =
                new ArrayList<>(Objects.requireNonNullElse(service.entrypoint, start.entrypoint()));
        if (command.equals(List.of(""))) {
            command.clear();
        }
        command.addAll(
                Objects.requireNonNullElse(
                        service.command, service.entrypoint == null ? start.command() : List.of()));
        if (command.isEmpty()) {
            throw failure(new IOException("it has no command: give the service one"));
        }
        return launch(machine, command);
    }

    /// Another command, with the variables of the service.
    public Launch launch(String machine, List<String> command) {
        SortedMap<String, String> environment =
                new TreeMap<>(
                        Map.of(
                                "PATH",
                                USUAL_PATH,
                                "HOME",
                                user().home(),
                                "HOSTNAME",
                                service.hostname.isEmpty() ? machine : service.hostname));
        if (service.process.tty) {
            environment.put("TERM", "xterm");
        }
        config().start().environment().stream()
                .map(variable -> variable.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> environment.put(parts[0], parts[1]));
        environment.putAll(service.environment);
        return new Launch(
                command, environment, new TreeMap<>(), List.of(), new TreeSet<>(), new TreeSet<>());
    }

    public Container container() {
        UnpackedImage image = image();
        String directory =
                image.resolve(
                        service.workingDirectory.isEmpty()
                                ? config().start().workingDirectory()
                                : service.workingDirectory);
        SortedMap<String, Volume> volumes = new TreeMap<>();
        Consumer<Volume> add = volume -> volumes.put(volume.target(), volume);
        add.accept(ofImage(Kind.PROGRAM, image.resolve("/run")));

        Map<String, Container.Owner> owners = new TreeMap<>(image.index().owners());
        for (ServiceMount mount : mounts()) {
            String target = image.resolve(mount.target());
            Path users = mount.source();
            Path inImage = Path.of(image.root() + (mount.startsEmpty() ? EMPTY_DIRECTORY : target));
            add.accept(
                    new Volume(
                            mount.kind(),
                            users == null ? inImage : users,
                            target,
                            mount.sharedAs()));
            if (users != null) {
                owners.keySet().removeIf(path -> path.startsWith(target + "/"));
                owners.put(target, user().ids());
            }
        }
        if (!directory.equals("/")
                && Stream.concat(TEMPORARY.stream(), volumes.keySet().stream())
                        .noneMatch(Path.of(directory)::startsWith)) {
            add.accept(ofImage(Kind.PROGRAM, directory));
        }
        return new Container(
                image.index().id(),
                image.root(),
                directory,
                user().ids(),
                user().groups(),
                owners,
                List.copyOf(volumes.values()),
                service.isReadOnly);
    }

    private Volume ofImage(Kind kind, String target) {
        return new Volume(kind, Path.of(image().root() + target), target);
    }

    public Lifecycle lifecycle() {
        return new Lifecycle(
                dependencies,
                !service.ports.isEmpty() || isServerByImage() ? service.ports : null,
                healthCheck(),
                service.lifecycle.postStart().stream().map(this::hook).toList(),
                service.lifecycle.restart(),
                mayFail);
    }

    private Lifecycle.Hook hook(ServiceLifecycle.Hook hook) {
        return new Lifecycle.Hook(
                hook.command(),
                hook.environment(),
                hook.workingDirectory(),
                user(hook.user().isEmpty() ? service.user : hook.user()).ids());
    }

    /// The check of an image may be meant for another of its commands, so it counts only if the compose file relies on it.
    private @Nullable HealthCheck healthCheck() {
        boolean isAwaited = conditions.contains(Condition.SERVICE_HEALTHY);
        List<String> test = service.lifecycle.healthTest();
        if (test.isEmpty() && (isAwaited || service.keys.get("healthcheck").exists())) {
            test = config().healthcheck();
        }
        if (test.size() < 2) {
            return null;
        }
        List<String> command =
                new ArrayList<>(
                        test.getFirst().equals("CMD-SHELL") ? List.of("/bin/sh", "-c") : List.of());
        command.addAll(test.subList(1, test.size()));
        return new HealthCheck(
                command,
                service.lifecycle
                        .healthTiming()
                        .orElse(config().healthTiming())
                        .orElse(HealthCheck.Timing.DEFAULT),
                mustBeHealthy);
    }

    /// Whether the image's `EXPOSE` applies. A worker often has the image of a server, with another command.
    private boolean isServerByImage() {
        List<String> command = Objects.requireNonNullElse(service.command, List.of());
        List<String> original = config().start().command();
        boolean onlyAddsOptions =
                command.isEmpty()
                        || command.getFirst().startsWith("-")
                        || (!original.isEmpty()
                                && Collections.indexOfSubList(command, original) == 0);
        boolean isAwaitedWithoutCheck = !conditions.isEmpty() && healthCheck() == null;
        return !config().ports().isEmpty()
                && (isAwaitedWithoutCheck || (service.entrypoint == null && onlyAddsOptions));
    }
}
