package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Changes the members of the cluster, or its leader, through the service's own calls. In the end every node is a member again.
public record Membership(MembershipChange change) implements OwnFault {
    @Override
    public Traits traits() {
        Set<Control> needs =
                change == MembershipChange.REMOVE_LEADER
                        ? Set.of(Control.MEMBERSHIP, Control.LEADER)
                        : Set.of(Control.MEMBERSHIP);
        return new Traits("membership", change, new Lasting(200, 2_000), needs).inBackground(true);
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
                    case REMOVE_ONE, REPLACE -> shuffled.subList(0, 1);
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
