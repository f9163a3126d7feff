/// The plan of a run: its specification, and the operations and strikes drawn from its seed. The package uses no clock, thread or
/// file. Start reading at [RunSpec], then [RunPlan].
///
/// A plan is a `Scenario`, saved as `plan.json`. It lists every operation and strike rather than just the seed, so it can be shrunk,
/// and replayed after the planner has changed. Its `RunRules` say what counts as a failure (`Judging`), how long the run waits
/// (`Waits`), and what else it does differently (`RunSettings`).
///
/// `PlanMigration` converts an older file as it is read. An old plan keeps its operations and faults, and today's runner runs it.
///
/// From 50,000 operations on, a plan holds them as bytes (`ArrivalList`), and `PlanText` streams them to and from `plan.json`.
@NullMarked
package dev.ordeal.workloads.plan;

import org.jspecify.annotations.NullMarked;
