package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Judges whether a record without a goal has tested enough, by the thresholds of the releases that made such records. They lack
/// the events that [Sufficiency] needs.
record OldThresholds(RunRecord run, OperationCounts operations) {
    /// @param isOnlySilence whether the only gap is that the clients got too few answers
    record Result(List<Gap> gaps, List<String> warnings, boolean isOnlySilence) {
        Result(List<Gap> gaps) {
            this(gaps, List.of(), false);
        }
    }

    Result apply() {
        History history = run.history();
        if (history.size() == 0) {
            return new Result(List.of(new Gap.NoOperations()));
        }
        List<EpisodeRecord> episodes = EpisodeRecord.allIn(history);
        List<Gap> gaps = new ArrayList<>();
        if (episodes.stream().noneMatch(EpisodeRecord::reached)) {
            Sufficiency.findKindsWithoutEffect(run).forEach(gaps::add);
        }
        if (VersionChange.isUnfinished(history)) {
            gaps.add(new Gap.UpgradeUnfinished());
        }
        gaps.addAll(operations.findGaps());
        AgedKeys.findUnreadKeys(history).ifPresent(gaps::add);
        if (!gaps.isEmpty() || run.checks().contains(Invariants.NAME)) {
            return new Result(gaps);
        }
        LoadAnswers answers = LoadAnswers.of(run);
        Optional<String> shortcoming = answers.shortcoming();
        if (shortcoming.isPresent()) {
            return new Result(List.of(new Gap.LoadFailed(shortcoming.get())));
        }
        // Each episode proves its own recovery, and a comparison of versions has no load but its
        // own.
        boolean onlyCompares =
                history.nemesis(LoadEnded.class).anyMatch(ended -> ended.arrivals() == 0)
                        && !VersionChange.allIn(history).isEmpty();
        return episodes.isEmpty() && !onlyCompares && !answers.endsAtOutage()
                ? checkSilences(Silences.of(run, new FaultPeriods(history)))
                : new Result(List.of());
    }

    private Result checkSilences(Silences silences) {
        if (silences.dominate()) {
            boolean hasSeveralStrikes = FaultCounts.of(run.history()).struck() > 1;
            Obstacle obstacle =
                    new Obstacle(
                            Obstacle.Cause.NOT_OBSERVED,
                            silences.sentence(),
                            hasSeveralStrikes ? Obstacle.SLOWER_PACE : "");
            return new Result(List.of(new Gap.Unanswered(obstacle)), List.of(), true);
        }
        List<String> warnings = new ArrayList<>();
        if (silences.areNotable()) {
            warnings.add(silences.sentence());
            Overload.in(run.history()).map(Overload::sentence).ifPresent(warnings::add);
        }
        return new Result(List.of(), warnings, false);
    }
}
