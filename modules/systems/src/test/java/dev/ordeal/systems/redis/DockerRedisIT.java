package dev.ordeal.systems.redis;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.docker.DockerCluster;
import org.junit.jupiter.api.Tag;

/// Redis as three containers. Runs where it is asked for (`-Pdocker`), and there fails without a Docker engine.
@Tag("docker")
final class DockerRedisIT extends RedisIT {
    @Override
    LiveCluster create(ClusterSpec spec, EventLoop loop) {
        return DockerCluster.create(spec, loop);
    }
}
