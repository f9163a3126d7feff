package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Finds the strikes of a history that have caused an [Outage].
final class Outages {
    private final Probing probing;
    private final Calls calls;
    private final LeaderEvidence leaders;

    // Each of these is by the id of a strike.
    private final Map<Integer, List<FaultInjected>> injections;
    private final Map<Integer, Disruption> disruptionsOfSteps;
    private final Map<Integer, Long> effectSeenNanos = new HashMap<>();
    private final Map<Integer, Long> probedNanos;

    Outages(History history, Probing probing, Calls calls, LeaderEvidence leaders) {
        this.probing = probing;
        this.calls = calls;
        this.leaders = leaders;
        injections =
                history.nemesis(FaultInjected.class)
                        .collect(Collectors.groupingBy(event -> event.fault().id()));
        history.nemesis(FaultProbed.class)
                .forEach(event ->
                        effectSeenNanos.putIfAbsent(event.fault().id(), event.timeNanos()));
        disruptionsOfSteps = ProbeEvents.readDisruptions(history);
        probedNanos = ProbeEvents.readFinishedNanos(history);
    }

    /// @param strikes those that the system has felt
    List<Outage> findAll(List<StrikeRecord> strikes) {
        List<Outage> outages = new ArrayList<>();
        for (StrikeRecord strike : strikes) {
            int id = strike.fault().id();
            List<FaultInjected> own = injections.getOrDefault(id, List.of());
            Disruption ofSteps = disruptionsOfSteps.get(id);
            if (ofSteps != null) {
                // A crash is the first step. An isolation is certain only after the last one.
                long inForceNanos =
                        ofSteps.kind().isolates()
                                ? effectSeenNanos.getOrDefault(id, strike.inForceNanos())
                                : strike.inForceNanos();
                outages.add(toOutage(strike, ofSteps, inForceNanos));
            } else if (own.size() == 1) {
                Disruption.of(
                                strike.effects(),
                                strike.nodes(),
                                own.getFirst().cut(),
                                probing.nodes())
                        .ifPresent(disruption ->
                                outages.add(toOutage(strike, disruption, strike.inForceNanos())));
            }
        }
        return outages;
    }

    private Outage toOutage(StrikeRecord strike, Disruption disruption, long inForceNanos) {
        String leader = Objects.requireNonNullElse(strike.leader(), "");
        boolean hasLed =
                disruption.victims().contains(leader)
                        && leaders.whyDoubted(leader, strike.beganNanos()).isEmpty();
        long othersWroteNanos =
                calls.between(inForceNanos, strike.endedNanos()).list().stream()
                        .filter(call ->
                                call.isChange() && !disruption.victims().contains(call.node()))
                        .mapToLong(Call::toNanos)
                        .min()
                        .orElse(Long.MAX_VALUE);
        return new Outage(
                disruption,
                hasLed ? leader : "",
                strike.beganNanos(),
                inForceNanos,
                strike.endedNanos(),
                othersWroteNanos,
                probedNanos.getOrDefault(strike.fault().id(), Outage.NOT_PROBED));
    }
}
