/// Our own Raft service in simulation: its member behind the simulator's port, its log and snapshots on a simulated disk, its
/// streams in memory, the settings that a swarm draws, and Raft's invariants as an observer. Start reading at
/// [dev.ordeal.lab.raft.sim.SimulatedRaft] and [dev.ordeal.lab.raft.sim.RaftNode].
///
/// Observers check every step of our nodes:
///
/// - `Invariants`: Raft's safety properties hold.
/// - `CoreInvariants`: each decision of a core was justified at that moment.
/// - `Duties`: a core takes each required action in time.
/// - `WireFormat`: messages survive encoding and decoding, which the simulated network would otherwise skip.
///
/// The first violation is recorded in the history, and reported by the `invariants` check.
///
/// It also tests crash recovery without crashing the node (`Deployment.wouldStart`). After some disk changes, and whenever a node has
/// installed a snapshot or log file, it computes what the disk would hold after a power failure or a kill. Our service compares the
/// recovered log with its own, entry by entry, and repeats this after a second power failure.
@NullMarked
package dev.ordeal.lab.raft.sim;

import org.jspecify.annotations.NullMarked;
