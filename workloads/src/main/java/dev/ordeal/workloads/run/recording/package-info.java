/// Writes the history of a run as it happens, and keeps the parts of it that the runner reads back.
/// Start reading at [dev.ordeal.workloads.run.recording.Recorder].
@NullMarked
package dev.ordeal.workloads.run.recording;

import org.jspecify.annotations.NullMarked;
