/// Clusters in virtual time: any programs ([dev.ordeal.nemesis.virtual.LinuxCluster]), or Java programs that are all in one JVM
/// ([dev.ordeal.nemesis.virtual.JvmCluster]). Start reading at [dev.ordeal.nemesis.virtual.VirtualHost], which gives both their faults.
@NullMarked
package dev.ordeal.nemesis.virtual;

import org.jspecify.annotations.NullMarked;
