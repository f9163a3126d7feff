/// One world in virtual time, decided by one seed: who goes on next, what the clocks show, what arrives at which machine, and what a disk keeps
/// when the power fails. It knows nothing of what runs in it. The packages beside it let programs in: their threads are
/// [strands][dev.ordeal.virtual.world.Strand] here. Start reading at [dev.ordeal.virtual.world.World].
@NullMarked
package dev.ordeal.virtual.world;

import org.jspecify.annotations.NullMarked;
