/// The one loop that runs many plans: a [Search] takes them from a [PlanSource]. The packages below are the source of `ordeal explore`.
@NullMarked
package dev.ordeal.search;

import org.jspecify.annotations.NullMarked;
