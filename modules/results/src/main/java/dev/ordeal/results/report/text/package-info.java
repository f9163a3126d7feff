/// The report for a terminal.
/// Start reading at [dev.ordeal.results.report.text.TextReport].
@NullMarked
package dev.ordeal.results.report.text;

import org.jspecify.annotations.NullMarked;
