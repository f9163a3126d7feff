/// Runs plans: in the simulator, in virtual time, or on real nodes. No other package starts a run. Start reading at [Executor].
///
/// There is an `Executor` for simulation, for `ordeal sim` and for real nodes. It runs a plan with a record (`Session`) or without one
/// (`Outcome`).
///
/// One JVM executes many runs in sequence, and loads the tool only once (`KeptClasses`). After a run that loads a plugin or a
/// third-party client, the classes are reloaded, and the JVM is replaced after twenty reloads. Nodes always load their classes afresh,
/// as processes do. Runs must not affect each other:
///
/// - the tool keeps mutable static state in a `ProcessLocal`;
/// - each simulated process has its own copy of the JDK's static state (`ProcessStatics`), and `LeftOvers` removes the rest;
/// - the JDK's one-time initialization consumes no virtual time and no random numbers;
/// - a violation is confirmed in a fresh JVM.
@NullMarked
package dev.ordeal.workloads.execute;

import org.jspecify.annotations.NullMarked;
