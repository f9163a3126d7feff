/// Clients of HTTP and HTTPS that never send a request again, and tell one that was not sent from one without an answer. Described
/// operations use [dev.ordeal.descriptions.http.HttpSession].
@NullMarked
package dev.ordeal.descriptions.http;

import org.jspecify.annotations.NullMarked;
