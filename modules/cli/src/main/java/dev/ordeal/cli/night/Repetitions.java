package dev.ordeal.cli.night;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Chooses the bugs of earlier nights whose seeds and plans a night repeats, and collects which of them have passed.
final class Repetitions {
    private final Progress begun;
    private final Map<String, Boolean> passedById;

    Repetitions(Progress begun) {
        this.begun = begun;
        passedById = new LinkedHashMap<>(begun.repetitions());
    }

    /// The bugs of a campaign that are not gone. A night may not have room for all, so those that have waited longest come first.
    List<Sightings> due(Campaign campaign) {
        return begun.before().all().stream()
                .filter(bug -> bug.campaign().equals(campaign.name()) && !bug.count().gone())
                .sorted(
                        Comparator.<Sightings, Boolean>comparing(bug -> bug.trail().passed())
                                .thenComparing(bug -> bug.trail().repeatedOn()))
                .toList();
    }

    void note(Sightings bug, boolean passed) {
        passedById.merge(bug.signature().id(), passed, Boolean::logicalAnd);
    }

    /// Notes the result for the bugs that this seed has shown before, if there are any.
    void noteSeed(Turn turn, Scenario plan, Judgement judgement) {
        long seed = plan.spec().seed();
        if (!turn.seeds().failed().contains(seed)) {
            return;
        }
        turn.tested().countRepeated();
        String revision = begun.night().revision();
        for (Sightings bug : due(turn.campaign())) {
            if (bug.seeds().contains(seed)) {
                boolean isLuck =
                        plan.spec().cluster().isRealTime()
                                && !revision.isEmpty()
                                && revision.equals(bug.count().last().revision());
                note(
                        bug,
                        !isLuck
                                && !(judgement.verdict() instanceof Verdict.Undecided)
                                && BugId.of(bug.signature()).findIn(judgement).isEmpty());
            }
        }
    }

    Map<String, Boolean> results() {
        return passedById;
    }
}
