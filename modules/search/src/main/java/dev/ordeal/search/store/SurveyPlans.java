package dev.ordeal.search.store;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes the plans of the [Surveys].
record SurveyPlans(Space space, Swarm swarm) {
    /// The load before the first fault.
    private static final long HEALTHY_NANOS = 2 * SECOND;

    /// A system whose failover takes longer is taken to have none.
    private static final long MAX_FAULT_NANOS = 20 * SECOND;

    private static final int DENSE_RATE = 80;
    private static final int LATER_RATE = 16;
    private static final int KEYS = 5;
    private static final int ORDINARY_OPERATIONS = 30;

    private static final int QUIET_ELECTIONS = 2;

    /// Takes the leader away until another node serves; where no leader is known, each of three nodes in turn.
    Candidate planFailover(int nodes) {
        Fault fault = selectFault(nodes).orElse(null);
        if (fault == null) {
            return planShortLoad(nodes);
        }
        Rng rng = Rng.of(space.base().seed(), 0);
        List<NodeId> ids = space.base().services().nodes().subList(0, nodes);
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < (fault.aimsAtTheLeader() ? 1 : Math.min(3, nodes)); i++) {
            Strike strike = new Strike(0, HEALTHY_NANOS, MAX_FAULT_NANOS, fault, rng.seed());
            strikes.add(fault.aimsAtTheLeader() ? strike : strike.aimAt(ids.get(i), ids));
        }
        Candidate calm =
                planLoad(nodes, HEALTHY_NANOS + strikes.size() * (MAX_FAULT_NANOS + HEALTHY_NANOS));
        Scenario plan = calm.continued(0, strikes, calm.endNanos()).whole();
        return new Candidate(
                plan.withTiming(Objects.requireNonNull(plan.timing()).endingFaultsAtFailover()),
                calm.endNanos());
    }

    /// Selects the mildest fault that causes a failover; empty if the system can have none.
    private Optional<Fault> selectFault(int nodes) {
        return Stream.of("pause leader", "partition leader", "kill leader", "pause one", "kill one")
                .map(Faults::named)
                .filter(space.faults(nodes)::contains)
                .findFirst()
                .filter(fault ->
                        nodes > 1
                                && (fault.aimsAtTheLeader()
                                        || !space.base().services().areNamed()));
    }

    /// The time of the load in which only the events of ordinary operations show. The rest of the dense load may already cause snapshots.
    long computeOrdinaryNanos() {
        return space.either(
                Space.Part.RATE, HEALTHY_NANOS, ORDINARY_OPERATIONS * SECOND / DENSE_RATE);
    }

    Candidate planShortLoad(int nodes) {
        return planLoad(nodes, HEALTHY_NANOS);
    }

    /// Begins with a dense load, in which each kind of operation can succeed even if only the leader serves. The rest only has to notice
    /// when the cluster answers again.
    private Candidate planLoad(int nodes, long lengthNanos) {
        Candidate dense = swarm.calm(nodes, lengthNanos, DENSE_RATE, KEYS);
        List<Arrival> all = dense.whole().plan().arrivals();
        int step = space.either(Space.Part.RATE, 1, DENSE_RATE / LATER_RATE);
        return new Candidate(
                dense.whole()
                        .withArrivals(
                                IntStream.range(0, all.size())
                                        .filter(i ->
                                                i % step == 0
                                                        || all.get(i).atNanos() < HEALTHY_NANOS)
                                        .mapToObj(all::get)),
                dense.endNanos());
    }

    /// Has no operations for the time of two failovers, so that only its heartbeats keep the leader in office. A short load comes before and after.
    Candidate planSlackSurvey(int nodes, long electionNanos) {
        long endNanos = SECOND + QUIET_ELECTIONS * electionNanos;
        Candidate calm = swarm.calm(nodes, endNanos + SECOND, 2 * LATER_RATE, KEYS);
        Scenario plan = calm.whole();
        return new Candidate(
                plan.withArrivals(
                        plan.plan().arrivals().stream()
                                .filter(arrival ->
                                        arrival.atNanos() < SECOND
                                                || arrival.atNanos() >= endNanos)),
                calm.endNanos());
    }
}
