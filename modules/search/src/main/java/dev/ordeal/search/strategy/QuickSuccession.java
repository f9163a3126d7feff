package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;

/// Fills a window with short strikes, each soon after the one before, so that most hit a cluster that is still recovering. It suits
/// systems whose every second is expensive: the other strategies wait for events, and leave most of their window calm.
///
/// @param crashPercent the share of its strikes that crash a node
public record QuickSuccession(int crashPercent) implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return window.minority() > 0 && !window.spec().testsApplication()
                ? Weights.QUICK_SUCCESSION
                : 0;
    }

    /// Empty also if the user has set the pace.
    @Override
    public List<Strike> strikes(Window window) {
        List<List<Fault>> crashes = listVariants(window, Weights.QUICK_CRASHES);
        List<List<Fault>> isolations = listVariants(window, Weights.QUICK_ISOLATIONS);
        List<Strike> strikes = new ArrayList<>();
        if ((crashes.isEmpty() && isolations.isEmpty()) || window.pace() != null) {
            return strikes;
        }
        Rng rng = window.rng();
        long electionNanos = window.electionNanos();
        long atNanos = window.fromNanos() + rng.logBetween(electionNanos / 10, electionNanos);
        while (atNanos < window.toNanos()) {
            boolean isCrash =
                    isolations.isEmpty() || (!crashes.isEmpty() && rng.percent(crashPercent));
            Fault fault = rng.oneOf(rng.oneOf(isCrash ? crashes : isolations));
            // After a strike that is too short for an election, the cluster needs less time to
            // answer again.
            boolean mayCauseElection = rng.percent(Weights.QUICK_LONG_STRIKE_PERCENT);
            long durationNanos =
                    mayCauseElection
                            ? rng.logBetween(electionNanos / 2, 2 * electionNanos)
                            : rng.logBetween(10 * Window.MILLI, electionNanos / 2);
            Strike strike = window.strike(atNanos, durationNanos, fault);
            strikes.add(isCrash ? maybeDeferToDiskCall(strike, window) : strike);
            atNanos +=
                    durationNanos
                            + rng.logBetween(
                                    electionNanos / 10, electionNanos / (mayCauseElection ? 1 : 3));
        }
        return strikes;
    }

    /// Defers some crashes to the next write or fsync of an operation. The restart costs the same, and the crash can also tear a write.
    /// Sometimes that call fails instead, after which most programs exit too.
    private static Strike maybeDeferToDiskCall(Strike crash, Window window) {
        Rng rng = window.rng();
        List<Fault> ofOneNode = new ArrayList<>(window.faultsOfOne(Weights.CRASHES));
        ofOneNode.addAll(window.faults(CallFault.FAIL::equals));
        if (ofOneNode.isEmpty() || !rng.percent(Weights.QUICK_CRASH_AT_DISK_CALL_PERCENT)) {
            return crash;
        }
        Fault fault = rng.oneOf(ofOneNode);
        return window.events()
                .ofOperationsOnDisk(rng)
                .map(event ->
                        window.strike(crash.atNanos(), crash.durationNanos(), fault)
                                .triggeredBy(
                                        new Trigger(
                                                event,
                                                1,
                                                fault != CallFault.FAIL
                                                        && EventRule.isAfter(event, rng))))
                .orElse(crash);
    }

    /// Lists the variants of each of these kinds that the window has.
    private static List<List<Fault>> listVariants(Window window, List<String> kinds) {
        return kinds.stream()
                .map(kind -> window.faults(List.of(kind), QuickSuccession::restartsOneAtMost))
                .filter(variants -> !variants.isEmpty())
                .toList();
    }

    private static boolean restartsOneAtMost(Fault fault) {
        return !RestartBudget.restarts(fault)
                || EventRule.hitsOne(fault)
                || fault.aimsAtTheLeader();
    }
}
