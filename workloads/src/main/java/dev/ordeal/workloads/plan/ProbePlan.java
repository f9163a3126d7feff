package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.fault.Strike;
import java.util.List;
import java.util.stream.Stream;

/// The part of the [RunRules] that says which probes a run sends. A *probe* is a few ordinary operations that give a
/// [mistake][dev.ordeal.checker.reach.Mistake] an opportunity to show. One comes before the load, and the others go with strikes.
///
/// @param sendsProbes false for the drawn tries of a search and a swarm
/// @param probesFreshKeys whether probes may use keys beyond those of the load
/// @param awaitsFailover false if the user has set the pace, so that no strike may last longer than planned
/// @param heldStrikes the ids of the strikes that are not healed before their probe has finished. If such a strike isolates a node,
///     it is aimed at the leader, and lasts until the other nodes serve
public record ProbePlan(
        boolean sendsProbes,
        boolean probesFreshKeys,
        boolean awaitsFailover,
        List<Integer> heldStrikes) {
    public static final ProbePlan NONE = new ProbePlan(false, false, false, List.of());

    public ProbePlan {
        heldStrikes = List.copyOf(heldStrikes);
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
        return new ProbePlan(true, probesFreshKeys, awaitsFailover, ids);
    }
}
