/// Decodes HTTP/1.1, PostgreSQL, MySQL and RESP. The result depends only on the bytes of a connection, and not on how they were split into
/// writes. Start reading at [dev.ordeal.virtual.protocol.ConnectionDecoder].
@NullMarked
package dev.ordeal.virtual.protocol;

import org.jspecify.annotations.NullMarked;
