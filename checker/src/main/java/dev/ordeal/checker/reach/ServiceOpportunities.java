package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.Connectivity;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Counts the opportunities of the [mistakes of availability][Mistake#OF_SERVICE]. An opportunity is a strike during which the other
/// nodes have served: a system with such a mistake would not have, and a held strike would have lasted until that was a violation.
final class ServiceOpportunities {
    /// How long a removed node must have run beside the members. It disrupts them only after its election timeout.
    private static final long MIN_REMOVAL_NANOS = 4_000_000_000L;

    /// The members must have served within this time before a removal ended, or they may have stopped meanwhile.
    private static final long END_OF_REMOVAL_NANOS = 2_000_000_000L;

    /// A strike that made a [ServiceCase].
    ///
    /// @param wasServed whether the other nodes served during it
    private record Trial(
            StrikeRecord strike, ServiceCase.Hit hit, boolean hitsLeader, boolean wasServed) {}

    private final History history;
    private final Goal goal;
    private final Calls calls;
    private final List<StrikeRecord> strikes;
    private final List<ServiceStretch> stretches;
    private final List<Trial> trials = new ArrayList<>();

    /// @param strikes those that the system has felt
    ServiceOpportunities(
            History history,
            Goal goal,
            Calls calls,
            List<StrikeRecord> strikes,
            LeaderEvidence leaders) {
        this.history = history;
        this.goal = goal;
        this.calls = calls;
        this.strikes = strikes;
        ServicePromise promise = goal.service();
        if (promise == null
                || Collections.disjoint(goal.probing().mistakes(), Mistake.OF_SERVICE)) {
            stretches = List.of();
            return;
        }
        stretches = ServiceStretch.listAll(history, promise);
        for (StrikeRecord strike : strikes) {
            if (!strike.hasSeveralSteps()) {
                ServiceCase.classify(promise, strike.effects(), strike.nodes(), strike.links())
                        .ifPresent(hit -> addTrial(strike, hit, leaders));
            }
        }
    }

    private void addTrial(StrikeRecord strike, ServiceCase.Hit hit, LeaderEvidence leaders) {
        String leader = Objects.requireNonNullElse(strike.leader(), "");
        boolean hitsLeader =
                hit.victims().contains(leader)
                        && leaders.whyDoubted(leader, strike.beganNanos()).isEmpty();
        long fromNanos = strike.inForceNanos() + hit.kind().settlingNanos();
        trials.add(
                new Trial(
                        strike,
                        hit,
                        hitsLeader,
                        wasServed(fromNanos, strike.endedNanos(), hit.reachable())));
    }

    /// Whether these nodes acknowledged a change in this time, and did not go on to fail all reads.
    private boolean wasServed(long fromNanos, long toNanos, List<String> nodes) {
        if (fromNanos >= toNanos) {
            return false;
        }
        Calls during =
                calls.between(fromNanos, toNanos)
                        .where(call -> call.toNanos() <= toNanos && nodes.contains(call.node()));
        Calls sinceChange = during.dropWhile(call -> !call.isChange());
        Predicate<Call> isRead = call -> call.kind().equals(Call.READ);
        return !sinceChange.isEmpty()
                && (during.any(isRead.and(Call::isServed)) || !sinceChange.any(isRead));
    }

    /// Returns the opportunities of a mistake; 0 unless availability was checked, and each case of the mistake has hit the leader.
    long count(Mistake mistake) {
        if (stretches.isEmpty()) {
            return 0;
        }
        if (mistake == Mistake.STALLS_BESIDE_REMOVED_NODE) {
            return countRemovals();
        }
        List<ServiceCase> cases = ServiceCase.listFor(mistake);
        return cases.stream().allMatch(this::wasServedAtLeader)
                ? trials.stream()
                        .filter(trial -> trial.wasServed && cases.contains(trial.hit.kind()))
                        .count()
                : 0;
    }

    /// Whether the other nodes served while this case hit the leader. If the leader is unknown, it must have hit each node.
    private boolean wasServedAtLeader(ServiceCase kind) {
        List<Trial> served =
                trials.stream()
                        .filter(trial -> trial.wasServed && trial.hit.kind() == kind)
                        .filter(trial -> kind != ServiceCase.BRIDGED || isHardestBridge(trial))
                        .toList();
        return goal.probing().premises().contains(Premise.KNOWS_LEADER)
                ? served.stream().anyMatch(Trial::hitsLeader)
                : served.stream().flatMap(trial -> trial.hit.victims().stream()).distinct().count()
                        == goal.probing().nodes().size();
    }

    /// Whether a bridge has left its victims without a majority, or the plan has no such strike.
    private boolean isHardestBridge(Trial trial) {
        Connectivity links = new Connectivity(goal.probing().nodes(), trial.strike.links());
        return !goal.probing().premises().contains(Premise.LEAVES_LEADER_IN_MINORITY)
                || !links.isMajority(links.countNeighbours(trial.hit.victims().getFirst()));
    }

    /// Counts the stretches at whose end the members served, after a node that was removed had run beside them for some time.
    private long countRemovals() {
        return stretches.stream()
                .filter(stretch -> stretch.quorum().hasRunningRemovedNode())
                .filter(stretch ->
                        wasServed(
                                Math.max(
                                        stretch.fromNanos() + MIN_REMOVAL_NANOS,
                                        stretch.toNanos() - END_OF_REMOVAL_NANOS),
                                stretch.toNanos(),
                                stretch.quorum().members()))
                .count();
    }

    /// Whether no strike may have disabled a node for good, after which the system promises nothing.
    boolean areNodesIntact() {
        return strikes.stream()
                .map(StrikeRecord::effects)
                .noneMatch(effects ->
                        Disturbances.mayLast(effects) || effects.has(StrikeEffect.STAYS_DOWN));
    }

    /// Says why a required mistake has had no opportunity.
    Gap.NoOpportunity.Reason explainLack(Mistake mistake) {
        boolean hasWaited =
                trials.stream()
                        .filter(trial ->
                                !trial.wasServed
                                        && ServiceCase.listFor(mistake).contains(trial.hit.kind()))
                        .map(Trial::strike)
                        .anyMatch(strike ->
                                strike.endedNanos() - strike.inForceNanos() > Reach.FAILOVER_NANOS);
        return hasWaited
                ? Gap.NoOpportunity.Reason.NO_SERVICE
                : Gap.NoOpportunity.Reason.PROBE_FAILED;
    }

    /// Says for how long availability was checked: in the whole load, or in the situations of a more special mistake.
    String describeExtent(Mistake mistake) {
        if (mistake == Mistake.STALLS_WITHOUT_NODE) {
            long loadNanos =
                    Math.min(history.enteredNanos(RunPhase.HEAL), history.endNanos())
                            - history.enteredNanos(RunPhase.LOAD);
            return "checked for %s of %s"
                    .formatted(measure(stretch -> true), Descriptions.length(loadNanos));
        }
        return "checked for "
                + measure(stretch ->
                        mistake == Mistake.STALLS_BESIDE_REMOVED_NODE
                                ? stretch.quorum().hasRunningRemovedNode()
                                : isDuringCaseOf(mistake, stretch));
    }

    private boolean isDuringCaseOf(Mistake mistake, ServiceStretch stretch) {
        return trials.stream()
                .filter(trial -> ServiceCase.listFor(mistake).contains(trial.hit.kind()))
                .map(Trial::strike)
                .anyMatch(strike ->
                        strike.inForceNanos() <= stretch.fromNanos()
                                && stretch.toNanos() <= strike.endedNanos());
    }

    private String measure(Predicate<ServiceStretch> isCounted) {
        return Descriptions.length(
                stretches.stream().filter(isCounted).mapToLong(ServiceStretch::lengthNanos).sum());
    }
}
