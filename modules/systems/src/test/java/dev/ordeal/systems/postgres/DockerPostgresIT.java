package dev.ordeal.systems.postgres;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.docker.DockerCluster;
import org.junit.jupiter.api.Tag;

/// PostgreSQL in a container. Runs where it is asked for (`-Pdocker`), and there fails without a Docker engine.
@Tag("docker")
final class DockerPostgresIT extends PostgresIT {
    @Override
    LiveCluster create(ClusterSpec spec, EventLoop scheduler) {
        return DockerCluster.create(spec, scheduler);
    }
}
