/// Runs plans: in the simulator, in virtual time, or on real nodes. No other package starts a run. Start reading at [Executor].
@NullMarked
package dev.ordeal.workloads.execute;

import org.jspecify.annotations.NullMarked;
