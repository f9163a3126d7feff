package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterContract;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs where it is asked for (`-Pdocker`), and there fails without a Docker engine.
@Tag("docker")
final class DockerClusterIT extends ClusterContract {
    /// Tests run in their module's folder.
    private static final Path IMAGE =
            Path.of("../../node/target/image").toAbsolutePath().normalize();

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

    /// The engine blocks forever if a command is frozen while it starts. Each pause here comes when the first of six
    /// commands has ended, so the others are at various stages.
    @Test
    void aNodeIsPausedAndResumedWhileCommandsStartInIt(@TempDir Path directory) throws Exception {
        ClusterSpec spec = new ClusterSpec(1, directory.resolve("cluster"), system());
        NodeId node = spec.ids().getFirst();
        DockerHost host = new DockerHost(spec, new DockerJavaLauncher());
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster = new LiveCluster(spec, loop, host);
                ExecutorService threads = Executors.newFixedThreadPool(3)) {
            loop.runUntil(cluster.start());
            for (int round = 0; round < 10; round++) {
                List<Future<Boolean>> commands = new ArrayList<>();
                for (int i = 0; i < 6; i++) {
                    commands.add(threads.submit(() -> runsACommand(host.shell(node))));
                }
                assertThat(commands.getFirst().get()).isTrue();
                host.pause(node);
                assertThat(host.life(node)).isEqualTo(Life.PAUSED);
                host.resume(node);
                for (Future<Boolean> command : commands) {
                    command.get();
                }
                // After so short a pause, a busy engine may say once more that the container is
                // paused.
                RelayedRun.await("a command to run", () -> runsACommand(host.shell(node)));
            }
        }
    }

    private static boolean runsACommand(Shell shell) {
        try {
            Shell.Job job = new Shell.Job(List.of("true"), Map.of(), Path.of("/"));
            return shell.run(job, Duration.ofSeconds(30)).code() == 0;
        } catch (IOException refusedWhilePaused) {
            return false;
        }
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
