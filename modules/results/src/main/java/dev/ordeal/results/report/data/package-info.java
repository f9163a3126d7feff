/// What was recorded of a run, in the form in which the analyses of a report read it.
/// Start reading at [dev.ordeal.results.report.data.RunData].
@NullMarked
package dev.ordeal.results.report.data;

import org.jspecify.annotations.NullMarked;
