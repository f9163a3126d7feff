package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.transfer.FileServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The resources of a run in the Docker engine. Labels identify them, so that any later process can find and remove them.
record LabelledResources(String run, Path directory) {
    private static final String RUN = OwnerLabels.RUN;

    /// The runs of this process that have ended. An engine that is shutting down may confirm a removal and then forget it, and in a
    /// night the process lives on for hours.
    private static final Set<String> ENDED_RUNS = ConcurrentHashMap.newKeySet();

    /// The watchdog's program: it removes the resources of a run whose tool has ended, or could not remove them. Its arguments are the
    /// run and its directory.
    public static void main(String[] args) throws IOException {
        Watchdog.awaitEndOfTool();
        LabelledResources resources = new LabelledResources(args[0], Path.of(args[1]));
        Watchdog.repeat(() -> {
            try (DockerJavaLauncher launcher = new DockerJavaLauncher()) {
                DockerClient docker =
                        GuardedClient.of(
                                launcher.connect(note -> {}), new EngineCalls(new Incidents()));
                remove(docker, resources.run);
                resources.giveFilesBack(docker);
                return resources;
            }
        });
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

    /// Lets later runs of this process remove whatever is left of this one.
    void noteEnded() {
        ENDED_RUNS.add(run);
    }

    /// Removes the resources of runs that have ended, or whose tool has, and returns the number of the latter.
    static int removeOrphans(DockerClient docker) {
        Set<String> orphans = new TreeSet<>();
        Stream.of(
                        containers(docker, RUN).stream().map(Container::getLabels),
                        networks(docker, RUN).stream().map(Network::getLabels),
                        volumes(docker, RUN).stream().map(InspectVolumeResponse::getLabels))
                .flatMap(labels -> labels)
                .filter(labels ->
                        ENDED_RUNS.contains(labels.get(RUN)) || OwnerLabels.isOrphan(labels))
                .forEach(labels -> orphans.add(labels.get(RUN)));
        orphans.forEach(run -> remove(docker, run));
        orphans.removeAll(ENDED_RUNS);
        return orphans.size();
    }

    static void remove(DockerClient docker, String run) {
        String label = RUN + "=" + run;
        containers(docker, label).parallelStream()
                .forEach(container -> Removals.removeContainer(docker, container.getId()));
        networks(docker, label).forEach(network -> Removals.removeNetwork(docker, network.getId()));
        volumes(docker, label).forEach(volume -> Removals.removeVolume(docker, volume.getName()));
    }

    /// Gives the user the files that containers have made under other names. Call it when they have ended.
    void giveFilesBack(DockerClient docker) throws IOException {
        if (hasFilesOfOthers()) {
            try (FileServer server = FileContainers.ofDirectory(docker, directory, labels())) {
                server.giveBack();
            }
        }
    }

    private boolean hasFilesOfOthers() throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        UserPrincipal user = Files.getOwner(directory);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(user)) {
                    return true;
                }
            }
            return false;
        } catch (UncheckedIOException unreadable) {
            return true;
        }
    }

    static List<InspectVolumeResponse> volumes(DockerClient docker, String label) {
        return Objects.requireNonNullElse(
                docker.listVolumesCmd().withFilter("label", List.of(label)).exec().getVolumes(),
                List.of());
    }

    static List<Container> containers(DockerClient docker, String label) {
        return docker.listContainersCmd().withShowAll(true).withLabelFilter(List.of(label)).exec();
    }

    static List<Network> networks(DockerClient docker, String label) {
        return docker.listNetworksCmd().withFilter("label", List.of(label)).exec();
    }
}
