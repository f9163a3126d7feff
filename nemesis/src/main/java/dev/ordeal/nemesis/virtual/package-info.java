/// Clusters in virtual time: any programs ([dev.ordeal.nemesis.virtual.LinuxCluster]), or Java programs that are all in one JVM
/// ([dev.ordeal.nemesis.virtual.JvmCluster]). Start reading at [dev.ordeal.nemesis.virtual.VirtualHost], which gives both their faults.
///
/// `VirtualHost` exposes a world's faults to the tool, and `LinuxHost` and `JvmHost` start nodes in it. Stubs of external services
/// (`nemesis.outside`) are JVM code on their own machines, started by `StubMachines`.
@NullMarked
package dev.ordeal.nemesis.virtual;

import org.jspecify.annotations.NullMarked;
