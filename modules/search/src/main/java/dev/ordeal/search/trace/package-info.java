/// Turns the events of a run into the typed steps of its requests. The first pass, the serial check, retests and the test of a cause all
/// choose their faults from these steps. Start reading at [dev.ordeal.search.trace.RunTrace].
@NullMarked
package dev.ordeal.search.trace;

import org.jspecify.annotations.NullMarked;
