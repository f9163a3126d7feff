/// The simulated run that belongs to a seed. Start reading at [Draw].
@NullMarked
package dev.ordeal.workloads.sim;

import org.jspecify.annotations.NullMarked;
