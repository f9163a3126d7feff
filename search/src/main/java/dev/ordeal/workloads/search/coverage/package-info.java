/// What guides `ordeal explore`: the coverage features of a run, and the [Corpus] of plans that showed rare ones.
@NullMarked
package dev.ordeal.workloads.search.coverage;

import org.jspecify.annotations.NullMarked;
