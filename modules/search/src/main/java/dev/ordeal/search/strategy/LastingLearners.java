package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Draws faults for a window throughout which the cluster has a learner: a permanent one, or a voter that is demoted for that time.
///
/// Most of these windows cut the learners off together with a minority of the voters, again and again. That side has a majority only if
/// a learner counts, in a commit, a read or an election. The other windows have any faults.
public record LastingLearners(Window window) {
    private static final Fault CUT = new Partition(Partition.Shape.HALVES);
    private static final Fault ONE_WAY_CUT = new Partition(Partition.Shape.ONE_WAY);

    boolean isPossible() {
        return countVoters(window.spec()) >= 2 && canHaveLearners(window.spec());
    }

    /// Whether there can be learners, and a cut can leave them with a minority that they would turn into a majority, and the other voters
    /// with a real one.
    public static boolean mayDecideMajority(RunSpec spec) {
        int voters = countVoters(spec);
        return canHaveLearners(spec) && voters >= 3 && voters % 2 == 1;
    }

    private static boolean canHaveLearners(RunSpec spec) {
        return !listPermanent(spec).isEmpty() || spec.faults().contains(Membership.DEMOTION);
    }

    private static int countVoters(RunSpec spec) {
        return spec.services().nodes().size() - Math.max(1, listPermanent(spec).size());
    }

    private List<NodeId> listNodes() {
        return window.spec().services().nodes();
    }

    private static List<NodeId> listPermanent(RunSpec spec) {
        return Goals.findRoles(spec).learners();
    }

    private boolean allows(Fault fault) {
        return window.spec().faults().contains(fault);
    }

    public List<Strike> draw() {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        List<NodeId> learners = listPermanent(window.spec());
        long atNanos = window.fromNanos();
        if (learners.isEmpty()) {
            learners = List.of(rng.oneOf(listNodes()));
            strikes.add(
                    MemberChanges.strikeAt(
                            learners, Membership.DEMOTION, atNanos, window.lengthNanos(), rng));
            atNanos += rng.between(window.electionNanos() / 2, 2 * window.electionNanos());
        }
        if (!allows(CUT) || !rng.percent(Weights.LEARNER_CUTS_PERCENT)) {
            strikes.addAll(new QuickSuccession(Weights.QUICK_CRASH_PERCENT).strikes(window));
            return strikes;
        }
        while (atNanos < window.toNanos()) {
            List<Strike> ofCut = drawCut(learners, atNanos);
            strikes.addAll(ofCut);
            atNanos =
                    ofCut.getLast().endNanos()
                            + rng.between(window.electionNanos() / 4, window.electionNanos());
        }
        return strikes;
    }

    /// Draws one cut, which is the last of the strikes. It outlasts an election, so that clients use both sides while each has a leader.
    ///
    /// Where the system has transfers, one puts the leader on the side of the learners. That side may then be able to send but not to
    /// receive, while a second transfer moves the leadership to the other side. So the other side has a leader at once, and the old
    /// leader neither hears of it nor has missed its followers yet.
    private List<Strike> drawCut(List<NodeId> learners, long fromNanos) {
        Rng rng = window.rng();
        List<NodeId> voters = new ArrayList<>(listNodes());
        voters.removeAll(learners);
        Collections.shuffle(voters, rng.random());
        List<NodeId> side =
                new ArrayList<>(voters.subList(0, Math.max(1, (voters.size() - 1) / 2)));
        side.addAll(learners);
        boolean hasLeader =
                allows(Membership.TRANSFER) && rng.percent(Weights.LEARNER_BESIDE_LEADER_PERCENT);
        long atNanos = fromNanos + (hasLeader ? window.electionNanos() / 3 : 0);
        long durationNanos = rng.between(2 * window.electionNanos(), 3 * window.electionNanos());
        if (!hasLeader) {
            return List.of(cutOff(side, atNanos, durationNanos));
        }
        Strike transfer = transferTo(side.getFirst(), fromNanos);
        if (!allows(ONE_WAY_CUT) || !rng.percent(Weights.LEARNER_CUT_IN_TRANSFER_PERCENT)) {
            return List.of(transfer, cutOff(side, atNanos, durationNanos));
        }
        return List.of(
                transfer,
                transferTo(voters.getLast(), atNanos + Window.MILLI),
                cutInbound(side, atNanos, durationNanos));
    }

    private Strike cutOff(List<NodeId> side, long atNanos, long durationNanos) {
        return window.strike(atNanos, durationNanos, CUT)
                .resolved(atNanos, new Disruptions(listNodes()).cutOff(side));
    }

    private Strike cutInbound(List<NodeId> side, long atNanos, long durationNanos) {
        List<Link> inbound =
                Link.around(side, listNodes()).stream()
                        .filter(link -> side.contains(link.to()))
                        .toList();
        return window.strike(atNanos, durationNanos, ONE_WAY_CUT)
                .resolved(atNanos, Course.of(new Injection.Cut(inbound)));
    }

    private Strike transferTo(NodeId node, long atNanos) {
        return MemberChanges.strikeAt(
                List.of(node),
                Membership.TRANSFER,
                atNanos,
                window.electionNanos() / 4,
                window.rng());
    }
}
