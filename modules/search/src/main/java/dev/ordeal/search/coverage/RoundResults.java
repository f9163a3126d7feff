package dev.ordeal.search.coverage;

import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.strikes.Rounds;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What has become of the rounds of a try in a store's first pass. A journal stores these components.
///
/// @param struck the purposes of the rounds whose fault took effect
/// @param late those of the rounds that lost a strike, because the cluster was still recovering from the round before
/// @param steps those that the surveys among the rounds have shown
public record RoundResults(List<String> struck, List<String> late, List<ActivityStep> steps)
        implements Serializable {
    /// Reads the results of a run; empty if none of its rounds has a purpose.
    public static Optional<RoundResults> read(Scenario plan, Outcome outcome) {
        List<Timing.Round> rounds = plan.laterRounds();
        if (rounds.stream().allMatch(round -> round.purpose().isEmpty())) {
            return Optional.empty();
        }
        Set<Integer> effective = EffectiveStrikes.listIdsIn(outcome);
        Set<Integer> overdue =
                outcome.history()
                        .nemesis(FaultSkipped.class)
                        .filter(skipped -> skipped.reason().equals(Rounds.NOT_RECOVERED))
                        .map(skipped -> skipped.fault().id())
                        .collect(Collectors.toSet());
        StepFinder finder = new StepFinder(listEvents(outcome, 0, rounds.getFirst().atNanos()));
        List<String> struck = new ArrayList<>();
        List<String> late = new ArrayList<>();
        List<ActivityStep> steps = new ArrayList<>();
        for (int i = 0; i < rounds.size(); i++) {
            String purpose = rounds.get(i).purpose();
            long fromNanos = rounds.get(i).atNanos();
            long toNanos =
                    i + 1 < rounds.size()
                            ? rounds.get(i + 1).atNanos()
                            : plan.spec().time().toNanos();
            List<Strike> strikes =
                    plan.strikes().stream()
                            .filter(it -> it.atNanos() >= fromNanos && it.atNanos() < toNanos)
                            .toList();
            if (strikes.stream().anyMatch(strike -> overdue.contains(strike.id()))) {
                late.add(purpose);
                continue;
            }
            Optional<Activity> surveyed = Activity.findSurveyedBy(purpose);
            if (surveyed.isEmpty()) {
                if (!strikes.isEmpty() && effective.contains(selectTested(strikes).id())) {
                    struck.add(purpose);
                }
                continue;
            }
            Activity activity = surveyed.get();
            if (activity == Activity.APPEND) {
                steps.addAll(finder.findInAppend());
            } else if (activity == Activity.SNAPSHOT) {
                steps.addAll(finder.findInSnapshot(listEvents(outcome, fromNanos, toNanos)));
            } else if (!strikes.isEmpty() && effective.contains(strikes.getFirst().id())) {
                Strike cause = strikes.getFirst();
                long endNanos = activity == Activity.ELECTION ? cause.endNanos() : toNanos;
                steps.addAll(
                        finder.findAfter(
                                cause,
                                activity,
                                listEvents(outcome, activity.computeBeginNanos(cause), endNanos)));
            }
        }
        return Optional.of(new RoundResults(struck, late, steps));
    }

    /// Selects the strike that a round is about: the one that waits for an event, or else the first.
    private static Strike selectTested(List<Strike> strikes) {
        return strikes.stream()
                .filter(strike -> strike.trigger() != null)
                .findFirst()
                .orElse(strikes.getFirst());
    }

    /// Lists the events between two times of the load.
    private static List<Event> listEvents(Outcome outcome, long fromNanos, long toNanos) {
        long loadNanos = Features.phaseNanos(outcome.history(), RunPhase.LOAD);
        long endNanos =
                Math.min(
                        loadNanos + toNanos, Features.phaseNanos(outcome.history(), RunPhase.HEAL));
        return outcome.trace().events().stream()
                .filter(it -> it.nanos() >= loadNanos + fromNanos && it.nanos() < endNanos)
                .toList();
    }
}
