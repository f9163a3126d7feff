/// What guides `ordeal explore`: the coverage features of a run, and the [Corpus] of plans that showed rare ones.
@NullMarked
package dev.ordeal.search.coverage;

import org.jspecify.annotations.NullMarked;
