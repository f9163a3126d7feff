package dev.ordeal.systems.compose;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.nemesis.system.NetworkSettings.SubnetAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Gives the containers of a compose file their host names and addresses: the fixed ones, and free ones where a network has a subnet.
final class ComposeNetworks {
    private static final int HOST_NAME_MAX = 64;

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

    private ComposeNetworks() {}

    /// @param networks the top-level key
    static SortedMap<NodeId, NetworkSettings> read(
            Value networks, Map<NodeId, ComposeService> machines) {
        ComposeNetworks reader = new ComposeNetworks();
        networks.map().forEach(reader::readPools);
        machines.values().forEach(reader::reserveFixedAddresses);
        SortedMap<NodeId, NetworkSettings> settings = new TreeMap<>();
        machines.forEach((machine, service) ->
                settings.put(
                        machine,
                        new NetworkSettings(
                                hostname(machine, service),
                                reader.assign(service),
                                extraHosts(service))));
        return settings;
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
            hostname.problem("a host name has up to " + HOST_NAME_MAX + " characters");
        }
        return hostname.text().isEmpty() ? machine.name() : hostname.text();
    }

    /// A map, or a list of `NAME=ADDRESS` or `NAME:ADDRESS`. `host-gateway` would be the user's machine, which no node reaches.
    private static List<String> extraHosts(ComposeService service) {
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
            } else {
                service.ignored.add("extra_hosts " + entry);
            }
        }
        return List.copyOf(lines);
    }
}
