/// A cluster of containers: the nodes' image, two networks, and `docker kill` and `docker pause`.
///
/// Start reading at [dev.ordeal.nemesis.docker.DockerCluster]; `DockerHost` controls the containers.
/// [dev.ordeal.nemesis.docker.ContainerFaults] injects network and clock faults, also into containers that others have started.
///
/// The helper (`nemesis.helper`, and `nemesis/src/main/c`) shifts the clocks of real nodes. `ContainerFaults` runs one beside each
/// container, where it also impairs links, for `DockerHost` and `AttachedHost` alike. `RunMounts` decides whether containers mount the
/// nodes' directories or get a copy in a volume.
@NullMarked
package dev.ordeal.nemesis.docker;

import org.jspecify.annotations.NullMarked;
