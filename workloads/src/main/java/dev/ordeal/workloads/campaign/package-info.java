/// Campaigns: much work in small units, carried out by threads of this process or by other machines. Start reading at
/// [dev.ordeal.workloads.campaign.Campaign].
///
/// A `Campaign` executes small units of work, such as seed ranges, in parallel. Results hold verdicts and counts but no records; the
/// reporting process simulates a violated seed again. This keeps results small, and makes it safe to retry a unit after a machine
/// fails.
///
/// Runs on real nodes are units too (`SeveralRuns`), but each machine keeps their records.
@NullMarked
package dev.ordeal.workloads.campaign;

import org.jspecify.annotations.NullMarked;
