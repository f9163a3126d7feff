package dev.ordeal.workloads.plan;

import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.plan.Absences.Way;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Works out whether the run of a plan tests that a change of members survives restarts and snapshots, and with which of its faults.
public final class MemberPlanner {
    private final Scenario scenario;
    private final RunSpec spec;
    private final ProbePlanner planner;
    private final NodeRoles roles;
    private final List<NodeId> nodes;
    private final List<NodeId> voters;
    private final Absences absences;

    MemberPlanner(Scenario scenario, ProbePlanner planner) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.nodes = spec.services().nodes();
        this.absences = new Absences(nodes, spec.faults());
        this.planner = planner;
        this.roles = Goals.findRoles(spec);
        this.voters = roles.selectVoters(nodes);
    }

    private Optional<dev.ordeal.nemesis.system.Membership> findSystem() {
        return KnownSystems.named(spec.system())
                .filter(dev.ordeal.nemesis.system.Membership.class::isInstance)
                .map(dev.ordeal.nemesis.system.Membership.class::cast);
    }

    private boolean isChecked() {
        return scenario.checks().contains(MemberChanges.NAME);
    }

    private boolean isTurnedOff() {
        return scenario.checks().contains(RemovedNodes.NAME)
                && findSystem().filter(system -> system.changesMembersByItself()).isPresent();
    }

    /// Whether a removed node can be added again while another fault is in force.
    public boolean rejoinsWithData() {
        return findSystem().filter(system -> system.rejoinsWithData()).isPresent();
    }

    /// Selects a requested fault that takes a vote from any node, a removal if there is one.
    private Optional<Membership> selectRequestedChange() {
        return spec.faults().stream()
                .filter(fault ->
                        planner.hasReplicas() && isChecked() && Membership.takesVotes(fault))
                .flatMap(fault ->
                        fault instanceof Membership change ? Stream.of(change) : Stream.empty())
                .min(Comparator.comparing(Membership::change));
    }

    /// Selects the fault of a further strike if none of these takes a vote, because a search keeps only the faults that its plan has.
    Optional<Membership> selectMissingFault(List<Strike> strikes) {
        return selectRequestedChange()
                .filter(fault ->
                        strikes.stream().map(Strike::fault).noneMatch(Membership::takesVotes));
    }

    /// Selects the fault that the probe holds. A run either removes members or damages files, so a probe that came first would keep
    /// such faults from taking effect.
    public Optional<Membership> selectChange() {
        boolean damagesFiles = spec.needs(Control.DAMAGE_DISK) || spec.needs(Control.DAMAGE_FILES);
        return selectRequestedChange()
                .filter(requested -> !damagesFiles)
                .map(requested ->
                        requested.change() == MembershipChange.DEMOTE
                                ? requested
                                : new Membership(MembershipChange.REMOVE_ONE));
    }

    /// Whether a removal can be committed while a further node is away.
    public boolean canRemoveWithoutFollower() {
        return voters.size() > 3;
    }

    public boolean hasProbe() {
        return mayProbe() && selectChange().isPresent() && (canRestart() || canTakeFollowerAway());
    }

    private boolean mayProbe() {
        ProbePlan probes = scenario.rules().probes();
        return probes.probesPromises() && probes.awaitsFailover();
    }

    /// Selects the requested fault with which a probe cuts the leader off together with the learners; empty if the run has no such
    /// probe. It needs a learner, permanent or made for it, and three voters besides, so that the other side can elect.
    public Optional<Fault> selectCutWithLearners() {
        boolean hasLearner =
                !roles.learners().isEmpty()
                        || (voters.size() > 3
                                && selectChange().isPresent()
                                && planner.allows(Membership.DEMOTION));
        return spec.faults().stream()
                .filter(any -> hasLearner && mayProbe() && planner.hasReplicas())
                .filter(new Disruptions(nodes)::cutsGroups)
                .findFirst();
    }

    /// Whether a requested fault can restart a member.
    public boolean canRestart() {
        return aimRestart(voters, voters.getLast(), voters.getFirst()).isPresent();
    }

    private boolean canTakeFollowerAway() {
        return aimAtFollower(voters, voters.getFirst()).isPresent();
    }

    /// Aims a requested fault at all these members if one crashes the whole cluster, and else at one of them.
    ///
    /// @param changed is not restarted alone, because it would never lead if it forgot that it votes
    public Optional<Absence> aimRestart(List<NodeId> members, NodeId changed, NodeId leader) {
        return spec.faults().stream()
                .flatMap(fault -> aimAtAll(fault, new TreeSet<>(members), leader).stream())
                .findFirst()
                .or(() ->
                        listAimed(
                                        leader,
                                        away ->
                                                away.size() == 1
                                                        && members.containsAll(away)
                                                        && roles.mayLead(away.getFirst())
                                                        && !away.contains(changed))
                                .filter(absence -> absence.way() == Way.CRASH)
                                .findFirst());
    }

    private Optional<Absence> aimAtAll(Fault fault, SortedSet<NodeId> members, NodeId leader) {
        return Course.drawMany(fault, nodes, Optional.of(leader), 0)
                .filter(course -> course.steps().size() == 1 && course.nodes().containsAll(nodes))
                .flatMap(course ->
                        switch (course.steps().getFirst().injection()) {
                            case Injection.Killed _ -> Stream.of(new Injection.Killed(members));
                            case Injection.PowerLoss _ ->
                                    Stream.of(new Injection.PowerLoss(members));
                            default -> Stream.<Injection>empty();
                        })
                .findFirst()
                .map(crash ->
                        new Absence(fault, Course.of(crash), Way.CRASH, List.copyOf(members)));
    }

    /// Aims the most useful requested fault at one of these members that does not lead, but could.
    public Optional<Absence> aimAtFollower(List<NodeId> members, NodeId leader) {
        return members.stream()
                .filter(node -> !node.equals(leader) && roles.mayLead(node))
                .flatMap(node -> absences.aimAtOnly(node, leader).stream())
                .findFirst();
    }

    public Optional<Absence> aimAtLeader(NodeId leader) {
        return absences.aimAtOnly(leader, leader);
    }

    private Stream<Absence> listAimed(NodeId leader, Predicate<List<NodeId>> isWanted) {
        return spec.faults().stream()
                .flatMap(fault -> absences.aim(fault, leader, isWanted).stream());
    }

    /// Lists the mistakes about members. If a setting turns the check off, the first one stands for both.
    List<Mistake> listMistakes() {
        if (isTurnedOff()) {
            return List.of(Mistake.MEMBERS_LOST_IN_RESTART);
        }
        return isChecked() ? Mistake.OF_MEMBERS : List.of();
    }

    /// Lists the premises of those mistakes that hold.
    List<Premise> listPremises() {
        List<Premise> premises = new ArrayList<>();
        if (!isChecked()) {
            return premises;
        }
        premises.add(Premise.KEEPS_MEMBERS);
        if (selectChange().isPresent()) {
            premises.add(Premise.HOLDS_CHANGE);
        }
        if (canRestart()) {
            premises.add(Premise.RESTARTS_MEMBER);
        }
        if (canTakeFollowerAway()) {
            premises.add(Premise.TAKES_FOLLOWER_AWAY);
        }
        if (canRemoveWithoutFollower()) {
            premises.add(Premise.COMMITS_WITHOUT_NODE);
        }
        return premises;
    }
}
