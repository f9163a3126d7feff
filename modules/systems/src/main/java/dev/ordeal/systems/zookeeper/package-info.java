/// The adapter of ZooKeeper, and a client of its own that never retries. Start reading at [dev.ordeal.systems.zookeeper.ZooKeeper].
@NullMarked
package dev.ordeal.systems.zookeeper;

import org.jspecify.annotations.NullMarked;
