/// The operations that a run sends on purpose around its strikes, so that a mistake of the system must show.
/// Start reading at [dev.ordeal.workloads.run.probes.Probes].
@NullMarked
package dev.ordeal.workloads.run.probes;

import org.jspecify.annotations.NullMarked;
