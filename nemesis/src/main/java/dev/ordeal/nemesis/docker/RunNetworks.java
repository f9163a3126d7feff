package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/// The ids of the two networks of a run. On `peers`, which is isolated, a node keeps its address. Through `clients` its ports
/// are published on 127.0.0.1, which an isolated network cannot do.
///
/// Nodes can reach each other on both, so faults cut both. The option `enable_icc=false` would prevent that on `clients`,
/// but it needs a kernel module that a rootless engine cannot load.
///
/// @param subnet the beginning of each address on `peers`
record RunNetworks(String peers, String subnet, String clients) {
    /// The networks are 198.18.x.0/24, which are reserved for benchmarks (RFC 2544).
    private static final String SUBNETS = "198.18.";

    private static final int SUBNET_ATTEMPTS = 20;
    private static final int FIRST_HOST = 11;

    static RunNetworks create(DockerClient docker, Map<String, String> labels) {
        try {
            Map<String, String> noWayOut =
                    Map.of("com.docker.network.bridge.enable_ip_masquerade", "false");
            return withPeers(
                    docker,
                    labels,
                    network(docker.createNetworkCmd().withOptions(noWayOut), labels));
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

    /// Makes the network of peers, with a subnet that no other one has.
    private static RunNetworks withPeers(
            DockerClient docker, Map<String, String> labels, String clients) {
        for (int attempt = 1; ; attempt++) {
            String subnet = SUBNETS + ThreadLocalRandom.current().nextInt(256) + ".";
            Ipam ipam = new Ipam().withConfig(new Ipam.Config().withSubnet(subnet + "0/24"));
            try {
                return new RunNetworks(
                        network(
                                docker.createNetworkCmd().withInternal(true).withIpam(ipam),
                                labels),
                        subnet,
                        clients);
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

    /// The address on `peers` of the node with this number, counted from 0.
    String address(int number) {
        return subnet + (FIRST_HOST + number);
    }
}
