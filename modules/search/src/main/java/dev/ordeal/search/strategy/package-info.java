/// The ways in which `ordeal explore` places faults, one file each. Start reading at [FaultStrategy].
@NullMarked
package dev.ordeal.search.strategy;

import org.jspecify.annotations.NullMarked;
