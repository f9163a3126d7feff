package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.JavaServer;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("docker")
final class JavaLaunchIT {
    @Test
    void aClassOfTheProjectRunsInAContainerAndComesBackAfterAKill(@TempDir Path directory) {
        EventLoop loop = new EventLoop();
        Injection kill = new Injection.Killed(Set.of(new NodeId("n1")));
        try (LiveCluster cluster =
                DockerCluster.create(new ClusterSpec(1, directory, new JavaServer()), loop)) {
            loop.runUntil(cluster.start());
            loop.runUntil(cluster.strike(kill));
            loop.runUntil(cluster.heal(kill));
        }
        assertThat(directory.resolve("n1/node.log"))
                .hasContent(JavaServer.GREETING + "\n" + JavaServer.GREETING);
    }
}
