package dev.ordeal.search.planning;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.strategy.PreemptedThreads;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Decides which tries of a store or an application preempt threads, and draws them. The first is an ordinary try that also surveys the
/// places which run. If it finds none, there are no others.
public final class PreemptionTries {
    /// They get at most one part in so many of the work.
    public static final int PARTS = 5;

    /// The tries before it find the commonest bugs of an application. Its crowds have fixed turns too, which those from here on miss.
    private static final int FIRST_DUE_TRY = 8;

    /// To list a place takes about as long as this many system calls.
    private static final int SYSCALLS_PER_PLACE = 20;

    /// These turns survey again, because other faults reach other code.
    private static final List<Integer> LATER_SURVEYS = List.of(4, 16, 64);

    private final StrikeDraws draws;
    private final boolean isOnlyFault;

    /// The indexes of its tries.
    private final List<Integer> turns = new ArrayList<>();

    private boolean awaitsSurvey;
    private boolean hasSurveyed;
    private long ownSyscalls;
    private long allSyscalls;

    public PreemptionTries(StrikeDraws draws) {
        this.draws = draws;
        isOnlyFault = draws.space().preempts() && draws.space().base().faults().size() == 1;
    }

    /// Whether another try is of use: the places are known, or a survey has yet to look for them.
    public boolean isPossible() {
        return draws.space().preempts() && (knowsPlaces() || !(awaitsSurvey || hasSurveyed));
    }

    /// Whether the next try is one of these whatever their share is, because the user has asked for no other fault.
    public boolean takesAllTries() {
        return isOnlyFault && isPossible();
    }

    /// Whether these may have a try of a planner that keeps no account of its work.
    public boolean isDue(int index) {
        boolean isWithinShare =
                index >= FIRST_DUE_TRY
                        && (index - FIRST_DUE_TRY) % PARTS == 0
                        && PARTS * ownSyscalls <= allSyscalls;
        return takesAllTries() || (isWithinShare && isPossible());
    }

    /// Claims a try, and returns how many it had before.
    public int takeTurn(int index) {
        turns.add(index);
        awaitsSurvey = !knowsPlaces();
        return turns.size() - 1;
    }

    private boolean knowsPlaces() {
        return !draws.events().places.isEmpty();
    }

    /// Draws a try that it has claimed.
    ///
    /// @param ordinaryTry draws a try with other faults
    /// @param denseLoad draws a try without faults, whose operations often overlap on a few keys
    public Candidate draw(
            int index, Rng rng, Supplier<Candidate> ordinaryTry, Supplier<Candidate> denseLoad) {
        boolean hasOtherFaults =
                !isOnlyFault
                        && (!knowsPlaces() || rng.percent(Weights.PREEMPT_BESIDE_OTHERS_PERCENT));
        Candidate base = hasOtherFaults ? ordinaryTry.get() : denseLoad.get();
        List<Strike> strikes = new ArrayList<>(base.whole().plan().strikes());
        if (knowsPlaces()) {
            Window window = draws.window(base, 0, base.endNanos(), Window.SECOND, rng);
            strikes.addAll(
                    PreemptedThreads.drawStrikes(window, base.scenario().plan().arrivals().size()));
        } else {
            // The code that starts a node would be half of the places, and runs in few tries.
            strikes.removeIf(strike -> RestartBudget.restarts(strike.fault()));
        }
        if (!knowsPlaces() || LATER_SURVEYS.contains(turns.indexOf(index))) {
            strikes.add(PreemptedThreads.planSurvey());
        }
        return base.continued(0, strikes, base.endNanos());
    }

    /// Estimates how many system calls take as long as it took a try to find its new places.
    public static long estimateCallsOfSurvey(Observation seen) {
        return SYSCALLS_PER_PLACE * countNewPlaces(seen);
    }

    private static long countNewPlaces(Observation seen) {
        return seen.behaviours().keySet().stream()
                .filter(feature -> feature.kind() == Feature.Kind.PLACE)
                .count();
    }

    /// Takes any try as soon as it is over.
    public void count(int index, Observation seen, long syscalls) {
        long cost = syscalls + estimateCallsOfSurvey(seen);
        allSyscalls += cost;
        if (!turns.contains(index)) {
            return;
        }
        ownSyscalls += cost;
        if (awaitsSurvey) {
            awaitsSurvey = false;
            hasSurveyed = countNewPlaces(seen) > 0 || seen.hidesNoViolation();
        }
    }
}
