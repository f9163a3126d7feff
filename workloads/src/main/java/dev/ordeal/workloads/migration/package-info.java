/// Converts stored data of earlier releases to today's formats, in memory and as it is read. Only the reader of a format uses its
/// migration.
@NullMarked
package dev.ordeal.workloads.migration;

import org.jspecify.annotations.NullMarked;
