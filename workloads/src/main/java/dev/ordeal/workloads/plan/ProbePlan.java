package dev.ordeal.workloads.plan;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.nemesis.fault.Strike;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The part of the [RunRules] that says which probes a run sends. A *probe* is a few ordinary operations that give a
/// [mistake][dev.ordeal.checker.reach.Mistake] an opportunity to show. One comes before the load, and the others go with strikes.
///
/// @param sendsProbes false for the drawn tries of a search and a swarm
/// @param probesFreshKeys whether probes may use keys beyond those of the load
/// @param awaitsFailover false if the user has set the pace, so that no strike may last longer than planned
/// @param probesPromises whether the run repeats requests, and holds a change of members, if its system makes promises about these
/// @param heldStrikes the ids of the strikes that are not healed before their probe has finished. If such a strike isolates a node,
///     it is aimed at the leader, and lasts until the other nodes serve
/// @param catchUpStrikes the ids of those held strikes that take a node away, so that it must catch up. The run then makes that node the
///     leader, with further strikes of the requested faults or with a transfer, and reads from it
/// @param exam null if the run has none. It does not depend on `sendsProbes`
public record ProbePlan(
        boolean sendsProbes,
        boolean probesFreshKeys,
        boolean awaitsFailover,
        boolean probesPromises,
        List<Integer> heldStrikes,
        List<Integer> catchUpStrikes,
        @JsonSetter(nulls = Nulls.SET) @Nullable ExamPlan exam) {
    /// While a node is away to catch up later, the others get this many writes, so that a system with small settings compacts its log.
    public static final int CATCH_UP_WRITES = 100;

    public static final ProbePlan NONE =
            new ProbePlan(false, false, false, false, List.of(), List.of(), null);

    public ProbePlan {
        heldStrikes = List.copyOf(heldStrikes);
        catchUpStrikes = List.copyOf(catchUpStrikes);
    }

    /// Whether this strike waits for its probe.
    public boolean holds(Strike strike) {
        return heldStrikes.contains(strike.id());
    }

    /// The same plan, in which these strikes are held too.
    public ProbePlan holding(List<Strike> strikes) {
        if (!sendsProbes) {
            return this;
        }
        List<Integer> ids =
                Stream.concat(heldStrikes.stream(), strikes.stream().map(Strike::id))
                        .distinct()
                        .sorted()
                        .toList();
        return new ProbePlan(
                true, probesFreshKeys, awaitsFailover, probesPromises, ids, catchUpStrikes, exam);
    }

    /// Whether a node must catch up after this strike.
    public boolean catchesUpAfter(Strike strike) {
        return catchUpStrikes.contains(strike.id());
    }

    /// The same plan, in which these strikes are held too, and a node must catch up after them.
    ProbePlan catchingUpAfter(List<Strike> strikes) {
        List<Integer> ids =
                Stream.concat(catchUpStrikes.stream(), strikes.stream().map(Strike::id)).toList();
        return new ProbePlan(
                sendsProbes,
                probesFreshKeys,
                awaitsFailover,
                probesPromises,
                holding(strikes).heldStrikes,
                ids,
                exam);
    }

    ProbePlan withExam(@Nullable ExamPlan other) {
        return new ProbePlan(
                sendsProbes,
                probesFreshKeys,
                awaitsFailover,
                probesPromises,
                heldStrikes,
                catchUpStrikes,
                other);
    }
}
