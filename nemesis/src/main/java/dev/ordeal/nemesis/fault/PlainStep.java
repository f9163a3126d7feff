package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.util.List;
import java.util.Optional;

/// The only step of a defined fault that does just what a built-in fault does. Such a fault gets the built-in injection in place of
/// steps, so it can overlap other strikes, and every probe can use it.
public record PlainStep(FaultStep.Action action, Role role) {
    /// Empty unless the fault only kills, stops, pauses or cuts off nodes, and at most reverses that at its end.
    static Optional<PlainStep> of(FaultDefinition fault) {
        FaultStep first = fault.steps().getFirst();
        boolean isPlain =
                fault.steps().size() == 1
                        && fault.probe().isEmpty()
                        && first.action() != Verb.WIPE
                        && DefinitionEffects.isReversedBy(first, fault.undo());
        return isPlain
                ? Optional.of(new PlainStep(first.action(), first.role()))
                : Optional.empty();
    }

    /// Returns the course of a strike at these targets. It is empty if only the steps can tell which nodes they hit: the leader is
    /// unknown, or a role is limited to the target's service.
    Optional<Course> aimAt(List<NodeId> targets, Choice choice) {
        List<NodeId> cluster = choice.cluster();
        boolean ignoresServices =
                role == Role.TARGET && !action.equals(new FaultStep.Cut(Role.OTHERS));
        if (targets.isEmpty()
                || !(ignoresServices || cluster.equals(NodeId.first(cluster.size())))) {
            return Optional.empty();
        }
        List<NodeId> hit = StepEffect.findNodes(role, targets, cluster, choice.leader());
        return switch (action) {
            case Verb.KILL -> Choice.hit(hit, Injection.Killed::new);
            case Verb.STOP -> Choice.hit(hit, Injection.Stopped::new);
            case Verb.PAUSE -> Choice.hit(hit, Injection.Paused::new);
            case FaultStep.Cut _ -> Choice.hit(choice.around(hit), Injection.Cut::new);
            default -> Optional.empty();
        };
    }
}
