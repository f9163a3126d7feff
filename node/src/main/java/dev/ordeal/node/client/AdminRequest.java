package dev.ordeal.node.client;

import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import java.util.List;
import java.util.regex.Pattern;

/// A request from an operator to the leader. Other nodes refuse it and name the leader, if known.
public sealed interface AdminRequest {
    /// The name of the member to promote, add or remove.
    String member();

    /// Transfers the leadership to this member (Raft thesis §3.10). The leader accepts no commands until the transfer has
    /// succeeded or an election time-out has passed.
    record TransferLeadership(String member) implements AdminRequest {
        public TransferLeadership {
            check(member);
        }
    }

    /// Adds a server, which must be running, to the cluster (thesis §4.2.1). The response comes when the server has caught up and
    /// has become a voter. The leader makes changes one at a time.
    record AddMember(String member, Addresses at) implements AdminRequest {
        private static final Pattern HOST_AND_PORT = Pattern.compile(".+:\\d{1,5}");

        public AddMember {
            check(member);
            if (!HOST_AND_PORT.matcher(at.peer()).matches())
                throw new IllegalArgumentException(
                        "the peer address of "
                                + member
                                + " must be HOST:PORT, not '"
                                + at.peer()
                                + "'");
        }
    }

    /// Removes this member, which may be the leader (thesis §4.2.2).
    record RemoveMember(String member) implements AdminRequest {
        public RemoveMember {
            check(member);
        }
    }

    private static void check(String member) {
        var _ = new Membership(List.of(new NodeId(member)));
    }
}
