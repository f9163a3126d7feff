/// Converts the histories of earlier releases to today's format, in memory and as they are read. The checker reads them without the
/// other modules, which migrate the rest of a record.
@NullMarked
package dev.ordeal.checker.migration;

import org.jspecify.annotations.NullMarked;
