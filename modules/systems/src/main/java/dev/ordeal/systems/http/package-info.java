/// The client with which adapters call a JSON API over HTTP: [dev.ordeal.systems.http.JsonApi].
@NullMarked
package dev.ordeal.systems.http;

import org.jspecify.annotations.NullMarked;
