package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.ordeal.nemesis.cluster.Watchdog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// The resources of a run in the Docker engine. Labels identify them, so that any later process can find and remove them.
record LabelledResources(String run, Path directory) {
    private static final String RUN = OwnerLabels.RUN;

    /// The tool's last requests may still be carried out after its death.
    private static final int ROUNDS = 3;

    /// The watchdog's program: it removes the resources of a run whose tool has ended. Its argument is the run.
    public static void main(String[] args) throws IOException {
        Watchdog.awaitEndOfTool();
        var config = DefaultDockerClientConfig.createDefaultConfigBuilder().build();
        try (DockerClient docker = client(config)) {
            for (int round = 0; round < ROUNDS; round++) {
                remove(docker, args[0]);
                LockSupport.parkNanos(1_000_000_000);
            }
        }
    }

    static DockerClient client(DockerClientConfig config) {
        ZerodepDockerHttpClient http =
                new ZerodepDockerHttpClient.Builder()
                        .dockerHost(config.getDockerHost())
                        .sslConfig(config.getSSLConfig())
                        .build();
        return DockerClientImpl.getInstance(config, http);
    }

    Map<String, String> labels() {
        return OwnerLabels.ofRun(run, directory);
    }

    /// Removes the resources of runs whose tool has ended, and returns the number of these runs.
    static int removeOrphans(DockerClient docker) {
        Set<String> orphans = new TreeSet<>();
        Stream.concat(
                        containers(docker, RUN).stream().map(Container::getLabels),
                        networks(docker, RUN).stream().map(Network::getLabels))
                .filter(OwnerLabels::isOrphan)
                .forEach(labels -> orphans.add(labels.get(RUN)));
        orphans.forEach(run -> remove(docker, run));
        return orphans.size();
    }

    static void remove(DockerClient docker, String run) {
        String label = RUN + "=" + run;
        containers(docker, label).parallelStream()
                .forEach(container -> Removals.removeContainer(docker, container.getId()));
        networks(docker, label).forEach(network -> Removals.removeNetwork(docker, network.getId()));
    }

    static List<Container> containers(DockerClient docker, String label) {
        return docker.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)).exec();
    }

    static List<Network> networks(DockerClient docker, String label) {
        return docker.listNetworksCmd().withFilter("label", List.of(label)).exec();
    }
}
