/// Many simulated runs of our own service, one for each seed, and how much work is usual in them. Start reading at
/// [dev.ordeal.lab.swarm.SeedRange].
@NullMarked
package dev.ordeal.lab.swarm;

import org.jspecify.annotations.NullMarked;
