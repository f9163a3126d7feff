package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.nemesis.docker.ClosedBridge;
import dev.ordeal.nemesis.system.InvalidSystemException;
import inet.ipaddr.IPAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Leaves the networks that the engine creates for a project without [a way out][ClosedBridge].
final class ClosedNetworks {
    /// The entry of `compose.share` that keeps them open.
    static final String SHARE = "network";

    private final ProjectModel project;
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
        Set<String> closed = new HashSet<>();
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
        for (ObjectNode service : project.services().values()) {
            List<String> networks = ProjectModel.keys(service.path("networks"));
            if (!networks.isEmpty() && closed.containsAll(networks) && !service.has("dns")) {
                service.putArray("dns").add(ClosedBridge.DNS);
            }
        }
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
