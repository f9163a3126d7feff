package dev.ordeal.search.planning;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.coverage.HeaderMask;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a survey of a replicated system has measured, beside what every try does.
///
/// @param strikeNanos the times of the load at which its faults began
/// @param leaderChanges how often the system has named another leader or term, or none, since the load began
/// @param electionNanos the time from its first fault until the system named another leader; 0 if it never did
/// @param servedAtEnd whether an operation from the last second of the load succeeded
/// @param threads the calls of the nodes after their starts
/// @param virtualSeconds the time in which those calls were made
/// @param mask of the headers of its messages
public record SurveyFacts(
        List<Long> strikeNanos,
        long leaderChanges,
        long electionNanos,
        boolean servedAtEnd,
        ThreadProfile.Calls threads,
        long virtualSeconds,
        HeaderMask mask)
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
                        measureElection(history),
                        hasServedInSecondBefore(loadNanos + plan.spec().time().toNanos(), history),
                        outcome.trace().threads().calls(),
                        Math.max(1, history.endNanos() / Window.SECOND),
                        HeaderMask.learn(
                                outcome.trace().events(),
                                history.nemesis(NemesisEvent.FaultInjected.class)
                                        .mapToLong(NemesisEvent::timeNanos)
                                        .findFirst()
                                        .orElse(history.endNanos()))));
    }

    private static boolean hasServedInSecondBefore(long endNanos, History history) {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == dev.ordeal.checker.history.Outcome.OK)
                .mapToLong(history::invokedNanos)
                .anyMatch(nanos -> nanos >= endNanos - Window.SECOND && nanos < endNanos);
    }

    private static long measureElection(History history) {
        NemesisEvent.FaultInjected first =
                history.nemesis(NemesisEvent.FaultInjected.class).findFirst().orElse(null);
        if (first == null || !first.fault().variant().equals("leader")) {
            return 0;
        }
        String former =
                history.nemesis(NemesisEvent.LeaderSeen.class)
                        .filter(seen ->
                                seen.timeNanos() <= first.timeNanos() && seen.leader() != null)
                        .reduce((earlier, later) -> later)
                        .map(NemesisEvent.LeaderSeen::leader)
                        .orElse("");
        return history.nemesis(NemesisEvent.LeaderSeen.class)
                .filter(seen ->
                        seen.timeNanos() > first.timeNanos()
                                && seen.leader() != null
                                && !former.equals(seen.leader()))
                .mapToLong(seen -> seen.timeNanos() - first.timeNanos())
                .findFirst()
                .orElse(0);
    }
}
