/// The sentences and figures that all forms of a report share: the verdict in a line, its story, and the counts of the run.
/// Start reading at [dev.ordeal.results.report.summary.Summary].
@NullMarked
package dev.ordeal.results.report.summary;

import org.jspecify.annotations.NullMarked;
