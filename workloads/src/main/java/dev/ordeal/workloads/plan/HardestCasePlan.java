package dev.ordeal.workloads.plan;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Disruption.Kind;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.Quorum;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.Power;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Disruptions.Role;
import dev.ordeal.workloads.workload.Mistakes;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Works out which [hardest cases][Premise#isHardestCase] the requested faults allow, and how many held strikes they need.
public final class HardestCasePlan {
    /// How long a simulated run keeps a few nodes cut off, at most.
    public static final long LONG_ISOLATION_NANOS = 60_000_000_000L;

    /// The leader alone, the leader with followers, and a follower; or three nodes, if the leader is unknown.
    public static final int MAX_LONG_ISOLATIONS = 3;

    private static final int MAX_CRASHES = 5;

    private final Scenario scenario;
    private final RunSpec spec;
    private final ProbePlanner planner;
    private final Disruptions disruptions;
    private final @Nullable ServicePromise promise;

    HardestCasePlan(Scenario scenario, ProbePlanner planner) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.planner = planner;
        this.disruptions = new Disruptions(spec.services().nodes());
        this.promise = Goals.findServicePromise(scenario).orElse(null);
    }

    /// Finds the quorum of the cluster after so many nodes are gone for good.
    public Quorum findQuorum(int lostNodes) {
        return Quorum.of(disruptions.nodes().size(), lostNodes, promise);
    }

    /// Whether a probe can aim at the leader, and expect the other nodes to take over.
    public boolean mayReplaceLeader() {
        return planner.hasReplicas()
                && planner.knowsLeader()
                && planner.failover() != Failover.NONE;
    }

    /// Lists the sizes of the groups in which held strikes cut the leader off, besides alone.
    public List<Integer> listLeaderSides() {
        return mayReplaceLeader() && isRequested(Kind.CUT, Role.LEADER)
                ? findQuorum(0).listLeaderSides()
                : List.of();
    }

    /// Returns after how many crashes of all nodes the old leader stays down. In simulated time, each kind of change comes last before
    /// one of them. On real nodes a restart takes seconds, so the seeds of a series take the kinds in turn.
    public int countCrashesWithoutLeader() {
        int kinds = Mistakes.sampleRound(spec.workload(), spec.lacking()).changeCases().size();
        return Math.min(kinds, spec.cluster().isRealTime() ? 1 : MAX_CRASHES);
    }

    /// Whether a further crash of this kind leaves only the leader's copy of the last writes. A power failure also does the work of a
    /// kill. On real nodes, a further kill would make the most common runs much longer.
    public boolean testsLeadersCopy(Kind kind) {
        boolean isWorthwhile =
                kind == Kind.POWER_ALL
                        || !(spec.cluster().isRealTime()
                                || isRequested(Kind.POWER_ALL, Role.LEADER));
        return isWorthwhile && mayReplaceLeader() && findQuorum(0).mayOverlapInOneNode();
    }

    /// Selects the fault with which a probe may restart any one node; empty if the requested faults crash none, or only certain ones.
    public Optional<Fault> selectRestart() {
        if (planner.killsAllNodes() || isRequested(StrikeEffects.of(StrikeEffect.KILLS))) {
            return Optional.of(new Kill(Target.ONE));
        }
        return isRequested(StrikeEffects.of(StrikeEffect.KILLS, StrikeEffect.LOSES_UNSYNCED_DATA))
                ? Optional.of(new Power(Target.ONE))
                : Optional.empty();
    }

    /// Whether a requested fault has exactly these effects, and is not limited to certain nodes.
    private boolean isRequested(StrikeEffects effects) {
        return spec.faults().stream()
                .filter(fault -> !(fault instanceof AtService))
                .flatMap(fault -> SteadyCourse.draw(fault, disruptions.nodes()).stream())
                .anyMatch(course -> course.effects().equals(effects));
    }

    private boolean isRequested(Kind kind, Role role) {
        return spec.faults().stream().anyMatch(fault -> disruptions.canCause(kind, role, fault));
    }

    /// Lists the premises about hardest cases that hold as far as the plan can tell.
    Set<Premise> listPremises() {
        boolean mayProlong = scenario.rules().probes().awaitsFailover();
        Set<Premise> premises = EnumSet.of(Premise.PROBES_HARDEST_CASES);
        if (isRequested(Kind.CUT, Role.LEADER_WITH_FOLLOWERS)) {
            premises.add(Premise.CUTS_IN_HALVES);
        }
        if (selectRestart().isPresent()) {
            premises.add(Premise.RESTARTS_NODES);
        }
        if (spec.faults().stream().anyMatch(this::cutsLeaderOffAlone)) {
            premises.add(Premise.CUTS_LEADER_ALONE);
        }
        long groupCuts = mayProlong ? countHeld(Kind.CUT, Role.LEADER_WITH_FOLLOWERS) : 0;
        if (groupCuts >= findQuorum(0).listLeaderSides().size()) {
            premises.add(Premise.CUTS_LEADER_WITH_FOLLOWERS);
        }
        boolean hasRoles = planner.hasReplicas() && planner.failover() != Failover.NONE;
        if (!hasRoles || (mayProlong && planner.knowsLeader())) {
            premises.add(Premise.KEEPS_OLD_LEADER_DOWN);
        }
        if (mayProlong && hasCrashForLeadersCopy(Kind.KILL_ALL)) {
            premises.add(Premise.NEEDS_LEADERS_WRITE);
        }
        if (mayProlong && hasCrashForLeadersCopy(Kind.POWER_ALL)) {
            premises.addAll(List.of(Premise.NEEDS_LEADERS_WRITE, Premise.NEEDS_LEADERS_SYNC));
        }
        return premises;
    }

    private boolean cutsLeaderOffAlone(Fault fault) {
        return !disruptions.cutsGroups(fault) && disruptions.canCause(Kind.CUT, Role.LEADER, fault);
    }

    private boolean hasCrashForLeadersCopy(Kind kind) {
        return testsLeadersCopy(kind) && countHeld(kind, Role.LEADER) > countCrashesWithoutLeader();
    }

    private long countHeld(Kind kind, Role role) {
        ProbePlan probes = scenario.rules().probes();
        return scenario.strikes().stream()
                .filter(strike -> probes.holds(strike) && !probes.catchesUpAfter(strike))
                .map(Strike::fault)
                .filter(fault -> disruptions.canCause(kind, role, fault))
                .count();
    }
}
