/// Finds out which nodes differ between two versions of a system, and replaces them.
///
/// Start reading at [dev.ordeal.nemesis.cluster.upgrades.LiveDeployer].
@NullMarked
package dev.ordeal.nemesis.cluster.upgrades;

import org.jspecify.annotations.NullMarked;
