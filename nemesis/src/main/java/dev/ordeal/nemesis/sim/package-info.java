/// The simulated cluster: nodes of any system, in one thread and in virtual time. It provides time, network, disks, clocks and
/// their faults. The same seed gives the same run, byte for byte.
///
/// Systems implement the port [dev.ordeal.nemesis.simulated]. Start reading at [dev.ordeal.nemesis.sim.SimulatedCluster].
///
/// Its in-memory disks lose unsynced data in a power failure, and its links delay, drop, reorder and duplicate messages. The network,
/// elections, operations and faults each have their own random stream.
@NullMarked
package dev.ordeal.nemesis.sim;

import org.jspecify.annotations.NullMarked;
