package dev.ordeal.nemesis.system;

import java.net.InetAddress;
import java.util.List;

/// What a [Container] has chosen of its place in the network.
///
/// @param addresses empty: any will do
/// @param extraHosts further lines of its `/etc/hosts`
public record NetworkSettings(
        String hostname, List<SubnetAddress> addresses, List<String> extraHosts) {
    public record SubnetAddress(InetAddress address, int prefixLength) {}
}
