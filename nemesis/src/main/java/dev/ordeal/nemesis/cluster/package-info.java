/// The port that every kind of cluster implements, the port of the hosts that run nodes, the scheduler, and the tools that hosts share.
/// The package `live` builds a cluster on such a host, from the parts in `supervision`, `logs`, `disks` and `upgrades`.
///
/// Start reading at [dev.ordeal.nemesis.cluster.Cluster].
@NullMarked
package dev.ordeal.nemesis.cluster;

import org.jspecify.annotations.NullMarked;
