/// The adapter of NATS with JetStream. Start reading at [dev.ordeal.systems.nats.Nats].
@NullMarked
package dev.ordeal.systems.nats;

import org.jspecify.annotations.NullMarked;
