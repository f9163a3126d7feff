/// One world in virtual time, decided by one seed: who goes on next, what the clocks show, what arrives at which machine, and what a disk keeps
/// when the power fails. It knows nothing of what runs in it. The packages beside it let programs in: their threads are
/// [strands][dev.ordeal.virtual.world.Strand] here. Start reading at [dev.ordeal.virtual.world.World].
///
/// A `World` is the state of one run: the scheduler, clocks, network and disks. It has no threads of its own, and knows nothing about
/// JVMs or Linux. A `Strand` represents a program's thread. A `Host` is a machine, whose name, addresses, disk and clocks outlive its
/// processes. `kernel` and `agent` are independent front ends to it.
///
/// - *Network.* An `Endpoint` is one end of a TCP connection, and a `Link` is one direction between two machines. During a partition,
///   data waits in bounded buffers, and connections time out after 15 minutes or as their socket options specify. UDP packets are
///   dropped instead. `localhost` is the node itself, with one exception for programs designed to share a machine: a port that only one
///   node has ever opened is reachable on every node's `localhost`.
/// - *Requests.* A `Conversation` feeds a connection's bytes to the pure decoders in `protocol`, turns requests into events, and
///   records which threads wrote and read them. `results.trace` builds traces (docs/applications/requests.md) from this.
/// - *Disks.* Files are real files. `DiskFile` tracks the data that a power failure may roll back, and `Names` the directory entries.
///   `Strictness` implements the strict model (docs/reference/simulation.md). `CrashPoint` times a power failure to fall between two
///   fsyncs.
///
/// `CallWatch` turns system calls into events, and stops a thread at a trigger's `Breakpoint`.
@NullMarked
package dev.ordeal.virtual.world;

import org.jspecify.annotations.NullMarked;
