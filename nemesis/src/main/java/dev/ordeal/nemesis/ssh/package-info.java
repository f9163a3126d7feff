/// A cluster on hosts that the user's `ssh` command reaches.
///
/// Start reading at `SshHost`. Each host has one `SshConnection`, which leads to Ordeal's helper (`host.c`). That starts processes and
/// opens sockets, each on a `Channel`, and removes all of them when the connection ends. Each node lives in a `Machine`: namespaces whose
/// only network is the `TunnelNetwork` to the other nodes. So the faults are those of containers, and cannot reach anything else on a
/// host. `Installation` gives the hosts the nodes' programs, and `HostWatch` notices when their network or disks fail.
@NullMarked
package dev.ordeal.nemesis.ssh;

import org.jspecify.annotations.NullMarked;
