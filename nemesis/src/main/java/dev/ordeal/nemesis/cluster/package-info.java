/// The port that every kind of cluster implements, the port of the hosts that run nodes, the scheduler, and the tools that hosts share.
/// The package `live` builds a cluster on such a host, from the parts in `supervision`, `logs`, `disks` and `upgrades`.
///
/// Start reading at [dev.ordeal.nemesis.cluster.Cluster].
///
/// Each of its packages depends only on those listed after it:
///
/// - `live`: `LiveCluster`, which injects and probes faults, and drives the clients.
/// - `upgrades`: what differs between two versions, and the replacement of nodes.
/// - `supervision`: starts, stops, readiness, restart policies, and the watch for nodes that end by themselves.
/// - `disks`: loop devices, and damage to files.
/// - `logs`: assertions, facts and crash sites in the output of nodes.
///
/// `FaultsInForce` computes which faults should be active in a `LiveCluster`, and a `NodeHost` (`ProcessHost`, `NetnsHost` or
/// `DockerHost`) applies them. The driver then probes each one. Decisions (docs/inside/decisions.md) explains their disks, clocks and
/// namespaces.
///
/// `EngineCalls` gives every request to the Docker engine a `Deadline`; `GuardedClient` routes docker-java through it, and
/// `AttachedCommands` the commands of attached containers. Whoever notices a failure reports an `Incident` to the cluster's
/// `Incidents`: `ContainerFaults` for helpers; `DisturbanceWatch` for nodes that someone else has paused, disconnected or, as
/// `EndOfContainer` tells from the engine's events, ended; `DiskWatch`; and `SuspensionWatch`. An incident reaches `Runner` before the
/// exception that follows from it, so the run is cut short instead of failing. In the judge, `IncidentReview` removes the evidence that
/// an incident explains. The manual (docs/reference/environment.md) has the rules.
@NullMarked
package dev.ordeal.nemesis.cluster;

import org.jspecify.annotations.NullMarked;
