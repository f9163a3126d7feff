/// Follows an operation through the services that worked on it, from the recorded requests alone. Start reading at
/// [dev.ordeal.results.trace.Traces].
@NullMarked
package dev.ordeal.results.trace;

import org.jspecify.annotations.NullMarked;
