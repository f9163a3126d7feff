/// Starts and stops the nodes of a live cluster, waits until they serve, notices when they end, and applies their restart policies.
///
/// Start reading at [dev.ordeal.nemesis.cluster.supervision.NodeLives] and [dev.ordeal.nemesis.cluster.supervision.NodeWatch].
@NullMarked
package dev.ordeal.nemesis.cluster.supervision;

import org.jspecify.annotations.NullMarked;
