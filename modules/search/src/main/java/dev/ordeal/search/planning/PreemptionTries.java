package dev.ordeal.search.planning;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.strategy.PreemptedThreads;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Decides which tries of a store or an application preempt threads, and draws them. The first is an ordinary try that also surveys the
/// places which run. If it finds none, there are no others.
public final class PreemptionTries {
    /// They get at most one part in this many of the work.
    private static final int PARTS = 5;

    /// The index of the first preempting try; the earlier tries find the commonest bugs. It and every fifth index after it avoid those
    /// that the crowds of an application reserve with periods of 5 and 10.
    private static final int FIRST_DUE_TRY = 8;

    /// To list a place takes about as long as this many system calls.
    private static final int SYSCALLS_PER_PLACE = 20;

    /// These turns survey again, because other faults reach other code.
    private static final List<Integer> LATER_SURVEYS = List.of(4, 16, 64);

    private static final int MAX_REASONS = 2;

    private final StrikeDraws draws;
    private final ExperimentList experiments;
    private final boolean isOnlyFault;

    /// The indexes of its tries.
    private final List<Integer> turns = new ArrayList<>();

    private boolean awaitsSurvey;
    private boolean hasSurveyed;

    // The system calls of the finished tries. Surveys are counted apart, because their cost does
    // not recur.
    private final LongSummaryStatistics ownCalls = new LongSummaryStatistics();
    private final LongSummaryStatistics otherCalls = new LongSummaryStatistics();
    private long callsOfSurveys;

    /// @param experiments gets the reason if no thread can be preempted
    public PreemptionTries(StrikeDraws draws, ExperimentList experiments) {
        this.draws = draws;
        this.experiments = experiments;
        isOnlyFault = draws.space().preempts() && draws.space().base().faults().size() == 1;
    }

    /// Whether the try with this index is one of these. All are if the user has asked for no other fault.
    public boolean isDue(int index) {
        boolean isOfUse =
                draws.space().preempts() && (knowsPlaces() || !(awaitsSurvey || hasSurveyed));
        boolean isTurn = index >= FIRST_DUE_TRY && (index - FIRST_DUE_TRY) % PARTS == 0;
        return isOfUse && (isOnlyFault || (isTurn && staysWithinShare(index)));
    }

    /// Whether the preempting tries would stay within their share of the work if this try became one. An unfinished try is assumed to
    /// cost the mean of its kind.
    private boolean staysWithinShare(int index) {
        double own = callsOfSurveys + (turns.size() + 1) * ownCalls.getAverage();
        return (PARTS - 1) * own <= (index - turns.size()) * otherCalls.getAverage();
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

    /// Takes any try as soon as it is over.
    public void count(int index, Observation seen, long syscalls) {
        if (!turns.contains(index)) {
            otherCalls.accept(syscalls);
            return;
        }
        int newPlaces = listSubjects(seen, Feature.Kind.PLACE).size();
        ownCalls.accept(syscalls);
        callsOfSurveys += (long) SYSCALLS_PER_PLACE * newPlaces;
        if (awaitsSurvey) {
            awaitsSurvey = false;
            hasSurveyed = newPlaces > 0 || seen.hidesNoViolation();
            if (hasSurveyed && newPlaces == 0) {
                experiments.remark(Account.Topic.NO_PLACES, explainNoPlaces(seen));
            }
        }
    }

    private static String explainNoPlaces(Observation survey) {
        List<String> reasons = listSubjects(survey, Feature.Kind.NO_PLACES);
        return reasons.isEmpty()
                ? "no place was found in the code that ran"
                : reasons.stream().limit(MAX_REASONS).collect(Collectors.joining(", and "));
    }

    private static List<String> listSubjects(Observation seen, Feature.Kind kind) {
        return seen.behaviours().keySet().stream()
                .filter(feature -> feature.kind() == kind)
                .map(Feature::subject)
                .toList();
    }
}
