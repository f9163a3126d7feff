/// Tests the cause of a finding: repeats its one episode with one thing changed, and moves its fault from event to event. Start reading
/// at [dev.ordeal.search.cause.CauseExperiments].
@NullMarked
package dev.ordeal.search.cause;

import org.jspecify.annotations.NullMarked;
