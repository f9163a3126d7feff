/// The waits and loops of a run on its scheduler, and the ways in which a run stops.
/// Start reading at [dev.ordeal.workloads.run.control.LoadTime].
@NullMarked
package dev.ordeal.workloads.run.control;

import org.jspecify.annotations.NullMarked;
