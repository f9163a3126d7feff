/// The phase in which clients work while faults strike, and the healing that follows it.
/// Start reading at [dev.ordeal.workloads.run.load.Load].
///
/// - `TimedLoad`: ends the load at its planned time, or prolongs it for late strikes and the `Overtime`.
/// - `EpisodeLoad`: runs episodes one after the other, and ends with the last.
/// - `UpgradeLoad`: adds a `Rollout` and its probes to one of those.
/// - `Timetable`: what all loads share: the plan's timed operations and strikes, and the events that begin and end the load.
@NullMarked
package dev.ordeal.workloads.run.load;

import org.jspecify.annotations.NullMarked;
