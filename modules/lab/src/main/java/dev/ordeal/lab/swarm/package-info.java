/// Many simulated runs of our own service, one for each seed, and how much work is usual in them. Start reading at
/// [dev.ordeal.lab.swarm.SeedRange].
///
/// Some bugs cause no wrong results, only needless elections, repeated messages or waiting clients. `UsualWork` compares the work done
/// over many seeds with a baseline from our correct service, and reports an excess as *restless*. `UsualOrders` does the same for
/// leadership transfers and membership changes that rarely succeed. Neither affects the safety verdict. Refresh the baseline with
/// `./ordeal bench work` when the service or the random distributions change. A livelocked run is stopped after a step limit, and
/// violates the rule "nodes come to rest".
@NullMarked
package dev.ordeal.lab.swarm;

import org.jspecify.annotations.NullMarked;
