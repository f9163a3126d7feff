package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.util.List;
import java.util.function.Function;

/// How the nodes of one service are started.
///
/// @param name empty: the system has no other service, and its nodes are numbered
/// @param after the services that must be ready before its first start
record ServiceDescription(
        String name,
        int count,
        List<Port> ports,
        Function<Placement, Launch> launch,
        Readiness ready,
        List<String> after) {
    /// `web:8000`, as other services would call it.
    ///
    /// @param known its name in a compose project; empty if only this description tells it
    String clientAddress(String known) {
        String host = known.isEmpty() ? name : known;
        return ports.stream()
                .filter(port -> port.name().equals(TestedSystem.CLIENT))
                .findFirst()
                .map(port -> (host.isEmpty() ? "n1" : host) + ":" + port.number())
                .orElse(host);
    }

    /// @param nodes the number of nodes, if they are numbered
    static Services services(List<ServiceDescription> all, int nodes) {
        return all.getFirst().name.isEmpty()
                ? Services.numbered(nodes, all.getFirst().ports)
                : new Services(
                        all.stream().map(it -> Service.of(it.name, it.count, it.ports)).toList());
    }
}
