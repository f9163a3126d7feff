package dev.ordeal.nemesis.fault;

import static dev.ordeal.checker.history.StrikeEffect.CHANGES_MEMBERS;
import static dev.ordeal.checker.history.StrikeEffect.CUTS_LINKS;
import static dev.ordeal.checker.history.StrikeEffect.ERASES_DATA;
import static dev.ordeal.checker.history.StrikeEffect.KILLS;
import static dev.ordeal.checker.history.StrikeEffect.PAUSES;
import static dev.ordeal.checker.history.StrikeEffect.STOPS;
import static dev.ordeal.checker.history.StrikeEffect.UNKNOWN;
import static dev.ordeal.checker.history.StrikeEffect.VARIES;

import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.nemesis.system.FaultDefinition;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.FaultStep.Verb;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives the effects of a fault that a system defines from its steps. The commands of its probe only look, so they add none.
final class DefinitionEffects {
    private DefinitionEffects() {}

    static StrikeEffects of(FaultDefinition fault) {
        FaultStep first = fault.steps().getFirst();
        if (isSteady(fault)) {
            return findEffects(first.action()).orElseThrow();
        }
        Stream<StrikeEffects> ofSteps =
                Stream.concat(fault.steps().stream(), fault.undo().stream())
                        .flatMap(step -> findEffects(step.action()).stream());
        return StrikeEffects.combine(Stream.concat(ofSteps, Stream.of(StrikeEffects.of(VARIES))));
    }

    /// Whether the first step takes away exactly the nodes that a strike names, and they stay away until it ends.
    private static boolean isSteady(FaultDefinition fault) {
        FaultStep first = fault.steps().getFirst();
        List<FaultStep> later = fault.steps().stream().skip(1).toList();
        return (first.role() == Role.TARGET || first.role() == Role.ALL)
                && later.stream().allMatch(step -> step.action() instanceof FaultStep.Wait)
                && isReversedBy(
                        first,
                        fault.undo().stream()
                                .filter(step -> !(step.action() instanceof FaultStep.Wait))
                                .toList());
    }

    /// Whether a step takes nodes away, and these later steps do nothing but bring them back.
    static boolean isReversedBy(FaultStep step, List<FaultStep> undo) {
        return findUndoing(step)
                .filter(undoing ->
                        undo.stream()
                                .allMatch(later ->
                                        later.action().equals(undoing)
                                                && later.role() == step.role()))
                .isPresent();
    }

    /// Finds the action that ends what a step does; empty if the step does not take nodes away.
    private static Optional<FaultStep.Action> findUndoing(FaultStep step) {
        return Optional.ofNullable(
                switch (step.action()) {
                    case Verb.KILL, Verb.STOP, Verb.WIPE -> FaultStep.start().action();
                    case Verb.PAUSE -> Verb.RESUME;
                    case FaultStep.Cut(Role from)
                            when StepEffect.cutsOffFromAll(step.role(), from) ->
                            Verb.RECONNECT;
                    default -> null;
                });
    }

    /// Empty for an action that only waits, or ends an effect.
    private static Optional<StrikeEffects> findEffects(FaultStep.Action action) {
        return Optional.ofNullable(
                switch (action) {
                    case FaultStep.Run _ -> StrikeEffects.UNKNOWN;
                    // A start kills a node that runs. Nobody knows what further arguments mean.
                    case FaultStep.Start _ ->
                            action.equals(FaultStep.start().action())
                                    ? StrikeEffects.of(KILLS)
                                    : StrikeEffects.of(KILLS, UNKNOWN);
                    case FaultStep.Cut _ -> StrikeEffects.of(CUTS_LINKS);
                    case Verb.KILL -> StrikeEffects.of(KILLS);
                    case Verb.STOP -> StrikeEffects.of(STOPS);
                    case Verb.PAUSE -> StrikeEffects.of(PAUSES);
                    case Verb.WIPE -> StrikeEffects.of(KILLS, ERASES_DATA);
                    case Verb.LEAVE -> StrikeEffects.of(CHANGES_MEMBERS);
                    case Verb.JOIN -> StrikeEffects.of(CHANGES_MEMBERS, KILLS);
                    case Verb.RESUME, Verb.RECONNECT -> null;
                    case FaultStep.Wait _ -> null;
                });
    }
}
