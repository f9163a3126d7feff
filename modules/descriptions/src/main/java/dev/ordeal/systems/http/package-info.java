/// Clients of HTTP and HTTPS that never send a request again, and tell one that was not sent from one without an answer. Adapters use
/// [dev.ordeal.systems.http.JsonApi], and described operations [dev.ordeal.systems.http.HttpSession].
@NullMarked
package dev.ordeal.systems.http;

import org.jspecify.annotations.NullMarked;
