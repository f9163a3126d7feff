/// Moves files between this machine and nodes that cannot see its directories: containers, and other hosts.
///
/// [dev.ordeal.nemesis.transfer.LaunchFiles] finds and packs what a launch needs, [dev.ordeal.nemesis.transfer.JavaRuntime] chooses
/// its Java, and [dev.ordeal.nemesis.transfer.Relocation] rewrites its paths. [dev.ordeal.nemesis.transfer.DirectoryCopy] brings a
/// node's logs and data back.
@NullMarked
package dev.ordeal.nemesis.transfer;

import org.jspecify.annotations.NullMarked;
