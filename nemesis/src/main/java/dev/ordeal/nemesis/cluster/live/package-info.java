/// The cluster whose nodes are real programs. It injects and probes faults, drives the clients, and leaves the rest to its host.
///
/// Start reading at [dev.ordeal.nemesis.cluster.live.LiveCluster].
@NullMarked
package dev.ordeal.nemesis.cluster.live;

import org.jspecify.annotations.NullMarked;
