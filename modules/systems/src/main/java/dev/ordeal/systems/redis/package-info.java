/// The adapter of Redis with Sentinel. Start reading at [dev.ordeal.systems.redis.Redis].
@NullMarked
package dev.ordeal.systems.redis;

import org.jspecify.annotations.NullMarked;
