/// A cluster of local processes: every node is a child process on loopback. Every directed link between two nodes goes through a
/// proxy of ours, so that links can be cut without privileges.
///
/// Start reading at [dev.ordeal.nemesis.process.ProcessCluster]. `LinkProxy` defines what a cut link does.
///
/// Between processes, every directed link goes through a `LinkProxy`. Cutting A→B holds back all bytes from A to B: requests on A's
/// connection, and responses on B's. After healing, the proxy delivers them, as TCP would.
@NullMarked
package dev.ordeal.nemesis.process;

import org.jspecify.annotations.NullMarked;
