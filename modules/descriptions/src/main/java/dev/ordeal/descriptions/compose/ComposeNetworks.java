package dev.ordeal.descriptions.compose;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.nemesis.system.NetworkSettings.SubnetAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives the containers of a compose file their host names and addresses: the fixed ones, and free ones where a network has a subnet.
final class ComposeNetworks {
    private static final int HOST_NAME_MAX = 64;

    /// For namespaces of several containers: a part of the default network, 10.0.0.0/8, that no other machine gets.
    private static final Subnet SHARED_ADDRESSES = Subnet.parse("10.255.0.0/16").orElseThrow();

    private static final int DEFAULT_PREFIX = 8;

    private enum Family {
        IPV4("ipv4_address", "172.20.0.5", 24),
        IPV6("ipv6_address", "fd00::5", 64);

        final String key;
        final String example;

        /// For an external network, whose subnet the file does not have.
        final int assumedPrefix;

        Family(String key, String example, int assumedPrefix) {
            this.key = key;
            this.example = example;
            this.assumedPrefix = assumedPrefix;
        }

        boolean has(InetAddress address) {
            return (address instanceof Inet6Address) == (this == IPV6);
        }
    }

    /// An entry of `ipam.config`.
    ///
    /// @param range the part that free addresses come from
    private record Pool(Subnet subnet, Subnet range) {}

    private final Map<String, List<Pool>> pools = new TreeMap<>();

    /// Not to be given to a container that does not ask for them.
    private final Set<InetAddress> reserved = new HashSet<>();

    private final Set<InetAddress> assigned = new HashSet<>();

    private final Value networks;
    private final String project;

    /// The simulated host of the engine, which has the published ports and the containers with `network_mode: host`.
    private final SubnetAddress engineHost;

    private ComposeNetworks(Value networks, String project, Collection<ComposeService> services) {
        this.networks = networks;
        this.project = project;
        networks.map().forEach(this::readPools);
        services.forEach(this::reserveFixedAddresses);
        engineHost = assignShared();
    }

    /// @param networks the top-level key
    /// @param ownerOf the service whose network namespace a service has
    static SortedMap<NodeId, NetworkSettings> read(
            Value networks,
            String project,
            Map<NodeId, ComposeService> machines,
            UnaryOperator<ComposeService> ownerOf) {
        ComposeNetworks reader = new ComposeNetworks(networks, project, machines.values());
        Set<ComposeService> shared =
                machines.values().stream()
                        .filter(service -> !ownerOf.apply(service).equals(service))
                        .map(ownerOf)
                        .collect(Collectors.toSet());
        SortedMap<NodeId, NetworkSettings> settings = new TreeMap<>();
        Map<ComposeService, NetworkSettings> ofOwners = new HashMap<>();
        machines.forEach((machine, service) -> {
            if (ownerOf.apply(service).equals(service)) {
                NetworkSettings own = reader.settingsOf(machine, service, shared.contains(service));
                settings.put(machine, own);
                ofOwners.putIfAbsent(service, own);
            }
        });
        machines.forEach((machine, service) ->
                settings.computeIfAbsent(machine, guest -> ofOwners.get(ownerOf.apply(service))));
        return settings;
    }

    private NetworkSettings settingsOf(NodeId machine, ComposeService service, boolean isShared) {
        boolean usesHostNetwork = service.networkMode.equals("host");
        List<SubnetAddress> addresses =
                new ArrayList<>(usesHostNetwork ? List.of(engineHost) : assign(service));
        if (isShared && addresses.stream().noneMatch(each -> Family.IPV4.has(each.address()))) {
            addresses.add(assignShared());
        }
        return new NetworkSettings(
                hostname(machine, service),
                addresses,
                extraHosts(service),
                dnsNames(machine, service),
                usesHostNetwork,
                usesHostNetwork
                        ? Map.of()
                        : PublishedPorts.read(service.keys.get("ports"), engineHost.address()));
    }

    private SubnetAddress assignShared() {
        InetAddress free =
                SHARED_ADDRESSES
                        .hosts()
                        .filter(each -> !reserved.contains(each))
                        .findFirst()
                        .orElseThrow();
        reserved.add(free);
        return new SubnetAddress(free, DEFAULT_PREFIX);
    }

    /// The name that Compose gives the container, and each of its names followed by that of a network: `shop-db-1`, `db.shop_default`.
    private List<String> dnsNames(NodeId machine, ComposeService service) {

        String replica = service.count == 1 ? "1" : machine.name().replaceFirst(".*-", "");
        String container = String.join("-", project, service.name, replica);
        List<String> names = new ArrayList<>(List.of(container));
        for (String key : namesOf(service)) {
            Value network = networks.get(key);
            Value external = network.get("external");
            String suffix =
                    network.get("name")
                            .textOr(
                                    external.isText() && external.isTrue()
                                            ? key
                                            : project + "_" + key);
            Stream.concat(Stream.of(service.name, container), service.aliases.stream())
                    .forEach(name -> names.add(name + "." + suffix));
        }
        return names;
    }

    static List<String> namesOf(ComposeService service) {
        List<String> names = service.keys.get("networks").names();
        return names.isEmpty() ? List.of("default") : names;
    }

    private void readPools(String name, Value network) {
        for (Value config : network.get("ipam").get("config").list()) {
            Optional<Subnet> subnet = subnet(config.get("subnet"));
            if (subnet.isEmpty()
                    || (Family.IPV6.has(subnet.get().member())
                            && !network.get("enable_ipv6").isTrue())) {
                continue;
            }
            Pool pool = new Pool(subnet.get(), subnet(config.get("ip_range")).orElse(subnet.get()));
            pools.computeIfAbsent(name, first -> new ArrayList<>()).add(pool);
            Subnet.parseAddress(config.get("gateway").text())
                    .or(() -> pool.subnet.hosts().findFirst())
                    .ifPresent(reserved::add);
            config.get("aux_addresses").map().values().forEach(this::reserve);
        }
    }

    private static Optional<Subnet> subnet(Value value) {
        Optional<Subnet> subnet = Subnet.parse(value.text());
        if (subnet.isEmpty() && !value.text().isEmpty()) {
            value.problem("this must be a subnet, such as 172.20.0.0/16");
        }
        return subnet;
    }

    private void reserveFixedAddresses(ComposeService service) {
        for (String network : namesOf(service)) {
            for (Family family : Family.values()) {
                reserve(addressKey(service, network, family));
            }
        }
    }

    private void reserve(Value address) {
        Subnet.parseAddress(address.text()).ifPresent(reserved::add);
    }

    private static Value addressKey(ComposeService service, String network, Family family) {
        return service.keys.get("networks").option(network).get(family.key);
    }

    private List<SubnetAddress> assign(ComposeService service) {
        List<SubnetAddress> addresses = new ArrayList<>();
        for (String network : namesOf(service)) {
            for (Family family : Family.values()) {
                Value key = addressKey(service, network, family);
                List<Pool> candidates =
                        pools.getOrDefault(network, List.of()).stream()
                                .filter(pool -> family.has(pool.subnet.member()))
                                .toList();
                (key.text().isEmpty()
                                ? assignFree(service, network, candidates)
                                : assignFixed(key, family, candidates))
                        .ifPresent(addresses::add);
            }
        }
        return List.copyOf(addresses);
    }

    private Optional<SubnetAddress> assignFixed(Value key, Family family, List<Pool> candidates) {
        InetAddress address = Subnet.parseAddress(key.text()).filter(family::has).orElse(null);
        if (address == null) {
            key.problem("this must be an address, such as " + family.example);
            return Optional.empty();
        }
        Optional<Subnet> subnet =
                candidates.stream()
                        .map(Pool::subnet)
                        .filter(each -> each.contains(address))
                        .findFirst();
        if (subnet.isEmpty() && !candidates.isEmpty()) {
            key.problem("no subnet of this network contains " + key.text());
        } else if (!assigned.add(address)) {
            key.problem("another container has " + key.text() + " too");
        }
        return Optional.of(
                new SubnetAddress(
                        address, subnet.map(Subnet::prefixLength).orElse(family.assumedPrefix)));
    }

    private Optional<SubnetAddress> assignFree(
            ComposeService service, String network, List<Pool> candidates) {
        for (Pool pool : candidates) {
            Optional<InetAddress> free =
                    pool.range.hosts().filter(each -> !reserved.contains(each)).findFirst();
            if (free.isPresent()) {
                reserved.add(free.get());
                return Optional.of(new SubnetAddress(free.get(), pool.subnet.prefixLength()));
            }
        }
        if (!candidates.isEmpty()) {
            service.ignored.add("an address in the network " + network + ", which has no free one");
        }
        return Optional.empty();
    }

    private static String hostname(NodeId machine, ComposeService service) {
        Value hostname = service.keys.get("hostname");
        if (hostname.text().length() > HOST_NAME_MAX) {
            hostname.problem("a host name is limited to " + HOST_NAME_MAX + " characters");
        }
        return hostname.text().isEmpty() ? machine.name() : hostname.text();
    }

    /// A map, or a list of `NAME=ADDRESS` or `NAME:ADDRESS`.
    private List<String> extraHosts(ComposeService service) {
        Value hosts = service.keys.get("extra_hosts");
        Stream<String> entries =
                hosts.isMap()
                        ? hosts.names().stream()
                                .flatMap(name ->
                                        hosts.get(name).texts().stream()
                                                .map(address -> name + "=" + address))
                        : hosts.texts().stream();
        List<String> lines = new ArrayList<>();
        for (String entry : entries.toList()) {
            String[] parts = entry.replaceAll("[\\[\\]\\s]", "").split("[=:]", 2);
            if (parts.length == 2 && Subnet.parseAddress(parts[1]).isPresent()) {
                lines.add(parts[1] + "\t" + parts[0]);
            } else if (parts.length == 2 && parts[1].equals("host-gateway")) {
                lines.add(engineHost.address().getHostAddress() + "\t" + parts[0]);
                service.ignored.add("programs of your machine at " + parts[0]);
            } else {
                service.ignored.add("extra_hosts " + entry);
            }
        }
        return List.copyOf(lines);
    }
}
