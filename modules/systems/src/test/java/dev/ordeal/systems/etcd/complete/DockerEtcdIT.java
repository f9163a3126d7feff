package dev.ordeal.systems.etcd.complete;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.docker.DockerCluster;
import org.junit.jupiter.api.Tag;

/// etcd as three containers. Runs where it is asked for (`-Pdocker`), and there fails without a Docker engine.
@Tag("docker")
final class DockerEtcdIT extends EtcdIT {
    @Override
    LiveCluster create(ClusterSpec spec, EventLoop loop) {
        return DockerCluster.create(spec, loop);
    }
}
