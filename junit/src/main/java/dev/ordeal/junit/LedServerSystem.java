package dev.ordeal.junit;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A [TestServer] whose nodes say which of them leads. It may also be able to change its leader and its members.
final class LedServerSystem extends ServerSystem implements Membership {
    private final TestServer.Question isLeader;

    LedServerSystem(TestServer server, TestServer.Question isLeader) {
        super(server);
        this.isLeader = isLeader;
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        return NodeStatus.of(node.id(), call(() -> isLeader.ask(node, timeout)), 0, 0);
    }

    @Override
    public NodeStatus addMembersTo(NodeStatus status, Placement leader, Duration timeout)
            throws IOException {
        SortedSet<NodeId> voters =
                server.voters == null
                        ? new TreeSet<>(leader.members())
                        : list(server.voters.list(), leader, timeout);
        SortedSet<NodeId> learners =
                server.learners == null
                        ? new TreeSet<>()
                        : list(server.learners.list(), leader, timeout);
        voters.removeAll(learners);
        return status.withMembers(voters, learners);
    }

    private static SortedSet<NodeId> list(
            TestServer.MemberList members, Placement leader, Duration timeout) throws IOException {
        return call(() ->
                members.ask(leader, timeout).stream()
                        .map(NodeId::new)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Override
    public boolean change(Placement by, Change change, Duration timeout) throws Exception {
        switch (change) {
            case Change.Add add ->
                    Objects.requireNonNull(server.voters)
                            .add()
                            .request(by, add.node(), add.address(), timeout);
            case Change.Remove remove ->
                    Objects.requireNonNull(server.voters)
                            .remove()
                            .request(by, remove.node(), timeout);
            case Change.Transfer transfer ->
                    Objects.requireNonNull(server.transfer).request(by, transfer.to(), timeout);
        }
        return true;
    }

    @Override
    public boolean demote(Placement by, NodeId voter, Duration timeout) throws Exception {
        Objects.requireNonNull(server.learners).demote().request(by, voter, timeout);
        return true;
    }

    @Override
    public boolean rejoinsWithData() {
        return server.rejoinsWithData;
    }

    @Override
    public boolean changesMembersByItself() {
        return server.changesMembersByItself;
    }

    @Override
    public Optional<String> whyNoTransfer() {
        return adviseIf(server.transfer == null, "transferLeadership(…)");
    }

    @Override
    public Optional<String> whyNoRemoval() {
        return adviseIf(server.voters == null, "members(…)");
    }

    @Override
    public Optional<String> whyNoDemotion() {
        return adviseIf(server.learners == null, "learners(…)");
    }

    private Optional<String> adviseIf(boolean isMissing, String method) {
        return isMissing
                ? Optional.of("add %s to the TestServer of %s".formatted(method, name()))
                : Optional.empty();
    }
}
