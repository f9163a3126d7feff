/// Writes the history of a run as it happens, and keeps the parts of it that the runner reads back.
/// Start reading at [dev.ordeal.workloads.run.recording.Recorder].
///
/// Each event goes to its file at once. The few parts that look back at the history, such as `--stop-on-violation`, keep it as bytes
/// (`EventList`), because objects would take too much memory in a long run.
@NullMarked
package dev.ordeal.workloads.run.recording;

import org.jspecify.annotations.NullMarked;
