/// A cluster of containers: the nodes' image, two networks, and `docker kill` and `docker pause`.
///
/// Start reading at [dev.ordeal.nemesis.docker.DockerCluster]; `DockerHost` controls the containers.
/// [dev.ordeal.nemesis.docker.ContainerFaults] injects network and clock faults, also into containers that others have started.
@NullMarked
package dev.ordeal.nemesis.docker;

import org.jspecify.annotations.NullMarked;
