/// The events of a run as the rows of the page's section "What happened": faults, node events, messages, log lines and disk calls.
/// Start reading at [dev.ordeal.results.report.rows.TimelineRows].
@NullMarked
package dev.ordeal.results.report.rows;

import org.jspecify.annotations.NullMarked;
