package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.ordeal.nemesis.cluster.ClusterContract;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LiveCluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.systems.raft.OrdealRaft;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs where it is asked for (`-Pdocker`), and there fails without a Docker engine.
@Tag("docker")
final class DockerClusterIT extends ClusterContract {
    /// Tests run in their module's folder.
    private static final Path IMAGE = Path.of("../node/target/image").toAbsolutePath().normalize();

    @Override
    protected LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        return DockerCluster.create(spec, scheduler);
    }

    @Override
    protected Set<Impairment> troubles() {
        return EnumSet.of(
                Impairment.FLAPPING, Impairment.SLOW, Impairment.SLOW_LINK, Impairment.LOSSY);
    }

    @Override
    protected boolean carriesWithoutAcknowledgement() {
        return false;
    }

    @Override
    protected boolean clocks() {
        return true;
    }

    @Override
    protected OrdealRaft system() {
        return OrdealRaft.correct().withImageFolder(IMAGE);
    }

    @Override
    protected List<String> remains(Path directory) {
        DockerClient docker =
                LabelledResources.client(
                        DefaultDockerClientConfig.createDefaultConfigBuilder().build());
        String label = OwnerLabels.DIRECTORY + "=" + directory;
        List<String> names = new ArrayList<>();
        LabelledResources.containers(docker, label)
                .forEach(container -> names.add("container " + container.getId()));
        LabelledResources.networks(docker, label)
                .forEach(network -> names.add("network " + network.getName()));
        return names;
    }

    @Test
    void whenToolAndWatchdogAreKilledTheNextStartRemovesWhatTheyLeft() throws Exception {
        assertThatTheNextStartCleansUpAfterToolAndWatchdog();
    }

    @Override
    protected Class<?> tool() {
        return Tool.class;
    }

    static final class Tool {
        private Tool() {}

        public static void main(String[] args) {
            holdACluster(new DockerClusterIT(), Path.of(args[0]));
        }
    }
}
