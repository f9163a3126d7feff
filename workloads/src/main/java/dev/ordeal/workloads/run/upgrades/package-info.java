/// Replaces the version of the nodes during a run, and compares the answers of both versions.
/// Start reading at [dev.ordeal.workloads.run.upgrades.Rollout].
///
/// `OldSystems` turns the `OldVersion` of a plan into a second `TestedSystem`. Hosts ask `ClusterSpec.systemOf` which of the two starts
/// a node, and `Deployer` changes that while the node is stopped. `Rollout` orders these steps beside the other strikes. Between them,
/// `VersionProbes` sends the `RequestPaths` that `VersionCheck` compares. If that check asks for it, `CleanStartRun` adds
/// `clean-start.jsonl` to the record. `UpgradeControls` repeats a violated plan on each version alone.
@NullMarked
package dev.ordeal.workloads.run.upgrades;

import org.jspecify.annotations.NullMarked;
