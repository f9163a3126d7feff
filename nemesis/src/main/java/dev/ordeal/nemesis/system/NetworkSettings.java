package dev.ordeal.nemesis.system;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/// What a [Container] has chosen of its place in the network.
///
/// @param addresses empty: any will do. Containers with the same ones share a network namespace
/// @param extraHosts further lines of its `/etc/hosts`
/// @param dnsNames those that Docker derives from the names of the project and its networks
/// @param usesHostNetwork whether it has the network namespace of the engine's host
/// @param published its TCP ports, by the address that they have on that host
public record NetworkSettings(
        String hostname,
        List<SubnetAddress> addresses,
        List<String> extraHosts,
        List<String> dnsNames,
        boolean usesHostNetwork,
        Map<InetSocketAddress, Integer> published) {
    public record SubnetAddress(InetAddress address, int prefixLength) {}

    public static NetworkSettings named(String hostname) {
        return new NetworkSettings(hostname, List.of(), List.of(), List.of(), false, Map.of());
    }
}
