package dev.ordeal.search.regression;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.search.Try;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.kernel.places.PlaceName;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A moment at which today's program can get the fault of a finding. A fix may remove the call at which that fell, or add others.
///
/// @param mayWrite whether it is at a call that may write, or at the reply to one
public record MovedTrigger(Trigger trigger, boolean mayWrite) {
    /// Further events with the same name are polls or belong to other requests, unless the request itself writes with them.
    private static final int FIRST_OCCURRENCES = 3;

    private static final int FIRST_PLACES = 24;

    /// What the service of a strike with a trigger has done in a run.
    static RunTrace traceOf(Strike strike, Try run) {
        NodeId named = Objects.requireNonNull(strike.trigger()).node();
        List<NodeId> nodes = run.plan().spec().services().nodes();
        if (named != null) {
            nodes = Service.nodesNamed(named.name(), nodes);
        } else if (strike.fault() instanceof AtService aimed) {
            nodes = Service.nodesNamed(aimed.service(), nodes);
        }
        return RunTrace.at(nodes, run.outcome().trace().events(), run.plan().isApplicationTry());
    }

    /// Those that are most like the strike's own trigger come first.
    public static List<MovedTrigger> allIn(RequestTrace trace, Strike strike) {
        Trigger own = Objects.requireNonNull(strike.trigger());
        Optional<PlaceName> place = PlaceName.parse(own.event());
        if (place.isPresent()) {
            return listPlacesLike(place.get());
        }
        // A call is held or failed before it is made, and a delayed strike follows its event.
        boolean hasTwoSides = !(strike.fault() instanceof CallFault) && own.delayNanos() == 0;
        return trace.steps().stream()
                .filter(step ->
                        step.nth() <= FIRST_OCCURRENCES
                                || (step.access().mayWrite() && !trace.isLate(step)))
                .filter(step -> canStrikeAt(strike.fault(), step))
                .sorted(
                        Comparator.comparing(
                                        (Step step) -> kindOf(step.event()) != kindOf(own.event()))
                                .thenComparing(Step::onlyReads)
                                .thenComparingInt(Step::nth))
                .flatMap(step ->
                        Stream.of(own.after(), !own.after())
                                .limit(hasTwoSides && !step.onlyReads() ? 2 : 1)
                                .map(isAfter ->
                                        new MovedTrigger(
                                                step.triggerLike(own, isAfter),
                                                step.access().mayWrite())))
                .toList();
    }

    /// Lists the other places of the function, in the order in which they run. In case that has another name now, as a stripped one has after
    /// any change, some triggers wait for the same step elsewhere, or for any place.
    private static List<MovedTrigger> listPlacesLike(PlaceName place) {
        List<Trigger> triggers = new ArrayList<>();
        for (int nth = 1; nth <= FIRST_PLACES; nth++) {
            triggers.add(new Trigger(place.anyInFunction(), nth, false));
            triggers.add(
                    new Trigger(
                            nth <= FIRST_OCCURRENCES ? place.inAnyFunction() : PlaceName.ANY,
                            nth,
                            false));
        }
        return triggers.stream().map(trigger -> new MovedTrigger(trigger, false)).toList();
    }

    private static boolean canStrikeAt(Fault fault, Step step) {
        return fault == CallFault.HOLD
                ? !step.isOfDisk()
                : fault != CallFault.FAIL || Event.isOfDisk(step.event());
    }

    /// Of a stored trigger, only the name is known.
    private static Step.Kind kindOf(String event) {
        return switch (EventCatalog.verb(event)) {
            case Event.SEND, Event.CALL -> Step.Kind.CALL;
            case Event.REPLY, Event.ANSWER -> Step.Kind.REPLY;
            default -> Step.Kind.DISK;
        };
    }
}
