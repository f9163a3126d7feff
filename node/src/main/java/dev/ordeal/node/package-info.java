/// Implements our own tested system: a replicated key-value service on Raft. The algorithm (`raft`) and the state machine
/// (`machine`) are pure; the other packages add disk, transport and process.
///
/// One thread owns a node's state. It takes events from a queue, passes each to the core (`Raft.step`), and executes the returned
/// effects in order. That order is a contract (`Effect`): only effects that depend on durable data wait for the disk. One fsync covers
/// a whole batch of events.
///
/// `Rules` has one method for each safety-critical decision, with a reference to the Raft paper. A planted bug replaces one of these
/// methods, filters effects, or alters what the disk or the clients receive. The correct code contains no trace of the bugs.
///
/// **Snapshots.** When the core requests a snapshot, the node captures its state immediately, and writes it on another thread.
///
/// **Membership.** The newest configuration in the log applies, whether or not it is committed (`Configurations`). It includes the
/// members' addresses.
///
/// A `Member` (`node.member`) is a complete node without threads, clocks or sockets. Both the server process and `ordeal sim` drive it.
@NullMarked
package dev.ordeal.node;

import org.jspecify.annotations.NullMarked;
