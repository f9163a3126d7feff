package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Injection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Combines all injections in force into the desired state of nodes and links. A link is cut if any injection cuts it, and a killed process
/// is not merely paused. The disks of `unwritable` nodes take no new data.
public record DesiredState(
        SortedSet<Link> cut,
        SortedSet<NodeId> killed,
        SortedSet<NodeId> silent,
        SortedSet<NodeId> stopped,
        SortedSet<NodeId> paused,
        SortedSet<NodeId> inElectionStorm,
        SortedSet<NodeId> skewed,
        SortedSet<NodeId> unwritable) {
    public static DesiredState of(Collection<Injection> injections) {
        DesiredState desired =
                new DesiredState(
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>());
        for (Injection injection : injections) {
            var _ =
                    switch (injection) {
                        case Injection.Cut(var links) -> desired.cut.addAll(links);
                        case Injection.Killed(var nodes) -> desired.killed.addAll(nodes);
                        case Injection.Stopped(var nodes) -> desired.stopped.addAll(nodes);
                        case Injection.Silenced(var nodes) -> {
                            desired.silent.addAll(nodes);
                            yield desired.killed.addAll(nodes);
                        }
                        case Injection.AtConnections tcp -> false;
                        case Injection.Paused(var nodes) -> desired.paused.addAll(nodes);
                        case Injection.PowerLoss(var nodes) -> desired.killed.addAll(nodes);
                        case Injection.DiskFailed(var failure, int strength, var nodes) ->
                                switch (failure) {
                                    case FLIP -> desired.killed.addAll(nodes);
                                    case FULL, FAIL -> desired.unwritable.addAll(nodes);
                                    case SLOW -> false;
                                };
                        case Injection.FilesDamaged damaged ->
                                desired.killed.addAll(damaged.nodes());
                        case Injection.Impaired impaired -> false;
                        case Injection.Late late -> false;
                        case Injection.LateMessages late -> false;
                        case Injection.AtCall call ->
                                call.fault() == CallFault.FAIL
                                        && desired.unwritable.add(call.node());
                        case Injection.Preempted preempted -> false;
                        case Injection.AtOutside outside -> false;
                        case Injection.Maintained chore -> false;
                        case Injection.Steps steps -> false;
                        case Injection.Sized sized -> false;
                        case Injection.Unreachable unreachable -> false;
                        case Injection.Lost(var nodes) -> desired.killed.addAll(nodes);
                        case Injection.ClockSkew wrong -> desired.skewed.addAll(wrong.nodes());
                        case Injection.Reconfigured reconfigured -> false;
                        case Injection.Storm(var nodes) -> desired.inElectionStorm.addAll(nodes);
                    };
        }
        return desired;
    }

    /// The state that a probe of `injection` must find, given the injections in force: it is effective, or it has ended.
    public static DesiredState expected(
            Collection<Injection> inForce, Injection injection, boolean effective) {
        List<Injection> injections = new ArrayList<>(inForce);
        if (effective) {
            injections.add(injection);
        } else {
            injections.remove(injection);
        }
        return of(injections);
    }

    /// Whether some node is down, cut off from another, or unable to write.
    public boolean hindersStarts() {
        return !(cut.isEmpty()
                && killed.isEmpty()
                && stopped.isEmpty()
                && paused.isEmpty()
                && unwritable.isEmpty());
    }

    public Life life(NodeId node) {
        return killed.contains(node) || stopped.contains(node)
                ? Life.DEAD
                : paused.contains(node) ? Life.PAUSED : Life.RUNNING;
    }
}
