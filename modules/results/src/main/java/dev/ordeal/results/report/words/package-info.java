/// Formats the times, counts, operations and tables that all parts of a report show.
/// Start reading at [dev.ordeal.results.report.words.Descriptions].
@NullMarked
package dev.ordeal.results.report.words;

import org.jspecify.annotations.NullMarked;
