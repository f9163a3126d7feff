package dev.ordeal.nemesis.fault;

import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.Service;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// What planners need to know of a [FaultDefinition]. Its kind is the name of the definition, and its variant is the target:
/// `failover leader`. The cluster gets the steps from its system.
///
/// @param disruptsOthers whether its steps also take away nodes or links of other nodes than the target
/// @param effect what its steps leave in force; null unless a built-in fault could do the same
/// @param effects all that its steps may do
/// @param plainStep null unless a built-in injection can replace its steps
public record DefinedFault(
        String kind,
        Target target,
        Set<Control> needs,
        List<String> services,
        boolean disruptsOthers,
        @Nullable StepEffect effect,
        StrikeEffects effects,
        @Nullable PlainStep plainStep)
        implements Fault {

    private static final Lasting LASTING = new Lasting(500, 2_000);

    public static DefinedFault of(FaultDefinition definition) {
        Target target = Target.valueOf(definition.at().name());
        Set<Control> needs = EnumSet.copyOf(target.needs(Control.STEPS));
        boolean disruptsOthers = false;
        for (FaultStep step : definition.allSteps()) {
            Set<Control> ofAction = controlsFor(step.action());
            needs.addAll(ofAction);
            if (step.role() == Role.LEADER || step.role() == Role.FOLLOWER) {
                needs.add(Control.LEADER);
            }
            disruptsOthers |= step.role() != Role.TARGET && !ofAction.isEmpty();
        }
        return new DefinedFault(
                definition.name(),
                target,
                Set.copyOf(needs),
                definition.services(),
                disruptsOthers,
                StepEffect.of(definition).orElse(null),
                DefinitionEffects.of(definition),
                PlainStep.of(definition).orElse(null));
    }

    /// Returns the same fault with another target.
    DefinedFault at(Target other) {
        return new DefinedFault(
                kind, other, needs, services, disruptsOthers, effect, effects, plainStep);
    }

    private static Set<Control> controlsFor(FaultStep.Action action) {
        return switch (action) {
            case FaultStep.Run run -> Set.of();
            case FaultStep.Wait wait -> Set.of();
            case FaultStep.Start start -> Set.of(Control.KILL);
            case FaultStep.Cut(Role from) ->
                    from == Role.LEADER || from == Role.FOLLOWER
                            ? Set.of(Control.CUT, Control.LEADER)
                            : Set.of(Control.CUT);
            case FaultStep.Verb verb ->
                    switch (verb) {
                        case KILL -> Set.of(Control.KILL);
                        case STOP -> Set.of(Control.KILL, Control.STOP);
                        case PAUSE, RESUME -> Set.of(Control.PAUSE);
                        case WIPE -> Set.of(Control.KILL, Control.REPLACE_DISK);
                        case RECONNECT -> Set.of(Control.CUT);
                        case LEAVE, JOIN -> Set.of(Control.KILL, Control.MEMBERSHIP);
                    };
        };
    }

    @Override
    public String variant() {
        return OwnFault.word(target);
    }

    @Override
    public boolean aimsAtTheLeader() {
        return target == Target.LEADER;
    }

    @Override
    public Lasting lasting() {
        return LASTING;
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        return aim(nodes, nodes, leader, random);
    }

    /// @param nodes those that it may hit
    /// @param cluster all nodes, from which it may cut them off
    Optional<Course> aim(
            List<NodeId> nodes,
            List<NodeId> cluster,
            Optional<NodeId> leader,
            RandomGenerator random) {
        List<NodeId> candidates =
                services.isEmpty()
                        ? nodes
                        : services.stream()
                                .flatMap(service -> Service.nodesNamed(service, nodes).stream())
                                .toList();
        Choice choice =
                new Choice(candidates, cluster, leader.filter(candidates::contains), random);
        List<NodeId> victims = target.victims(choice);
        return Optional.ofNullable(plainStep)
                .flatMap(step -> step.aimAt(victims, choice))
                .or(() ->
                        Choice.hit(
                                victims,
                                targets ->
                                        new Injection.Steps(
                                                kind,
                                                targets,
                                                disruptsOthers
                                                        ? new TreeSet<>(candidates)
                                                        : targets)));
    }
}
