/// Decides whether a run has tested enough to be valid, and says what it lacks. The opportunities that it counts are in
/// [dev.ordeal.checker.reach].
/// Start reading at [dev.ordeal.checker.sufficiency.Sufficiency].
///
/// `Sufficiency` is the one rule: it lists the `Gap`s of a record, and a run without any is valid. `GapSentences` puts them into words,
/// and `Assumptions` makes the finding.
///
/// ```
/// Workload --> Mistakes --> ProbePlanner --+--> ProbePlan --> StartProbe, StrikeProbes      the runner makes opportunities
///                                          +--> Goal -------> Opportunities --> Sufficiency  the judge counts them
/// ```
///
/// - `Mistake`: its words, its `Premise`s, and in its comment the definition of an opportunity.
/// - `Disruption`: classifies an injection, for the planner, the runner and the judge alike.
/// - `Reach`: decides which strikes were felt and observed, and whether the healthy cluster answered. `AnswerThresholds` has
///   the numbers for that.
/// - `HealthyOpportunities`, `OutageOpportunities`: count on one key. They do not know which operations belong to a probe.
/// - `StrikeProbes`: holds strikes, and gives each a `CrashProbe` or a probe of `Isolations`, which also chooses the victim.
///   `ProbeTurns` runs them one at a time.
/// - `Extension`: plans the strikes that may close the gaps. In real time, `Overtime` injects them. In simulated time,
///   `ExtendedRecording` starts over with the longer plan, so that one plan is still one run.
///
/// The tests in `workloads.mutants` hold all this against a small Raft store and its mutants. `.ci/night mutants` runs each of them
/// with ten seeds, and under awkward settings.
@NullMarked
package dev.ordeal.checker.sufficiency;

import org.jspecify.annotations.NullMarked;
