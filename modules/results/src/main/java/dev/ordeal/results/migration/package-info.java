/// Converts the records and nights of earlier releases to today's formats, in memory and as they are read. Only the readers of these
/// formats use it.
@NullMarked
package dev.ordeal.results.migration;

import org.jspecify.annotations.NullMarked;
