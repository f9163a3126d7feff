package dev.ordeal.descriptions.compose;

import dev.ordeal.descriptions.image.ImageSource;
import dev.ordeal.nemesis.system.DescriptionFiles;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A service as its compose file describes it. Its image says the rest.
public final class ComposeService {
    private static final Set<String> HONOURED =
            Set.of(
                    "image",
                    "build",
                    "entrypoint",
                    "command",
                    "environment",
                    "env_file",
                    "working_dir",
                    "user",
                    "volumes",
                    "tmpfs",
                    "read_only",
                    "volumes_from",
                    "secrets",
                    "configs",
                    "ports",
                    "expose",
                    "depends_on",
                    "links",
                    "healthcheck",
                    "post_start",
                    "scale",
                    "deploy",
                    "profiles",
                    "container_name",
                    "hostname",
                    "extra_hosts",
                    "init",
                    "stop_signal",
                    "stop_grace_period",
                    "stdin_open",
                    "tty",
                    "ulimits",
                    "networks",
                    "network_mode",
                    "restart");

    /// They change nothing that a node could notice in virtual time.
    private static final Set<String> IMMATERIAL =
            Set.of(
                    "labels",
                    "annotations",
                    "logging",
                    "develop",
                    "attach",
                    "pull_policy",
                    "platform",
                    "shm_size");

    public enum Condition {
        SERVICE_STARTED,
        SERVICE_HEALTHY,
        SERVICE_COMPLETED_SUCCESSFULLY
    }

    public final String name;
    public final int count;

    /// Those of TCP, in the container.
    public final List<Integer> ports;

    /// Its other host names.
    public final SortedSet<String> aliases = new TreeSet<>();

    public final ImageSource image;

    /// Null: that of the image.
    final @Nullable List<String> entrypoint;

    final @Nullable List<String> command;
    final Map<String, String> environment = new TreeMap<>();

    /// Empty: that of the image.
    final String workingDirectory;

    final String user;
    final ServiceProcess process;

    /// Empty: the name of its node.
    final String hostname;

    final String networkMode;
    final ServiceLifecycle lifecycle;

    final List<ServiceMount> mounts;
    final boolean isReadOnly;
    final List<VolumesFrom> volumesFrom;
    final Map<String, Condition> dependencies = new LinkedHashMap<>();

    /// Those of its dependencies that have `required: false`.
    final Set<String> optionalDependencies = new TreeSet<>();

    /// What it asks for, and does not get.
    final Set<String> ignored = new LinkedHashSet<>();

    final Value keys;

    ComposeService(String name, Value file) {
        this.name = name;
        keys = file.get("services").get(name);
        count = count();
        hostname = keys.get("hostname").text();
        networkMode = keys.get("network_mode").text();
        process = new ServiceProcess(keys);
        ports = ports();
        image = new ImageSource(keys.get("image").text(), name, build());
        entrypoint = keys.get("entrypoint").words();
        command = keys.get("command").words();
        workingDirectory = keys.get("working_dir").text();
        volumesFrom = VolumesFrom.read(keys.get("volumes_from"));
        isReadOnly = keys.get("read_only").isTrue();
        user = keys.get("user").text();
        lifecycle = ServiceLifecycle.read(keys);
        mounts = ServiceMount.read(keys, file, ignored::add);
        readEnvironment();
        readDependencies();
        readAliases();
        noteIgnoredKeys();
    }

    /// Puts a directory on its disk with all that it has, be that from the image or from the user.
    public void addVolume(String directory) {
        ServiceMount.putOnDisk(directory, mounts);
    }

    public Map<String, String> environment() {
        return Collections.unmodifiableMap(environment);
    }

    /// The port in the container that has this number on the engine's host.
    public Optional<Integer> portPublishedAt(int hostPort) {
        InetAddress host = InetAddress.getLoopbackAddress();
        return PublishedPorts.read(keys.get("ports"), host).entrySet().stream()
                .filter(port -> port.getKey().getPort() == hostPort)
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private int count() {
        Value count =
                keys.get("scale").exists() ? keys.get("scale") : keys.get("deploy").get("replicas");
        if (count.textOr("1").matches("\\d{1,3}")) {
            return Integer.parseInt(count.textOr("1"));
        }
        count.problem("this must be a number of containers");
        return 1;
    }

    /// Of a range, the first one.
    private List<Integer> ports() {
        return Stream.concat(keys.get("ports").list().stream(), keys.get("expose").list().stream())
                .filter(port -> port.option("protocol").textOr("tcp").equals("tcp"))
                .map(port -> port.orUnder("target").text().replaceAll(".*:|-\\d+|/tcp", ""))
                .filter(port -> port.matches("[1-9]\\d{0,4}"))
                .map(Integer::valueOf)
                .filter(port -> port <= 65_535)
                .distinct()
                .toList();
    }

    private ImageSource.@Nullable Build build() {
        Value build = keys.get("build");
        if (!build.exists()) {
            if (keys.get("image").text().isEmpty() && !keys.get("extends").exists()) {
                keys.get("image").problem("a service needs image or build");
            }
            return null;
        }
        List<String> options = new ArrayList<>();
        build.option("args")
                .variables()
                .forEach((argument, value) -> options.add("--build-arg=" + argument + "=" + value));
        for (String key : List.of("target", "network")) {
            build.option(key).texts().forEach(value -> options.add("--" + key + "=" + value));
        }
        if (build.isMap()) {
            ignoreOthers(
                    build,
                    "build.",
                    Set.of(
                            "context",
                            "dockerfile",
                            "dockerfile_inline",
                            "args",
                            "target",
                            "network"));
        }
        Path context = build.orUnder("context").path();
        Value inline = build.option("dockerfile_inline");
        return new ImageSource.Build(
                context,
                inline.exists()
                        ? InlineFile.of(inline.text(), 0444, inline)
                        : context.resolve(build.option("dockerfile").textOr("Dockerfile"))
                                .normalize(),
                options);
    }

    private void readEnvironment() {
        for (Value entry : keys.get("env_file").list()) {
            Path file = entry.orUnder("path").path();
            if (DescriptionFiles.exists(file)
                    || DescriptionFiles.isPipeOrDevice(file)
                    || isRequired(entry)) {
                environment.putAll(entry.variablesIn(file, environment));
            }
        }
        environment.putAll(keys.get("environment").variables());
    }

    private static boolean isRequired(Value entry) {
        return !entry.option("required").exists() || entry.option("required").isTrue();
    }

    private void readDependencies() {
        volumesFrom.forEach(from -> dependencies.put(from.service(), Condition.SERVICE_STARTED));
        keys.get("links")
                .texts()
                .forEach(link ->
                        dependencies.put(link.replaceFirst(":.*", ""), Condition.SERVICE_STARTED));
        Value all = keys.get("depends_on");
        for (String other : all.names()) {
            if (!isRequired(all.option(other))) {
                optionalDependencies.add(other);
            }
            Value condition = all.option(other).option("condition");
            try {
                dependencies.put(
                        other,
                        Condition.valueOf(
                                condition.textOr("service_started").toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                condition.problem(
                        "this must be service_started, service_healthy or service_completed_successfully");
            }
        }
    }

    private void readAliases() {
        aliases.addAll(keys.get("container_name").texts());
        aliases.addAll(keys.get("hostname").texts());
        for (String name : keys.get("networks").names()) {
            Value network = keys.get("networks").option(name);
            aliases.addAll(network.get("aliases").texts());
            ignoreOthers(network, "", Set.of("aliases", "ipv4_address", "ipv6_address"));
        }
    }

    private void noteIgnoredKeys() {
        ignoreOthers(keys, "", HONOURED);
        ignoreOthers(keys.get("deploy"), "deploy.", Set.of("replicas", "mode", "restart_policy"));
    }

    private void ignoreOthers(Value map, String prefix, Set<String> honoured) {
        map.map().keySet().stream()
                .filter(key ->
                        !honoured.contains(key)
                                && !IMMATERIAL.contains(key)
                                && !key.startsWith("x-"))
                .forEach(key -> ignored.add(prefix + key));
    }
}
