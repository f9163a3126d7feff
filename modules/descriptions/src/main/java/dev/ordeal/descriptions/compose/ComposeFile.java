package dev.ordeal.descriptions.compose;

import dev.ordeal.descriptions.compose.ComposeService.Condition;
import dev.ordeal.descriptions.image.ImageSource;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/// The services that `docker compose up` would start, and how they depend on each other.
public final class ComposeFile {
    /// A parsed file, which collects its problems.
    public interface Yaml {
        /// At least one.
        List<Node> documents();

        /// Takes a problem of a key, which is named with the keys around it.
        void add(Node where, String key, String problem);
    }

    private final Map<String, ComposeService> services = new LinkedHashMap<>();
    private final ProjectLoader loader;
    private final Value file;

    /// Those that are started, and the one of the test commands.
    private final Map<String, ComposeService> used = new LinkedHashMap<>();

    private final Map<NodeId, ComposeService> machines = new LinkedHashMap<>();

    /// For a service whose `network_mode` names another service, that one.
    private final Map<ComposeService, ComposeService> joined = new HashMap<>();

    private final Set<String> written;
    private final SortedMap<NodeId, NetworkSettings> networkSettings;

    /// @param files each overrides those before it
    /// @param users the user's variables, which go before those of `.env`
    /// @param without the services to leave out
    public ComposeFile(
            List<Path> files,
            Function<Path, Yaml> parser,
            Map<String, String> users,
            List<String> without) {
        loader = new ProjectLoader(parser);
        file = loader.load(files, users);
        written = file.get("services").map().keySet();
        if (written.isEmpty()) {
            file.get("services").problem("a compose file needs services");
        }
        List<String> profiles =
                List.of(
                        Objects.requireNonNullElse(file.variable("COMPOSE_PROFILES"), "")
                                .split("\\s*,\\s*"));
        for (String name : written) {
            List<String> its = file.get("services").get(name).get("profiles").texts();
            if (!without.contains(name)
                    && (its.isEmpty()
                            || profiles.contains("*")
                            || !Collections.disjoint(its, profiles))) {
                services.put(name, new ComposeService(name, file));
            }
        }
        services.values().removeIf(service -> service.count == 0);
        used.putAll(services);
        services.values().forEach(this::joinNetwork);
        services.values().forEach(this::link);
        nameMachines();
        networkSettings =
                ComposeNetworks.read(
                        file.get("networks"), loader.projectName, machines, this::networkOwnerOf);
        services.values().forEach(this::noteSharing);
    }

    private void joinNetwork(ComposeService service) {
        String mode = service.networkMode;
        if (mode.matches("|host|bridge|default")) {
            return;
        }
        Optional<ComposeService> owner =
                services.values().stream()
                        .filter(other ->
                                mode.equals("service:" + other.name)
                                        || mode.equals(
                                                "container:"
                                                        + other.keys.get("container_name").text()))
                        .findFirst();
        if (owner.isPresent()) {
            joined.put(service, owner.get());
            service.dependencies.putIfAbsent(owner.get().name, Condition.SERVICE_STARTED);
        } else if (mode.startsWith("service:")
                && !written.contains(mode.substring("service:".length()))) {
            service.keys.get("network_mode").problem("there is no such service");
        } else {
            service.ignored.add("network_mode " + mode);
        }
    }

    /// The service whose network namespace it has: mostly itself.
    private ComposeService networkOwnerOf(ComposeService service) {
        // A cycle is a problem of the dependencies.
        return Stream.iterate(service, Objects::nonNull, joined::get)
                .limit(services.size())
                .toList()
                .getLast();
    }

    private void link(ComposeService service) {
        if (lendersOf(service).size() < service.keys.get("volumes_from").texts().size()) {
            service.ignored.add("volumes_from, unless it names a service with one container");
        }
        Value place = service.keys.get("depends_on");
        service.dependencies.keySet().stream()
                .filter(other -> !written.contains(other))
                .forEach(other -> place.problem("there is no service \"" + other + "\""));
        if (awaitedBy(service).contains(service)) {
            place.problem(service.name + " would wait for itself");
        }
        for (String link : service.keys.get("links").texts()) {
            named(link.replaceFirst(":.*", ""))
                    .ifPresent(other -> other.aliases.add(link.replaceFirst(".*:", "")));
        }
    }

    private void nameMachines() {

        for (ComposeService service : services.values()) {
            if (!service.name.matches("[\\w.-]{1,200}")) {
                service.keys.problem(
                        "a name may contain up to 200 letters, digits, dots, dashes and underscores: rename the service");
                continue;
            }
            for (NodeId node : machinesOf(service)) {
                if (Services.isReserved(node.name()) || machines.put(node, service) != null) {
                    service.keys.problem(
                            "another machine is called " + node + ": rename the service");
                }
            }
        }
    }

    /// All nodes are in one network.
    private void noteSharing(ComposeService service) {
        if (service.networkMode.isEmpty()
                && services.values().stream()
                        .filter(other -> other.networkMode.isEmpty())
                        .anyMatch(other ->
                                Collections.disjoint(
                                        ComposeNetworks.namesOf(service),
                                        ComposeNetworks.namesOf(other)))) {
            service.ignored.add("separate networks");
        }
    }

    /// Those of nodes and jobs.
    public SortedMap<NodeId, NetworkSettings> networkSettings() {
        return Collections.unmodifiableSortedMap(networkSettings);
    }

    /// All that were read, also through `include` and `extends`.
    public List<Path> files() {
        return List.copyOf(loader.filesRead);
    }

    /// In the order of the file.
    public List<ComposeService> services() {
        return List.copyOf(services.values());
    }

    public Optional<ComposeService> named(String name) {
        return Optional.ofNullable(services.get(name));
    }

    /// Chooses the service of the test commands. As for `docker compose run`, it may be one that is not started.
    public Optional<ComposeService> useForTests(String name) {
        if (!written.contains(name)) {
            return Optional.empty();
        }
        ComposeService service =
                used.computeIfAbsent(name, first -> new ComposeService(name, file));
        Stream.of("network_mode", "extra_hosts")
                .filter(key -> service.keys.get(key).exists())
                .forEach(key -> service.ignored.add(key + " for test commands"));
        return Optional.of(service);
    }

    /// That of a node, or of the machine of a job.
    public ComposeService serviceOn(NodeId machine) {
        return Objects.requireNonNull(machines.get(machine));
    }

    /// Whether the file has such a service, even if it is not started.
    public boolean mentions(String name) {
        return written.contains(name);
    }

    /// The names of all services, also of those that do not run.
    public Set<String> serviceNames() {
        return Collections.unmodifiableSet(written);
    }

    /// Whether it runs once, before others, as a migration does. It is no node then.
    public boolean isJob(ComposeService service) {
        return conditionsOn(service).contains(Condition.SERVICE_COMPLETED_SUCCESSFULLY);
    }

    /// What other services wait for.
    public Set<Condition> conditionsOn(ComposeService service) {
        return services.values().stream()
                .flatMap(other -> Stream.ofNullable(other.dependencies.get(service.name)))
                .collect(Collectors.toSet());
    }

    /// Whether another service does not start unless this condition comes to hold.
    boolean isRequired(ComposeService service, Condition condition) {
        return services.values().stream()
                .anyMatch(other ->
                        other.dependencies.get(service.name) == condition
                                && !other.optionalDependencies.contains(service.name));
    }

    /// Its nodes, or the one machine of a job.
    public List<NodeId> machinesOf(ComposeService service) {
        return Service.of(service.name, isJob(service) ? 1 : service.count, List.of()).nodes();
    }

    /// The machines that a service waits for directly.
    SortedMap<NodeId, Lifecycle.Await> dependenciesOf(ComposeService service) {
        SortedMap<NodeId, Lifecycle.Await> awaited = new TreeMap<>();
        service.dependencies.forEach((name, condition) -> {
            Lifecycle.Await await =
                    switch (condition) {
                        case SERVICE_STARTED -> Lifecycle.Await.STARTED;
                        // The ports of the other service may be this one's.
                        case SERVICE_HEALTHY ->
                                networkOwnerOf(service).name.equals(name)
                                        ? Lifecycle.Await.HEALTHY
                                        : Lifecycle.Await.READY;
                        case SERVICE_COMPLETED_SUCCESSFULLY -> Lifecycle.Await.READY;
                    };
            named(name)
                    .map(this::machinesOf)
                    .orElse(List.of())
                    .forEach(machine -> awaited.put(machine, await));
        });
        return awaited;
    }

    /// All that must come before a service, each after those that it needs itself.
    public List<ComposeService> awaitedBy(ComposeService service) {
        List<ComposeService> awaited = new ArrayList<>();
        addAwaited(service, new HashSet<>(), awaited);
        return awaited;
    }

    private void addAwaited(
            ComposeService service, Set<String> seen, List<ComposeService> awaited) {
        for (String name : service.dependencies.keySet()) {
            ComposeService other = services.get(name);
            if (other != null && seen.add(name)) {
                addAwaited(other, seen, awaited);
                awaited.add(other);
            }
        }
    }

    /// The services whose volumes another one has, too.
    Map<VolumesFrom, ComposeService> lendersOf(ComposeService service) {
        Map<VolumesFrom, ComposeService> lenders = new LinkedHashMap<>();
        for (VolumesFrom from : service.volumesFrom) {
            named(from.service())
                    .filter(other -> other.count == 1)
                    .ifPresent(other -> lenders.put(from, other));
        }
        return lenders;
    }

    /// A service may name the image that another one builds.
    ImageSource imageOf(ComposeService service) {
        if (service.image.build() != null) {
            return service.image;
        }
        return services.values().stream()
                .map(other -> other.image)
                .filter(image -> image.build() != null && image.name().equals(service.image.name()))
                .findFirst()
                .orElse(service.image);
    }

    /// Those that it reads, and those that it gives to services. Of the latter, all values of one name are joined.
    public Map<String, String> variables() {
        Map<String, String> variables = new TreeMap<>(loader.usedVariables);
        used.values()
                .forEach(service ->
                        service.environment.forEach(
                                (name, value) -> variables.merge(name, value, String::concat)));
        return variables;
    }

    /// The variables that it reads, and each service's name, variables, command and secrets.
    public List<Map.Entry<String, String>> configuration() {
        List<Map.Entry<String, String>> values = new ArrayList<>(loader.usedVariables.entrySet());
        for (ComposeService service : services.values()) {
            values.add(Map.entry("service", service.name));
            values.addAll(service.environment.entrySet());
            if (service.command != null) {
                values.add(Map.entry("command", String.join(" ", service.command)));
            }
            service.mounts.forEach(mount ->
                    mount.secret().ifPresent(text -> values.add(Map.entry("secret", text))));
            for (ServiceMount mount : service.mounts) {
                service.environment.forEach((name, path) ->
                        values.addAll(mount.readSettings(name, path, service.workingDirectory)));
            }
        }
        return values;
    }

    /// A sentence about what the file asks for, and virtual time does not do; empty if that is nothing.
    public Optional<String> notHonoured() {
        Map<String, List<String>> servicesByKey = new LinkedHashMap<>();
        used.forEach((name, service) ->
                service.ignored.forEach(key ->
                        servicesByKey.computeIfAbsent(key, first -> new ArrayList<>()).add(name)));
        return servicesByKey.entrySet().stream()
                .map(key -> key.getKey() + " (" + String.join(", ", key.getValue()) + ")")
                .reduce((one, other) -> one + "; " + other)
                .map(keys ->
                        "the simulation does not honour these parts of the compose file: " + keys);
    }

    /// The TCP ports that have a fixed number on the engine's host.
    public List<Integer> publishedPorts() {
        return networkSettings().values().stream()
                .flatMap(settings -> settings.published().keySet().stream())
                .map(InetSocketAddress::getPort)
                .distinct()
                .sorted()
                .toList();
    }
}
