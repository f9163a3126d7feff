/// The complete adapter of etcd: modes, leaders, containers, and all kinds of data. Start reading at
/// [dev.ordeal.systems.etcd.complete.CompleteEtcd].
@NullMarked
package dev.ordeal.systems.etcd.complete;

import org.jspecify.annotations.NullMarked;
