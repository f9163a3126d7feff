package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.compose.Subnet;
import dev.ordeal.nemesis.docker.ClosedBridge;
import dev.ordeal.nemesis.system.InvalidSystemException;
import inet.ipaddr.IPAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Leaves the networks that the engine creates for a project without [a way out][ClosedBridge].
final class ClosedNetworks {
    /// The entry of `compose.share` that keeps them open.
    static final String SHARE = "network";

    private static final String NAME_SERVER = "ordeal-dns";

    private final ProjectModel project;

    /// The names of the networks that [#close] has closed.
    private final Set<String> closed = new TreeSet<>();

    /// The services on those networks that name no reachable name server themselves.
    private final List<ObjectNode> withoutNameServer = new ArrayList<>();

    private final List<IPAddress> taken;
    private final RandomGenerator random;

    /// @param used the subnets of the networks that the Docker engine already has
    /// @param random draws subnets, so that runs which start at the same time get different ones
    ClosedNetworks(ProjectModel project, List<String> used, RandomGenerator random) {
        this.project = project;
        this.random = random;
        taken = new ArrayList<>(used.stream().flatMap(Subnets::parse).toList());
        taken.addAll(Subnets.of(project));
    }

    /// Moves the services on the engine's default bridge, which is open, to the project's default network.
    static void leaveDefaultBridge(ProjectModel project) {
        for (ObjectNode service : project.services().values()) {
            if (service.path("network_mode").asText().matches("bridge|default")) {
                service.remove("network_mode");
            }
        }
    }

    void close(ClosedBridge.Engine engine) {
        project.resources("networks")
                .forEach((name, network) -> {
                    // The description has shared the others.
                    if (!Isolation.isExternal(network) && Isolation.isBridge(network)) {
                        closed.add(name);
                        ClosedBridge.OPTIONS.forEach(
                                network.withObjectProperty("driver_opts")::put);
                        if (engine.needsUnusedGateway(network.path("internal").asBoolean())) {
                            misdirectDefaultRoutes(network);
                        }
                    }
                });
        project.services().values().stream()
                .filter(this::isOnlyOnClosedNetworks)
                .forEach(this::removeOutsideNameServers);
    }

    private boolean isOnlyOnClosedNetworks(ObjectNode service) {
        List<String> networks = ProjectModel.keys(service.path("networks"));
        return !networks.isEmpty() && closed.containsAll(networks);
    }

    /// Leaves a service only the name servers that it can reach, because a lookup would wait for any other until its timeout.
    private void removeOutsideNameServers(ObjectNode service) {
        List<String> reachable =
                ProjectModel.texts(service.path("dns")).stream().filter(this::isInProject).toList();
        ArrayNode servers = service.putArray("dns");
        reachable.forEach(servers::add);
        if (servers.isEmpty()) {
            servers.add(ClosedBridge.DNS);
            withoutNameServer.add(service);
        }
    }

    private boolean isInProject(String text) {
        List<IPAddress> subnets = Subnets.of(project);
        return Subnet.read(text)
                .filter(address ->
                        address.isLoopback()
                                || subnets.stream().anyMatch(subnet -> subnet.contains(address)))
                .isPresent();
    }

    /// Adds the service that [some engines need][ClosedBridge.Engine#needsNameServer] as an upstream name server. It is on every
    /// closed network, and starts before the services that use it. Call it after [#close].
    ///
    /// @param image the helper's
    /// @param labels those of the project's containers
    void addNameServer(String image, Map<String, String> labels) {
        if (withoutNameServer.isEmpty()) {
            return;
        }
        ObjectNode server = project.root().withObjectProperty("services").putObject(NAME_SERVER);
        server.put("image", image).put("stop_signal", "SIGKILL");
        ClosedBridge.NAME_SERVER.forEach(server.putArray("entrypoint")::add);
        labels.forEach(server.putObject("labels")::put);
        ObjectNode endpoints = server.putObject("networks");
        for (String network : closed) {
            endpoints
                    .putObject(network)
                    .put("ipv4_address", findUnusedAddress(ipv4SubnetOf(network)));
        }
        for (ObjectNode service : withoutNameServer) {
            String network = ProjectModel.keys(service.path("networks")).getFirst();
            service.putArray("dns").add(endpoints.path(network).path("ipv4_address"));
            if (service.path("depends_on") instanceof ObjectNode conditions) {
                conditions.putObject(NAME_SERVER).put("condition", "service_started");
            } else {
                service.withArrayProperty("depends_on").add(NAME_SERVER);
            }
        }
    }

    private IPAddress ipv4SubnetOf(String network) {
        return project.root()
                .path("networks")
                .path(network)
                .at("/ipam/config")
                .valueStream()
                .flatMap(ClosedNetworks::subnetOf)
                .filter(IPAddress::isIPv4)
                .findFirst()
                .orElseThrow();
    }

    /// A gateway can only be chosen within a subnet that the project names.
    private void misdirectDefaultRoutes(ObjectNode network) {
        ArrayNode pools = network.withObjectProperty("ipam").withArrayProperty("config");
        if (pools.valueStream().flatMap(ClosedNetworks::subnetOf).noneMatch(IPAddress::isIPv4)) {
            pools.addObject().put("subnet", drawSubnet("10.%d.%d.0/24"));
        }
        if (network.path("enable_ipv6").asBoolean()
                && pools.valueStream()
                        .flatMap(ClosedNetworks::subnetOf)
                        .noneMatch(IPAddress::isIPv6)) {
            pools.addObject().put("subnet", drawSubnet("fd6f:7264:%x:%x::/64"));
        }
        for (JsonNode pool : pools) {
            subnetOf(pool)
                    .forEach(subnet ->
                            pool.withObjectProperty("aux_addresses")
                                    .put(
                                            subnet.isIPv4()
                                                    ? ClosedBridge.IPV4_GATEWAY
                                                    : ClosedBridge.IPV6_GATEWAY,
                                            findUnusedAddress(subnet)));
        }
    }

    private static Stream<IPAddress> subnetOf(JsonNode pool) {
        return Subnets.parse(pool.path("subnet").asText());
    }

    /// @param format with a place for a number from 128 to 255, and one for a number below 256
    private String drawSubnet(String format) {
        IPAddress free =
                Stream.generate(() ->
                                String.format(
                                        Locale.ROOT,
                                        format,
                                        random.nextInt(128, 256),
                                        random.nextInt(256)))
                        .limit(1 << 16)
                        .flatMap(Subnets::parse)
                        .filter(candidate -> taken.stream().noneMatch(candidate::overlaps))
                        .findFirst()
                        .orElseThrow(() ->
                                new InvalidSystemException(
                                        "the engine's networks leave no subnet of 10.128.0.0/9 free: give each network of the compose file a subnet"));
        taken.add(free);
        return free.toString();
    }

    /// Returns the last address for a host that the project does not mention.
    private String findUnusedAddress(IPAddress subnet) {
        String text = project.root().toString();
        IPAddress address = subnet.getUpper().withoutPrefixLength().increment(-1);
        while (text.contains('"' + address.toString() + '"')) {
            address = address.increment(-1);
        }
        return address.toString();
    }
}
