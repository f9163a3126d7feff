/// Injects and lifts the planned faults, and measures whether they took effect.
/// Start reading at [dev.ordeal.workloads.run.strikes.Strikes].
@NullMarked
package dev.ordeal.workloads.run.strikes;

import org.jspecify.annotations.NullMarked;
