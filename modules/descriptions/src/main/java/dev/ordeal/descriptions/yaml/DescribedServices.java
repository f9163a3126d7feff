package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.http.Endpoint;
import dev.ordeal.descriptions.operations.OwnServices;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The servers of a description, as the clients of one node reach them.
record DescribedServices(Description description, Placement node) implements OwnServices {
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "[::1]");

    @Override
    public Optional<Server> at(String host, int port) throws IOException {
        Services services = services();
        Address own = node.address(TestedSystem.CLIENT);
        for (var other : node.addresses().entrySet()) {
            for (var named : other.getValue().entrySet()) {
                if (named.getValue().port() == port && named.getValue().host().equals(host)) {
                    return Optional.of(serverOf(services, other.getKey(), named.getKey()));
                }
            }
        }
        Optional<Server> advertised = advertisedAt(services, host, port);
        if (advertised.isPresent()) {
            return advertised;
        }
        Service ownService = serviceOf(services, node.id());
        String ownName = nameOfService(services, node.id());
        boolean isClientPort =
                port == own.port()
                        || ownService.ports().contains(new Port(TestedSystem.CLIENT, port));
        if (isClientPort && (LOOPBACK.contains(host) || host.equals(ownName))) {
            return Optional.of(new Server(own(), true));
        }
        if (description.attached instanceof ComposedNodes containers) {
            if (!containers.hasService(host)) {
                return Optional.empty();
            }
            Endpoint published =
                    description
                            .tls
                            .forService(host)
                            .endpoint(Integer.toString(port), containers.address(host, port));
            return Optional.of(new Server(published, host.equals(ownName)));
        }
        return byName(services, host, port);
    }

    /// Returns the client port of the node itself.
    Endpoint own() {
        return endpointOf(services(), node.id(), TestedSystem.CLIENT);
    }

    @Override
    public boolean areReplicas() {
        return description.tellsLeader() || description.load.ownLoads.isEmpty();
    }

    /// Finds a node by the address that it was given for itself, which this machine may be unable to reach.
    private Optional<Server> advertisedAt(Services services, String host, int port) {
        for (var other : description.identities.inside().entrySet()) {
            for (var named : other.getValue().entrySet()) {
                if (named.getValue().port() == port && named.getValue().host().equals(host)) {
                    return Optional.of(serverOf(services, other.getKey(), named.getKey()));
                }
            }
        }
        return node.addresses().keySet().stream()
                .filter(other -> areReplicas() && hasClientPortAt(other, services, host, port))
                .findFirst()
                .map(other -> new Server(endpointOf(services, other, TestedSystem.CLIENT), true));
    }

    /// Peers in a compose file redirect to one of the leader's host names, or to the port that it publishes.
    private boolean hasClientPortAt(NodeId other, Services services, String host, int port) {
        Optional<Integer> clientPort =
                (description.attached instanceof ComposedNodes containers
                                ? containers.portsOf(other)
                                : serviceOf(services, other).ports())
                        .stream()
                                .filter(known -> known.name().equals(TestedSystem.CLIENT))
                                .map(Port::number)
                                .findFirst();
        if (clientPort.isEmpty()) {
            return false;
        }
        if (!LOOPBACK.contains(host)) {
            return clientPort.get() == port && description.identities.aliases(other).contains(host);
        }
        Address reached = node.address(other, TestedSystem.CLIENT);
        return (LOOPBACK.contains(reached.host()) && reached.port() == port)
                || description
                        .composeService(other)
                        .flatMap(service -> service.portPublishedAt(port))
                        .equals(clientPort);
    }

    /// The first node of a service stands for it.
    private Optional<Server> byName(Services services, String host, int port) {
        for (NodeId other : node.addresses().keySet()) {
            Service service = serviceOf(services, other);
            if (host.equals(other.name()) || host.equals(service.name())) {
                return service.ports().stream()
                        .filter(known -> known.number() == port)
                        .findFirst()
                        .map(known -> serverOf(services, other, known.name()));
            }
        }
        return Optional.empty();
    }

    private Services services() {
        return ServiceDescription.services(description.services, description.nodes);
    }

    private Server serverOf(Services services, NodeId other, String port) {
        return new Server(endpointOf(services, other, port), isSameService(services, other));
    }

    private Endpoint endpointOf(Services services, NodeId other, String port) {
        return description
                .tls
                .forService(nameOfService(services, other))
                .endpoint(port, node.address(other, port));
    }

    private String nameOfService(Services services, NodeId other) {
        return description.attached instanceof ComposedNodes containers
                ? containers.service(other)
                : serviceOf(services, other).name();
    }

    private boolean isSameService(Services services, NodeId other) {
        return serviceOf(services, other).equals(serviceOf(services, node.id()));
    }

    /// A run may have more numbered nodes than the description.
    private static Service serviceOf(Services services, NodeId node) {
        return services.areNamed() ? services.of(node) : services.all().getFirst();
    }
}
