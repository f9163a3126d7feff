package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One fault at one kind of event, which can strike again and again.
///
/// @param isBrief whether a crashed node restarts at once
/// @param hitsAnyNode whether the fault hits a drawn node, and not the one at the event
public record EventRule(
        Window window, String event, Fault fault, Side side, boolean isBrief, boolean hitsAnyNode) {
    enum Side {
        BEFORE,
        AFTER,
        SOON_AFTER
    }

    /// Empty if none of these kinds of fault fits the event.
    public static Optional<EventRule> drawn(Window window, String event, List<String> kinds) {
        Rng rng = window.rng();
        List<List<Fault>> choices =
                kinds.stream()
                        .map(kind ->
                                window.faults(
                                        fault -> fault.kind().equals(kind) && fits(fault, event)))
                        .filter(variants -> !variants.isEmpty())
                        .toList();
        if (choices.isEmpty()) {
            return Optional.empty();
        }
        List<Fault> variants = rng.oneOf(choices);
        List<Fault> ofOne = variants.stream().filter(EventRule::hitsOne).toList();
        Fault fault =
                rng.oneOf(
                        !ofOne.isEmpty() && rng.percent(Weights.SINGLE_NODE_VARIANT_PERCENT)
                                ? ofOne
                                : variants);
        return Optional.of(drawn(window, event, fault));
    }

    /// Draws when and how long this fault strikes.
    static EventRule drawn(Window window, String event, Fault fault) {
        Rng rng = window.rng();
        if (fault instanceof CallFault) {
            return new EventRule(window, event, fault, Side.BEFORE, false, false);
        }
        List<Side> sides =
                Event.isOfDisk(event)
                        ? List.of(Side.BEFORE, Side.BEFORE, Side.AFTER, Side.AFTER, Side.SOON_AFTER)
                        : List.of(
                                Side.BEFORE,
                                Side.AFTER,
                                Side.AFTER,
                                Side.SOON_AFTER,
                                Side.SOON_AFTER);
        return new EventRule(
                window,
                event,
                fault,
                rng.oneOf(sides),
                isCrash(fault) && rng.percent(Weights.IMMEDIATE_RESTART_PERCENT),
                rng.percent(Weights.HIT_ANY_NODE_PERCENT));
    }

    EventRule hittingAnyNode(boolean isDrawn) {
        return new EventRule(window, event, fault, side, isBrief, isDrawn);
    }

    /// The node at the event takes the place of a leader.
    static boolean fits(Fault fault, String event) {
        return !fault.aimsAtTheLeader()
                && (fault != CallFault.FAIL || Event.isOfDisk(event))
                && (fault != CallFault.HOLD || Event.isMessage(event));
    }

    /// Draws the side of a crash. Most can go wrong when a message is out, or a write is not yet durable.
    static boolean isAfter(String event, Rng rng) {
        return rng.percent(
                event.startsWith("fsync ")
                        ? Weights.CRASH_AFTER_FSYNC_PERCENT
                        : Weights.CRASH_AFTER_OTHER_CALL_PERCENT);
    }

    static boolean hitsOne(Fault fault) {
        return fault.variant().split(":", 2)[0].equals("one");
    }

    static boolean isCrash(Fault fault) {
        return Weights.CRASHES.contains(fault.kind());
    }

    /// A strike at the nth such event from a time on.
    Strike strike(long atNanos, int nth) {
        Rng rng = window.rng();
        Trigger trigger = new Trigger(event, nth, side != Side.BEFORE);
        if (side == Side.SOON_AFTER) {
            trigger =
                    trigger.delayed(
                            rng.logBetween(
                                    window.roundTripNanos() / 8 + 1, 6 * window.roundTripNanos()));
        }
        Strike strike = window.strike(atNanos, duration(), fault).triggeredBy(trigger);
        return hitsAnyNode
                ? fault.aim(window.spec().services().nodes(), Optional.empty(), rng.random())
                        .map(course -> strike.resolved(atNanos, course))
                        .orElse(strike)
                : strike;
    }

    /// The first waits from the beginning of the window, and the others from any time.
    public List<Strike> strikes(long count) {
        List<Strike> strikes = new ArrayList<>(List.of(strike(window.fromNanos(), 1)));
        while (strikes.size() < count) {
            strikes.add(strike(window.anyTime(), (int) window.rng().logBetween(1, 3)));
        }
        return strikes;
    }

    private long duration() {
        Rng rng = window.rng();
        if (isBrief) {
            return Window.MILLI;
        }
        if (fault == CallFault.STARVE) {
            return rng.logBetween(Window.MILLI, 2_000 * Window.MILLI);
        }
        if (fault == CallFault.HOLD) {
            return window.anyDuration() * rng.logBetween(1, 3);
        }
        return isCrash(fault) ? window.anyDuration() : window.noticeable();
    }
}
