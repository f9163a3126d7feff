package dev.ordeal.nemesis.docker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Network.Ipam;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/// The ids of the two networks of a run. On `peers`, which is isolated, a node keeps its address. Through `clients` its ports
/// are published on 127.0.0.1, which an isolated network cannot do. Neither has [a way out][ClosedBridge].
///
/// Nodes can reach each other on both, so faults cut both. The option `enable_icc=false` would prevent that on `clients`,
/// but it needs a kernel module that a rootless engine cannot load.
///
/// @param subnet the beginning of each address on `peers`
/// @param dns the address of the containers' upstream name server
record RunNetworks(String peers, String subnet, String clients, String dns) {
    /// The networks are 198.18.x.0/24 and 198.19.x.0/24, which are reserved for benchmarks (RFC 2544).
    private static final String PEER_SUBNETS = "198.18.";

    private static final String CLIENT_SUBNETS = "198.19.";

    /// The end of an address that no container gets.
    private static final int UNUSED_HOST = 254;

    private static final int NAME_SERVER_HOST = 253;

    private static final int SUBNET_ATTEMPTS = 20;
    private static final int FIRST_HOST = 11;

    /// @param subnet the beginning of each of its addresses
    private record Created(String id, String subnet) {}

    /// A subnet with auxiliary addresses, which the model of docker-java lacks.
    private static final class Pool extends Ipam.Config {
        private static final long serialVersionUID = 1;

        @JsonProperty("AuxiliaryAddresses")
        final TreeMap<String, String> auxiliaryAddresses = new TreeMap<>();
    }

    static RunNetworks create(DockerClient docker, Map<String, String> labels) {
        try {
            Info info = docker.infoCmd().exec();
            ClosedBridge.Engine engine =
                    new ClosedBridge.Engine(
                            String.valueOf(info.getOperatingSystem()),
                            String.valueOf(info.getServerVersion()));
            Created clients =
                    createWithFreeSubnet(
                            () -> docker.createNetworkCmd().withOptions(ClosedBridge.OPTIONS),
                            CLIENT_SUBNETS,
                            engine.needsUnusedGateway(/* isInternal= */ false),
                            labels);
            Created peers =
                    createWithFreeSubnet(
                            () -> docker.createNetworkCmd().withInternal(true),
                            PEER_SUBNETS,
                            engine.needsUnusedGateway(/* isInternal= */ true),
                            labels);
            String dns =
                    engine.needsNameServer() ? peers.subnet + NAME_SERVER_HOST : ClosedBridge.DNS;
            return new RunNetworks(peers.id, peers.subnet, clients.id, dns);
        } catch (DockerException e) {
            String reason = EngineCalls.describe(e);
            String advice =
                    isSubnetTaken(e) || reason.contains("address pool")
                            ? ": remove unused ones with docker network prune"
                            : "";
            throw new ClusterException.EnvironmentFailed(
                    "the Docker engine cannot create a network (%s)%s".formatted(reason, advice));
        }
    }

    /// Creates a network with a subnet that no other one has.
    ///
    /// @param hasUnusedGateway whether the default route of its containers leads to an address that nobody has
    private static Created createWithFreeSubnet(
            Supplier<CreateNetworkCmd> command,
            String subnets,
            boolean hasUnusedGateway,
            Map<String, String> labels) {
        for (int attempt = 1; ; attempt++) {
            String subnet = subnets + ThreadLocalRandom.current().nextInt(256) + ".";
            Pool pool = new Pool();
            if (hasUnusedGateway) {
                pool.auxiliaryAddresses.put(ClosedBridge.IPV4_GATEWAY, subnet + UNUSED_HOST);
            }
            Ipam ipam = new Ipam().withConfig(pool.withSubnet(subnet + "0/24"));
            try {
                return new Created(network(command.get().withIpam(ipam), labels), subnet);
            } catch (DockerException e) {
                if (!isSubnetTaken(e) || attempt == SUBNET_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// In the words of Docker or of Podman.
    private static boolean isSubnetTaken(DockerException refusal) {
        return EngineCalls.describe(refusal).matches(".*(overlap|already used).*");
    }

    private static String network(CreateNetworkCmd command, Map<String, String> labels) {
        command.withName("ordeal-" + UUID.randomUUID()).withDriver("bridge").withLabels(labels);
        return DockerHost.unlessClosing(command::exec).getId();
    }

    boolean needsNameServer() {
        return !dns.equals(ClosedBridge.DNS);
    }

    /// Starts the container that answers at the address [#dns].
    ///
    /// @param create has the helper's image, a name and the labels of the run
    void startNameServer(DockerClient docker, CreateContainerCmd create) {
        create.withEntrypoint(ClosedBridge.NAME_SERVER)
                .withHostConfig(HostConfig.newHostConfig().withNetworkMode(peers))
                .withIpv4Address(dns);
        String container = DockerHost.unlessClosing(create::exec).getId();
        DockerHost.unlessClosing(docker.startContainerCmd(container)::exec);
    }

    /// The address on `peers` of the node with this number, counted from 0.
    String address(int number) {
        return subnet + (FIRST_HOST + number);
    }
}
