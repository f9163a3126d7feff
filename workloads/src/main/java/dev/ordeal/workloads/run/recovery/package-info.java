/// Waits until a cluster serves, at its start and after faults, and makes the final reads.
/// Start reading at [dev.ordeal.workloads.run.recovery.Readiness].
@NullMarked
package dev.ordeal.workloads.run.recovery;

import org.jspecify.annotations.NullMarked;
