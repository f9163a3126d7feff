package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.NetworkSettings;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.HostAddress;
import dev.ordeal.virtual.world.Network;
import java.util.function.Consumer;

/// The network of a machine that runs an image, as Docker sets it up: `/etc/hosts` has the container itself, and DNS has the others.
final class ContainerNetwork {
    static final String RESOLV_CONF = "nameserver 127.0.0.11\noptions ndots:0\n";

    private final Host host;
    private final NetworkSettings settings;

    /// Reserves the fixed addresses of all machines, before any machine gets a default one.
    static void fixAddresses(FromImages system, Network net) {
        system.networkSettings()
                .forEach((machine, settings) ->
                        net.fixAddresses(
                                machine.name(),
                                settings.addresses().stream()
                                        .map(each ->
                                                new HostAddress(
                                                        each.address(), each.prefixLength()))
                                        .toList()));
    }

    ContainerNetwork(FromImages system, NodeId machine, Consumer<String> onUnknownName) {
        Network net = VirtualHost.simulation().world.net;
        settings =
                system.networkSettings()
                        .getOrDefault(machine, NetworkSettings.named(machine.name()));
        host = net.host(machine.name());
        host.setHostname(settings.hostname());
        host.dnsNames.addAll(settings.dnsNames());
        host.exposesLoopback = settings.usesHostNetwork();
        settings.published().forEach((at, port) -> net.publish(at, machine.name(), port));
        net.makeContainer(host, onUnknownName);
    }

    /// The lines of `/etc/hosts` after those for loopback. Entry points expect their own address in the last one.
    String hosts() {
        StringBuilder lines = new StringBuilder();
        settings.extraHosts().forEach(line -> lines.append(line).append('\n'));
        lines.append(host.address.getHostAddress()).append('\t').append(host.hostname());
        int dot = host.hostname().indexOf('.');
        return lines + (dot < 0 ? "" : " " + host.hostname().substring(0, dot)) + "\n";
    }
}
