/// What a record says about the run itself, such as its episodes, its versions, and the times of its faults. Checks and reports read these.
/// Start reading at [dev.ordeal.checker.events.FaultPeriods].
@NullMarked
package dev.ordeal.checker.events;

import org.jspecify.annotations.NullMarked;
