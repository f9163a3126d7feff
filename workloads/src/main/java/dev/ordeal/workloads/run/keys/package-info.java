/// The keys of a run: keeps data from earlier runs out of them, and retires them in long runs.
/// Start reading at [dev.ordeal.workloads.run.keys.RunKeys].
///
/// `RunKeys` decides which keys the planned operations go to. Before the first operation, `OldData` looks for data from before the run
/// (docs/reference/running.md) with a `KeyProbe`. If there is any, it lets `Clients` add a `KeyTag` to each key, or falls back to a
/// `KeyReset`. In a long run, `KeyRotation` replaces keys as they age. A `FreshKeyTrial` first tests that the system has keys beyond
/// the planned ones. The checker knows nothing of this: a history always begins with empty keys, or with the writes that reset them.
@NullMarked
package dev.ordeal.workloads.run.keys;

import org.jspecify.annotations.NullMarked;
