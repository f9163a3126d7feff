package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// What the steps of a defined fault do to the cluster, if a built-in fault does the same. Such a fault gets the same probes.
///
/// @param role the nodes that it hits
public record StepEffect(Kind kind, Role role) {
    public enum Kind {
        /// The nodes stay cut off from all others until the fault is undone.
        CUT,
        /// The nodes stay paused until the fault is undone.
        PAUSE,
        /// The first step kills the nodes, and no step deletes their data.
        KILL
    }

    /// Classifies the steps of a fault. Commands and waits are passed over, because Ordeal cannot know what a command does.
    static Optional<StepEffect> of(FaultDefinition fault) {
        FaultStep first = fault.steps().getFirst();
        if (first.action() == Verb.KILL
                && fault.allSteps().stream().noneMatch(step -> step.action() == Verb.WIPE)) {
            return Optional.of(new StepEffect(Kind.KILL, first.role()));
        }
        List<StepEffect> inForce = new ArrayList<>();
        for (FaultStep step : fault.steps()) {
            switch (step.action()) {
                case FaultStep.Run run -> {}
                case FaultStep.Wait wait -> {}
                case FaultStep.Cut(Role from) when cutsOffFromAll(step.role(), from) ->
                        inForce.add(new StepEffect(Kind.CUT, step.role()));
                case Verb.PAUSE -> inForce.add(new StepEffect(Kind.PAUSE, step.role()));
                case Verb.RECONNECT -> inForce.remove(new StepEffect(Kind.CUT, step.role()));
                case Verb.RESUME -> inForce.remove(new StepEffect(Kind.PAUSE, step.role()));
                default -> {
                    return Optional.empty();
                }
            }
        }
        return inForce.size() == 1 ? Optional.of(inForce.getFirst()) : Optional.empty();
    }

    static boolean cutsOffFromAll(Role role, Role from) {
        return from == Role.ALL || (role == Role.TARGET && from == Role.OTHERS);
    }

    /// Returns the nodes that a strike at these targets hits; none if that depends on a leader that is unknown.
    public List<NodeId> findNodes(
            Collection<NodeId> targets, List<NodeId> nodes, Optional<NodeId> leader) {
        return findNodes(role, targets, nodes, leader);
    }

    static List<NodeId> findNodes(
            Role role, Collection<NodeId> targets, List<NodeId> nodes, Optional<NodeId> leader) {
        List<NodeId> others = new ArrayList<>(nodes);
        Collections.rotate(others, -nodes.indexOf(targets.iterator().next()));
        others.removeAll(targets);
        return switch (role) {
            case TARGET -> List.copyOf(targets);
            case ALL -> nodes;
            case OTHERS -> others;
            case OTHER -> others.stream().limit(1).toList();
            case LEADER -> leader.stream().toList();
            case FOLLOWER ->
                    leader.stream()
                            .flatMap(known -> others.stream().filter(node -> !node.equals(known)))
                            .limit(1)
                            .toList();
        };
    }
}
