/// The keys of a run: keeps data from earlier runs out of them, and retires them in long runs.
/// Start reading at [dev.ordeal.workloads.run.keys.RunKeys].
@NullMarked
package dev.ordeal.workloads.run.keys;

import org.jspecify.annotations.NullMarked;
