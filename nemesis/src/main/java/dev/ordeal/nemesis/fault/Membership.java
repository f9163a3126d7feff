package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import dev.ordeal.nemesis.system.NodeRoles;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Changes the members of the cluster, or its leader, through the service's own calls. In the end every node has its old role again.
public record Membership(MembershipChange change) implements OwnFault {
    /// The fault that makes another node the leader. A cluster that supports it takes [#transferTo].
    public static final Membership TRANSFER = new Membership(MembershipChange.TRANSFER);

    /// The fault that keeps a node a learner. A cluster that supports it takes [#demote].
    public static final Membership DEMOTION = new Membership(MembershipChange.DEMOTE);

    /// Returns the injection that makes a node a learner until it is lifted.
    public static Injection demote(NodeId node) {
        return new Injection.Reconfigured(MembershipChange.DEMOTE, new TreeSet<>(Set.of(node)));
    }

    /// Returns the injection that makes a node the leader. Its strike completes when the node leads or after a timeout, and its probe
    /// says which. The request is repeated whenever another node leads, until the injection is lifted.
    public static Injection transferTo(NodeId node) {
        return new Injection.Reconfigured(MembershipChange.TRANSFER, new TreeSet<>(Set.of(node)));
    }

    /// Whether this is a fault of this kind, perhaps aimed at one node, that removes or demotes members.
    public static boolean takesVotes(Fault fault) {
        return AtService.unwrap(fault) instanceof Membership(MembershipChange change)
                && change.takesVotes();
    }

    /// Whether any fault may remove or demote a member, such as one with the step `leave`.
    public static boolean mayChangeVoters(Fault fault) {
        return takesVotes(fault) || fault.needs().contains(Control.MEMBERSHIP);
    }

    /// Whether a fault must leave a node alone, because it would change a role that the system has fixed.
    public static boolean spares(Fault fault, NodeId node, NodeRoles roles) {
        return switch (AtService.unwrap(fault)) {
            case Membership(var change) ->
                    change.takesVotes() ? !roles.votes(node) : !roles.mayLead(node);
            case Replacement _ -> !roles.votes(node);
            default -> false;
        };
    }

    @Override
    public Traits traits() {
        Set<Control> needs =
                switch (change) {
                    case REMOVE_ONE, SEVERAL, REPLACE -> Set.of(Control.MEMBERSHIP);
                    case REMOVE_LEADER -> Set.of(Control.MEMBERSHIP, Control.LEADER);
                    case TRANSFER -> Set.of(Control.TRANSFER);
                    case DEMOTE -> Set.of(Control.DEMOTION);
                };
        return new Traits("membership", change, new Lasting(200, 2_000), needs)
                .inBackground(true)
                .drawn(!mustBeNamed());
    }

    @Override
    public boolean mustBeNamed() {
        return change == MembershipChange.DEMOTE;
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        int all = choice.nodes().size();
        if (change == MembershipChange.REPLACE ? choice.cluster().size() == 1 : all == 1) {
            return Optional.empty();
        }
        Optional<NodeId> leader = choice.leader();
        List<NodeId> shuffled = choice.shuffled();
        List<NodeId> changing =
                switch (change) {
                    case REMOVE_ONE, REPLACE, DEMOTE -> shuffled.subList(0, 1);
                    case REMOVE_LEADER -> leader.stream().toList();
                    case TRANSFER -> {
                        leader.ifPresent(shuffled::remove);
                        yield shuffled.subList(0, 1);
                    }
                    case SEVERAL -> choice.some(shuffled, all - 1);
                };
        return Choice.hit(changing, nodes -> new Injection.Reconfigured(change, nodes));
    }
}
