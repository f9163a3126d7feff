/// Decodes HTTP/1.1, PostgreSQL, MySQL, RESP, MongoDB, AMQP 0-9-1 and Kafka. The result depends only on the bytes, and not on how
/// they were split into writes. Start reading at [dev.ordeal.virtual.protocol.ConnectionDecoder].
@NullMarked
package dev.ordeal.virtual.protocol;

import org.jspecify.annotations.NullMarked;
