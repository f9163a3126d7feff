/// What the planners of stores and of applications share: the [Space] that a search draws from, the [Observation] of a try, and the
/// draws of loads and strikes. Start reading at [TryPlanner].
@NullMarked
package dev.ordeal.search.planning;

import org.jspecify.annotations.NullMarked;
