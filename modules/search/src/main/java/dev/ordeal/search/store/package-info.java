/// Plans the tries of a store. [StorePlanner] gives each try one [TryKind], and the other classes draw the tries of one kind each.
@NullMarked
package dev.ordeal.search.store;

import org.jspecify.annotations.NullMarked;
