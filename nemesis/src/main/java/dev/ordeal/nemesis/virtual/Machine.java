package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.virtual.kernel.LinuxProgram;
import dev.ordeal.virtual.kernel.SysFs;
import dev.ordeal.virtual.kernel.abi.Architecture;
import dev.ordeal.virtual.kernel.process.ContainerOptions;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.Rlimit;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.world.Equipment;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The simulated machine of a node: what its programs find there, beside the node's folder.
final class Machine {
    /// Machines have these folders for themselves: one of them, and a name in it.
    private static final Pattern OWN =
            Pattern.compile("(?:^|(?<=[=:,;@ ]))(/tmp|/var/tmp|/dev/shm)/([^/:;,]+)");

    private static final String LOOPBACKS =
            """
            127.0.0.1 localhost
            ::1 localhost ip6-localhost ip6-loopback
            """;

    private static final String MEMORY =
            """
            MemTotal:        4194304 kB
            MemFree:         2097152 kB
            MemAvailable:    3145728 kB
            Buffers:               0 kB
            Cached:          1048576 kB
            SwapTotal:             0 kB
            SwapFree:              0 kB
            """;

    private static final String PROCESSOR =
            """
            processor\t: 0
            vendor_id\t: GenuineIntel
            model name\t: simulated
            cpu MHz\t\t: 1000.000
            physical id\t: 0
            siblings\t: 1
            core id\t\t: 0
            cpu cores\t: 1
            flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall nx lm

            """;

    private static final String ARM_PROCESSOR =
            """
            processor\t: 0
            Features\t: fp asimd
            CPU implementer\t: 0x00
            CPU architecture: 8
            CPU variant\t: 0x0
            CPU part\t: 0x000
            CPU revision\t: 0

            """;

    private final String name;
    private final Path folder;
    private final Path view;
    private final Path beside;
    private final Equipment equipment;
    private final SortedMap<Path, Path> neighbours = new TreeMap<>();

    /// Null: it has the real file system.
    private @Nullable Volumes image;

    /// Null: its programs are no entry points.
    private @Nullable ContainerOptions container;

    /// Null: `/etc/hosts` has all machines.
    private @Nullable ContainerNetwork network;

    private Lifecycle.@Nullable Hook hook;

    /// @param folder where its programs may write
    /// @param view where they find that folder
    /// @param beside where the machine keeps what it has beside that
    Machine(String name, Path folder, Path view, Path beside, Equipment equipment) {
        this.name = name;
        this.folder = folder;
        this.view = view;
        this.beside = beside;
        this.equipment = equipment;
    }

    /// Lets its programs read a folder at a path of its own, such as that of another node.
    void shows(Path folder, Path view) {
        neighbours.put(view, folder);
    }

    /// Gives it an image in place of the real file system. All its programs start in the working directory of that.
    void runs(Volumes volumes) {
        image = volumes;
    }

    /// What it starts from now on is the entry point of a container.
    Machine startsEntryPoint(EntryPoint entryPoint) {
        Map<Rlimit, Rlimit.Limit> ulimits = new EnumMap<>(Rlimit.class);
        entryPoint
                .ulimits()
                .forEach((resource, limit) ->
                        ulimits.put(
                                Rlimit.valueOf(resource.toUpperCase(Locale.ROOT)),
                                new Rlimit.Limit(limit.soft(), limit.hard())));
        container =
                new ContainerOptions(
                        entryPoint.init(), entryPoint.stdinOpen(), entryPoint.tty(), ulimits);
        return this;
    }

    void joins(ContainerNetwork network) {
        this.network = network;
    }

    /// Lets its programs have the user and the working directory of a hook, instead of the container's.
    void runsHook(Lifecycle.Hook hook) {
        this.hook = hook;
    }

    private RootFs rootFs(Volumes volumes) {
        RootFs files = outside(volumes::rootFs);
        return hook == null
                ? files
                : files.withUser(Credentials.of(hook.user().uid(), hook.user().gid(), List.of()));
    }

    /// Does something with real files, while the simulation stands still.
    static <T> T outside(Callable<T> work) {
        try {
            return java.util.Objects.requireNonNull(VirtualHost.simulation().outside(work));
        } catch (IOException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /// Starts a program in the machine's folder.
    LinuxProgram start(
            List<String> command, Map<String, String> environment, Consumer<String> lines) {
        LinuxProgram program =
                start(command, environment, view, new LinuxProgram.Printed(lines, lines));
        program.endInput();
        return program;
    }

    /// @param directory where it starts, as the program sees it
    LinuxProgram start(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            LinuxProgram.Printed printed) {
        World world = VirtualHost.simulation().world;
        List<Path> visible =
                outside(() -> {
                    prepare(world);
                    return image == null ? visible(command, environment, directory) : List.of();
                });
        LinuxProgram.Folders folders =
                new LinuxProgram.Folders(
                        folder,
                        view,
                        beside,
                        visible,
                        neighbours,
                        image == null ? null : rootFs(image));
        Path start = image == null ? directory : Path.of(image.workingDirectory());
        if (hook != null) {
            start = start.resolve(hook.workingDirectory());
        }
        try {
            return LinuxProgram.start(
                    world,
                    name,
                    new LinuxProgram.Start(
                            command,
                            withDefaults(environment),
                            start,
                            folders,
                            equipment,
                            container),
                    printed);
        } catch (IOException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    private Map<String, String> withDefaults(Map<String, String> environment) {
        Map<String, String> variables = new LinkedHashMap<>(environment);
        equipment
                .variables()
                .forEach((name, value) ->
                        variables.merge(name, value, (own, usual) -> own.isEmpty() ? usual : own));
        return variables;
    }

    /// The folders and files that each machine has of its own. What was in them stays when a node starts again.
    private void prepare(World world) throws IOException {
        Files.createDirectories(folder);
        for (Path each : neighbours.values()) {
            Files.createDirectories(each);
        }
        for (String each : List.of("tmp", "shm")) {
            Files.createDirectories(beside.resolve(each));
        }
        SysFs.write(beside, world.net.host(name));
        // An entry point may have changed these files, so a command beside it leaves them alone.
        if (network == null || container != null || !Files.exists(beside.resolve("hosts"))) {
            writeNetworkFiles(world);
        }
        Files.writeString(beside.resolve("meminfo"), MEMORY);
        Files.writeString(
                beside.resolve("cpuinfo"),
                Architecture.CURRENT == Architecture.ARM64 ? ARM_PROCESSOR : PROCESSOR);
        Files.writeString(beside.resolve("loadavg"), "0.00 0.00 0.00 1/100 100\n");
    }

    private void writeNetworkFiles(World world) throws IOException {
        String hosts =
                network != null
                        ? network.hosts()
                        : world.net.hosts().stream()
                                .map(Machine::names)
                                .collect(Collectors.joining());
        Files.writeString(beside.resolve("hosts"), LOOPBACKS + hosts);
        Files.writeString(beside.resolve("hostname"), world.net.host(name).hostname() + "\n");
        Files.writeString(
                beside.resolve("resolv.conf"), network == null ? "" : ContainerNetwork.RESOLV_CONF);
    }

    /// The name of a machine means its address of IPv4 alone, so that only programs that ask for IPv6 use it.
    private static String names(Host host) {
        String aliases =
                host.aliases.stream().map(alias -> " " + alias).collect(Collectors.joining());
        return "%1$s %3$s%4$s\n%2$s ip6-%3$s\n"
                .formatted(
                        host.address.getHostAddress(),
                        host.address6.getHostAddress(),
                        host.name,
                        aliases);
    }

    /// What the program needs of the real folders that its machine has of its own: all that stands there beside its files.
    private List<Path> visible(
            List<String> command, Map<String, String> environment, Path directory) {
        Set<Path> visible = new TreeSet<>();
        Stream.of(command.stream(), environment.values().stream(), Stream.of(directory.toString()))
                .flatMap(each -> each)
                .forEach(word -> {
                    Matcher paths = OWN.matcher(word);
                    while (paths.find()) {
                        Path path = Path.of(paths.group(1), paths.group(2)).normalize();
                        if (!path.startsWith(view)
                                && !folder.startsWith(path)
                                && Files.exists(path)) {
                            visible.add(path);
                        }
                    }
                });
        return List.copyOf(visible);
    }
}
