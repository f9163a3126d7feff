package dev.ordeal.workloads.search.application;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.search.strategy.Window;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/// What a survey of a replicated system has measured, beside what every try does.
///
/// @param strikeNanos the times of the load at which its faults began
/// @param leaderChanges how often the system has named another leader or term, or none, since the load began
/// @param threads the calls of the nodes after their starts
/// @param virtualSeconds the time in which those calls were made
public record SurveyFacts(
        List<Long> strikeNanos,
        long leaderChanges,
        ThreadProfile.Calls threads,
        long virtualSeconds)
        implements Serializable {

    /// Empty if the try has drawn faults.
    static Optional<SurveyFacts> measure(Scenario plan, Outcome outcome) {
        if (!plan.strikes().isEmpty() && !plan.endsFaultsAtFailover()) {
            return Optional.empty();
        }
        History history = outcome.history();
        long loadNanos = Features.phaseNanos(history, RunPhase.LOAD);
        return Optional.of(
                new SurveyFacts(
                        history.nemesis(NemesisEvent.FaultInjected.class)
                                .map(struck -> struck.timeNanos() - loadNanos)
                                .toList(),
                        history.nemesis(NemesisEvent.LeaderSeen.class)
                                .filter(seen -> seen.timeNanos() > loadNanos)
                                .count(),
                        outcome.trace().threads().calls(),
                        Math.max(1, history.endNanos() / Window.SECOND)));
    }
}
