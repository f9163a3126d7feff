/// Faults and strikes as data. A [dev.ordeal.nemesis.fault.Fault] says what goes wrong, a [dev.ordeal.nemesis.fault.Strike] when,
/// and an [dev.ordeal.nemesis.fault.Injection] at which nodes. The nodes are chosen only when it strikes, because only then the
/// leader is known. All of it is pure.
///
/// A `FaultDefinition` is a list of `FaultStep`s, which `FaultReader` makes from `ordeal.yaml`. Planners see it as a `DefinedFault`,
/// and a plan stores only its name and its target. On the cluster, `DefinedFaults` gives each strike a `StepRun`, and `StepTurns` keeps
/// other faults away while steps run. `wipe` and `replacement` are two built-in definitions.
@NullMarked
package dev.ordeal.nemesis.fault;

import org.jspecify.annotations.NullMarked;
