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
import dev.ordeal.workloads.plan.Goals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Draws faults for a window throughout which the cluster has a learner: a permanent one, or a voter that is demoted for that time.
///
/// Most of these windows cut the learners off together with a minority of the voters, again and again. That side has a majority only if
/// a learner counts, in a commit, a read or an election. The other windows have any faults.
record LastingLearners(Window window) {
    private static final Fault BOTH_WAYS = new Partition(Partition.Shape.HALVES);
    private static final Fault ONE_WAY = new Partition(Partition.Shape.ONE_WAY);

    boolean isPossible() {
        return countVoters() >= 2 && (!listPermanent().isEmpty() || allows(Membership.DEMOTION));
    }

    /// Whether a cut can leave the learners with a minority that they would turn into a majority, and the other voters with a real one.
    boolean mayDecideMajority() {
        return countVoters() >= 3 && countVoters() % 2 == 1;
    }

    private int countVoters() {
        return listNodes().size() - Math.max(1, listPermanent().size());
    }

    private List<NodeId> listNodes() {
        return window.spec().services().nodes();
    }

    private List<NodeId> listPermanent() {
        return Goals.findRoles(window.spec()).learners();
    }

    private boolean allows(Fault fault) {
        return window.spec().faults().contains(fault);
    }

    List<Strike> draw() {
        Rng rng = window.rng();
        List<Strike> strikes = new ArrayList<>();
        List<NodeId> learners = listPermanent();
        long atNanos = window.fromNanos();
        if (learners.isEmpty()) {
            learners = List.of(rng.oneOf(listNodes()));
            strikes.add(
                    MemberChanges.strikeAt(
                            learners, Membership.DEMOTION, atNanos, window.lengthNanos(), rng));
            atNanos += rng.between(window.electionNanos() / 2, 2 * window.electionNanos());
        }
        List<Fault> cuts = window.faults(List.of(BOTH_WAYS, ONE_WAY)::contains);
        if (cuts.isEmpty() || !rng.percent(Weights.LEARNER_CUTS_PERCENT)) {
            strikes.addAll(new QuickSuccession(Weights.QUICK_CRASH_PERCENT).strikes(window));
            return strikes;
        }
        while (atNanos < window.toNanos()) {
            List<Strike> ofCut = drawCut(rng.oneOf(cuts), learners, atNanos);
            strikes.addAll(ofCut);
            atNanos =
                    ofCut.getLast().endNanos()
                            + rng.between(window.electionNanos() / 4, window.electionNanos());
        }
        return strikes;
    }

    /// Draws one cut, which is the last of the strikes. A cut in one direction lets nothing reach the side of the learners.
    ///
    /// Where the system has transfers, one puts the leader on that side. Another may then give the other side a leader at once, while
    /// the old one has not missed its followers yet.
    private List<Strike> drawCut(Fault fault, List<NodeId> learners, long fromNanos) {
        Rng rng = window.rng();
        List<NodeId> others = new ArrayList<>(listNodes());
        others.removeAll(learners);
        Collections.shuffle(others, rng.random());
        List<NodeId> side =
                new ArrayList<>(others.subList(0, Math.max(1, (others.size() - 1) / 2)));
        side.addAll(learners);
        others.removeAll(side);

        List<Strike> strikes = new ArrayList<>();
        long atNanos = fromNanos;
        if (allows(Membership.TRANSFER) && rng.percent(Weights.LEARNER_BESIDE_LEADER_PERCENT)) {
            strikes.add(transferTo(side.getFirst(), atNanos));
            atNanos += window.electionNanos() / 2;
            if (rng.percent(Weights.LEARNER_CUT_IN_TRANSFER_PERCENT)) {
                strikes.add(transferTo(others.getFirst(), atNanos));
                atNanos += fault.equals(ONE_WAY) ? 0 : rng.between(0, 4 * window.roundTripNanos());
            }
        }
        List<Link> links = new ArrayList<>();
        for (NodeId outside : others) {
            for (NodeId inside : side) {
                links.add(new Link(outside, inside));
                if (fault.equals(BOTH_WAYS)) {
                    links.add(new Link(inside, outside));
                }
            }
        }
        long durationNanos = rng.between(window.electionNanos(), 3 * window.electionNanos());
        strikes.add(
                window.strike(atNanos, durationNanos, fault)
                        .resolved(atNanos, Course.of(new Injection.Cut(links))));
        return strikes;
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
