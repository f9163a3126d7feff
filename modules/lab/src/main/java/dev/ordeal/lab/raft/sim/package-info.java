/// Our own Raft service in simulation: its member behind the simulator's port, its log and snapshots on a simulated disk, its
/// streams in memory, the settings that a swarm draws, and Raft's invariants as an observer. Start reading at
/// [dev.ordeal.lab.raft.sim.SimulatedRaft] and [dev.ordeal.lab.raft.sim.RaftNode].
@NullMarked
package dev.ordeal.lab.raft.sim;

import org.jspecify.annotations.NullMarked;
