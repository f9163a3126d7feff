package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/// Changes the members for the steps `leave` and `join`, and for permanent learners. It repeats each request until the leader's list of members shows the change,
/// because responses get lost and leaders change. Blocks.
record MemberSteps(Membership system, NodeHost host, StepRoles roles) {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    /// How long a node's start is put off until it has been added.
    static final Duration ADD_BEFORE_START = Duration.ofSeconds(6);

    /// The time for a change to reach all nodes. After a removal, one that still had the old list could count the vote of the emptied node.
    static final Duration SPREAD_TIME = Duration.ofMillis(500);

    private interface Request {
        /// Returns whether the leader has confirmed it.
        boolean sendTo(Placement leader) throws Exception;
    }

    void remove(NodeId node, Duration limit) throws IOException, InterruptedException {
        Request removal = toRequest(new Change.Remove(node));
        boolean isRemoved = request(removal, leader -> !leader.lists(node), limit);
        Thread.sleep(SPREAD_TIME);
        if (!isRemoved || !request(removal, leader -> !leader.lists(node), limit)) {
            throw new IOException(
                    "the leader still lists it as a member after " + limit.toSeconds() + " s");
        }
    }

    /// Tries to add a node that is down. Some systems, such as etcd, need that before it starts; others only add a node that answers.
    void announce(NodeId node) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + ADD_BEFORE_START.toNanos();
        while (System.nanoTime() < deadline) {
            NodeStatus leader = awaitLeader(ADD_BEFORE_START.plus(REQUEST_TIMEOUT));
            if (leader.lists(node) || send(leader, toRequest(addition(node)))) {
                // The starting node may ask any other one whether it is a member.
                Thread.sleep(SPREAD_TIME);
                return;
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /// Adds a running node, and waits until it votes, or is the permanent learner that it should be.
    void add(NodeId node, Duration limit) throws IOException, InterruptedException {
        if (system.permanentLearners().contains(node)) {
            makeLearner(node, limit);
        } else if (!request(
                toRequest(addition(node)), leader -> leader.voters().contains(node), limit)) {
            throw new IOException(
                    "the leader does not list it as a member after " + limit.toSeconds() + " s");
        }
    }

    /// Makes a running node a learner, whichever role it has now.
    void makeLearner(NodeId node, Duration limit) throws IOException, InterruptedException {
        Change.Add addition = addition(node);
        Request add =
                system.addsLearners()
                        ? by -> system.addLearner(by, addition, REQUEST_TIMEOUT)
                        : toRequest(addition);
        Request demote = by -> system.demote(by, node, REQUEST_TIMEOUT);
        if (system.whyNoDemotion().isPresent() && awaitLeader(limit).voters().contains(node)) {
            if (!system.addsLearners() || !system.rejoinsWithData()) {
                throw new IOException(
                        "the leader lists it as a voter, so start it as a learner, or describe how to demote it");
            }
            remove(node, limit);
        }
        if (!request(add, leader -> leader.lists(node), limit)
                || !request(demote, leader -> leader.learners().contains(node), limit)) {
            throw new IOException(
                    "the leader does not list it as a learner after " + limit.toSeconds() + " s");
        }
    }

    private Request toRequest(Change change) {
        return by -> system.change(by, change, REQUEST_TIMEOUT);
    }

    private Change.Add addition(NodeId node) {
        return new Change.Add(node, findAddressForPeers(host, node));
    }

    /// Finds the address at which the other nodes reach a node: its port `peer`, or `client` if it has no such port.
    static Address findAddressForPeers(NodeHost host, NodeId node) {
        Placement inside = host.inside(node);
        return inside.address(
                inside.listen().containsKey(TestedSystem.PEER)
                        ? TestedSystem.PEER
                        : TestedSystem.CLIENT);
    }

    /// Returns whether the leader has shown the change within the limit.
    private boolean request(Request request, Predicate<NodeStatus> isDone, Duration limit)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            NodeStatus leader = awaitLeader(limit.plus(REQUEST_TIMEOUT));
            if (isDone.test(leader) || System.nanoTime() > deadline) {
                return isDone.test(leader);
            }
            var _ = send(leader, request); // The next list of members tells.
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /// Waits for a leader, and returns its status with its members.
    private NodeStatus awaitLeader(Duration limit) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            NodeStatus leader = roles.awaitLeader(limit);
            try {
                return system.addMembersTo(leader, host.outside(leader.node()), REQUEST_TIMEOUT);
            } catch (IOException e) {
                // A leader that has removed itself may have exited between the two questions.
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /// Sends a request once, and returns whether the leader has confirmed it. If not, it may still happen.
    private boolean send(NodeStatus leader, Request request) throws InterruptedException {
        try {
            return request.sendTo(host.outside(leader.node()));
        } catch (InterruptedException | ClusterException e) {
            throw e;
        } catch (Exception mayHaveHappened) {
            return false;
        }
    }
}
