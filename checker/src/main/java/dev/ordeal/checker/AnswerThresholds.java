package dev.ordeal.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Judges the answers of a load by the thresholds of [LoadAnswers] and [Silences]. They apply to records without a goal,
/// and to runs whose checks make their own requests, such as episodes and upgrades.
record AnswerThresholds(RunRecord run) {
    Shortfall addTo(List<String> otherReasons) {
        History history = run.history();
        FaultPeriods periods = new FaultPeriods(history);
        LoadAnswers answers =
                new LoadAnswers(
                        history,
                        periods,
                        run.ownChecks().isEmpty() && CheckRole.areOnlyOfProgress(run.checks()));
        List<String> reasons =
                otherReasons.isEmpty() ? answers.shortcoming().stream().toList() : otherReasons;
        // Each episode proves its own recovery, and a comparison of versions has no load but its
        // own.
        boolean onlyCompares =
                history.nemesis(LoadEnded.class).anyMatch(ended -> ended.arrivals() == 0)
                        && !VersionChange.allIn(history).isEmpty();
        return EpisodeRecord.allIn(history).isEmpty() && !onlyCompares && !answers.endsAtOutage()
                ? with(reasons, Silences.of(run, periods))
                : new Shortfall(reasons, List.of(), false);
    }

    private Shortfall with(List<String> otherReasons, Silences silences) {
        Optional<Overload> overload = Overload.in(run.history());
        List<String> reasons = new ArrayList<>(otherReasons);
        if (silences.areNotable() || (overload.isPresent() && !silences.isEmpty())) {
            reasons.add(silences.sentence());
            overload.map(Overload::sentence).ifPresent(reasons::add);
        }
        if (!otherReasons.isEmpty()) {
            return new Shortfall(reasons, List.of(), false);
        }
        if (!silences.dominate()) {
            return new Shortfall(List.of(), silences.areNotable() ? reasons : List.of(), false);
        }
        if (overload.isEmpty() && FaultCounts.of(run.history()).struck() > 1) {
            reasons.add(
                    "if the system needs longer to recover, leave more time between faults, as with --pace 2s,30s");
        }
        return new Shortfall(reasons, List.of(), true);
    }
}
