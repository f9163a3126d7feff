/// A cluster of processes in network namespaces, on a private network of this machine.
///
/// Start reading at [dev.ordeal.nemesis.netns.NetnsHost].
///
/// In namespaces, the receiver's packet filter cuts a link, and `SlowLinks` delays packets in user space.
@NullMarked
package dev.ordeal.nemesis.netns;

import org.jspecify.annotations.NullMarked;
