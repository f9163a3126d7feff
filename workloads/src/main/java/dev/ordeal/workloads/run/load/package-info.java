/// The phase in which clients work while faults strike, and the healing that follows it.
/// Start reading at [dev.ordeal.workloads.run.load.Load].
@NullMarked
package dev.ordeal.workloads.run.load;

import org.jspecify.annotations.NullMarked;
