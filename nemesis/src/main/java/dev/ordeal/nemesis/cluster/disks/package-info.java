/// The disks of real nodes: loop devices that can fail or lose their power, and damage to the files of a node that is down.
///
/// Start reading at [dev.ordeal.nemesis.cluster.disks.LoopDisks] and [dev.ordeal.nemesis.cluster.disks.Damage].
@NullMarked
package dev.ordeal.nemesis.cluster.disks;

import org.jspecify.annotations.NullMarked;
