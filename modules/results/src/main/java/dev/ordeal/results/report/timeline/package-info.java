/// What happened when in a run: faults, leaders, phases, the roles of nodes and the times of log lines.
/// Start reading at [dev.ordeal.results.report.timeline.Timeline].
@NullMarked
package dev.ordeal.results.report.timeline;

import org.jspecify.annotations.NullMarked;
