/// Replaces the version of the nodes during a run, and compares the answers of both versions.
/// Start reading at [dev.ordeal.workloads.run.upgrades.Rollout].
@NullMarked
package dev.ordeal.workloads.run.upgrades;

import org.jspecify.annotations.NullMarked;
