/// The one loop that runs many plans: a [Search] takes them from a [PlanSource]. The packages below are the source of `ordeal explore`.
///
/// All commands that run several plans share this loop, with its budget, cancellation, ordering of results and distribution. They
/// differ in their `PlanSource`, in their thresholds for `Tally`, which decides what a series of tries proves, and in what they print.
/// A `Try` that fails is run once more. docs/inside/search.md has the schedule of a search.
///
/// - `guided`: `ordeal explore` (docs/reference/explore.md). `GuidedPlans` is pure: its `TryPlanner` draws a plan from the seed, the
///   number of the try and earlier generations. `Exploration` writes the `Journal`.
/// - `planning`: what the two planners share. `store` has the `StorePlanner`, which gives each try one `TryKind`, and
///   `application.planner` has the `ApplicationPlanner`.
/// - `trace`: the typed `Step`s of a request, with the `Access` that a decoder states for each call: what it may read and write, and
///   its transaction. `SurveyTraces` tells a request's work from polls. The first pass, the serial check, causes and retests all choose
///   their faults from them.
/// - `application`: the episodes of an application. A `Survey` gives the `Profile` of its operations, `Ranking` lists the
///   `Experiment`s, `Passes` hands them out, and `EpisodeDesigns` makes an `Episode` of each, which `EpisodeRunner` runs. `Grid` and
///   `BurstPlan` plan crowds. `Primaries` finds the roles in the survey, and `Roles` resolves them when a fault strikes.
/// - `serial`: the tries of the serial check (docs/inside/checking.md), which `applicationchecks.serial` checks from the history alone.
/// - `experiment`: the `ExperimentList`, with one state for each experiment and anomaly. The verdict, `SummaryRows`, shards and the
///   next night read its `Account`.
/// - `strategy`: one `FaultStrategy` for each way to place faults, and all `Weights`.
/// - `cause`: `CauseExperiments`, which repeats the episode of a finding with one thing changed. A report takes its cause from that
///   `TestedCause`, or from the experiment of a serial finding.
/// - `coverage`: the `Feature`s of a run, and the `Corpus` of plans that showed rare ones.
/// - `triage`: `BugId`, the two shrinkers, and `Triage`, which shrinks, explains and confirms a violation.
/// - `regression`: the files of `ordeal keep`, and `Retest`.
@NullMarked
package dev.ordeal.search;

import org.jspecify.annotations.NullMarked;
