/// A client of servers with a JSON API over HTTP. Start reading at [dev.ordeal.systems.http.JsonApi].
@NullMarked
package dev.ordeal.systems.http;

import org.jspecify.annotations.NullMarked;
