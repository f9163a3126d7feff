/// Converts the journals, corpora and shards of earlier releases to today's formats, in memory and as they are read. Only the reader of
/// a format uses its migration.
@NullMarked
package dev.ordeal.search.migration;

import org.jspecify.annotations.NullMarked;
