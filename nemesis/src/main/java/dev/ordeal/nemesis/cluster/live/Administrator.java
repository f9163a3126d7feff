package dev.ordeal.nemesis.cluster.live;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static dev.ordeal.nemesis.system.NodeStatus.newestLeader;

import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Acts as the operator of a cluster: it changes its members and its leader through the service's own calls. It repeats its requests until
/// the members are as the injections in force require, because responses get lost and leaders change. It runs on the scheduler's thread.
public final class Administrator {
    /// The interval between two questions about the members.
    private static final long PACE_NANOS = 60 * MILLI;

    /// The same interval while nothing has to change.
    private static final long REST_NANOS = 600 * MILLI;

    /// The interval between two looks at whether all nodes know of a removal.
    private static final long LOOK_NANOS = 5 * MILLI;

    /// How long healing waits for the change to be undone. The administrator continues afterwards.
    private static final long HEAL_NANOS = 10_000 * MILLI;

    private static final String NO_LEADER = "nobody leads";

    /// The administered cluster, on the scheduler's thread.
    public interface Administered {
        CompletableFuture<List<NodeStatus>> leaders();

        /// Requests a change from a node. The single response says whether it was made.
        void ask(NodeId node, Change change, Consumer<Boolean> onAnswer);

        /// Asks a node to turn a voter into a learner. The single response says whether it did.
        default void demote(NodeId node, NodeId voter, Consumer<Boolean> onAnswer) {
            throw new UnsupportedOperationException("voters cannot be demoted");
        }

        /// Whether voters cannot be [demoted][#demote], so that a learner is made by a removal and [#addLearner].
        default boolean demotesByRejoining() {
            return false;
        }

        /// Asks a node to add a member that does not vote. The single response says whether it did.
        default void addLearner(NodeId node, Change.Add addition, Consumer<Boolean> onAnswer) {
            throw new UnsupportedOperationException("learners cannot be added");
        }

        Address address(NodeId node);

        NodeRoles roles();

        /// The nodes that must be members when no fault is in force: all except lost ones.
        Collection<NodeId> expected();

        /// Whether members may be removed. Not while nodes may be lost for good, because too few could remain.
        boolean mayRemove();

        /// Whether a request is enough to add this node. It is not if the node must be wiped first.
        default boolean mayAdd(NodeId node) {
            return true;
        }

        /// Finds the node that was asked to leave, cannot return with its data, and has not been wiped yet.
        default Optional<NodeId> findAwaitingWipe() {
            return Optional.empty();
        }

        /// Lets that node take its next step back to the members. See [Rejoin#advance].
        default void advanceRejoin(NodeStatus leader, long askedNanos, Predicate<NodeId> mayWipe) {}

        /// The newest index that a node knows to be committed.
        default long committed() {
            throw new UnsupportedOperationException("the disks of nodes cannot be replaced");
        }

        /// Whether all other nodes have applied this index, and use lists of members without this node.
        default boolean haveRemoved(NodeId node, long index) {
            throw new UnsupportedOperationException("the disks of nodes cannot be replaced");
        }

        /// Starts a node again, with an empty disk, after its removal.
        default void replace(NodeId node) {
            throw new UnsupportedOperationException("the disk of " + node + " cannot be replaced");
        }
    }

    private final Scheduler time;
    private final RandomGenerator random;
    private final Administered cluster;
    private final Timeouts timeouts;
    private final MemberLog log;
    private final Set<Injection.Reconfigured> inForce = new LinkedHashSet<>();
    private boolean asking;

    /// False while it only watches what the steps of other faults do.
    private boolean hasStruck;

    /// See [dev.ordeal.nemesis.cluster.Cluster#allowJoinsDuringFaults].
    boolean joinsDuringFaults;

    /// Those who wait for the answer to its next question.
    private final List<CompletableFuture<Optional<NodeStatus>>> listeners = new ArrayList<>();

    private @Nullable Cancellable next;

    /// The node that got an empty disk and does not vote yet. With two of them, a majority could have forgotten what is committed.
    private @Nullable Replaced replaced;

    /// A node with an empty disk, and the term of the leader that had removed it. Earlier leaders do not know of that.
    private record Replaced(NodeId node, long term) {}

    /// Whether a node is removed and gets an empty disk soon.
    private boolean leaving;

    private final Set<Injection.Reconfigured> hasReplaced = new LinkedHashSet<>();
    private boolean askedToRemove;
    private int done;

    /// The number of unanswered requests. A leader makes changes one after the other, and an unanswered one may still happen.
    private int open;

    /// How long a strike waits for its change, which is then still requested, and a probe for the expected state, because there is no
    /// leader for a moment after a change.
    public record Timeouts(long strikeNanos, long probeNanos) {}

    /// @param random chooses the times of requests, and the nodes where several change
    public Administrator(
            Scheduler time, RandomGenerator random, Administered cluster, Timeouts timeouts) {
        this.time = time;
        this.random = random;
        this.cluster = cluster;
        this.timeouts = timeouts;
        this.log = new MemberLog(time);
    }

    /// See [dev.ordeal.nemesis.cluster.Cluster#onMemberEvent].
    public void onEvent(Consumer<LongFunction<NemesisEvent>> listener) {
        log.listener = listener;
    }

    /// See [dev.ordeal.nemesis.cluster.Cluster#listMembers].
    public CompletableFuture<Optional<NodeStatus>> listMembers() {
        CompletableFuture<Optional<NodeStatus>> listed = new CompletableFuture<>();
        listeners.add(listed);
        work();
        return listed;
    }

    /// Records that a step of another fault requests a role for a node, and watches the members from now on. The result takes whether
    /// the step has succeeded.
    Consumer<Boolean> watchStep(NodeId node, Role role) {
        Consumer<Boolean> onEnd = log.noteSent(node, role);
        work();
        return onEnd;
    }

    /// Completes when the change is made, or after its time-out.
    public CompletableFuture<Void> strike(Injection.Reconfigured injection) {
        inForce.add(injection);
        hasStruck = true;
        done = 0;
        log.forgetTransfersTo(injection.nodes());
        work();
        return until(
                leaders -> isEffective(injection, leaders), time.nanos() + timeouts.strikeNanos);
    }

    /// Completes when all nodes are members again, except those that other injections remove, or after its time-out.
    public CompletableFuture<Void> heal(Injection.Reconfigured injection) {
        if (!inForce.remove(injection)) {
            return CompletableFuture.completedFuture(null);
        }
        hasReplaced.remove(injection);
        if (inForce.isEmpty()) {
            log.noteAllWanted();
        }
        work();
        return until(this::isRestored, time.nanos() + HEAL_NANOS);
    }

    /// Whether it has ever requested a removal. That may still happen much later, because the entry may be in a log.
    public boolean hasAskedToRemove() {
        return askedToRemove;
    }

    /// Probes, from the newest leader's list of members, whether the injection is effective or all nodes are members.
    public CompletableFuture<ProbeResult> probe(
            Injection.Reconfigured injection, boolean expectEffect) {
        return probe(injection, expectEffect, time.nanos() + timeouts.probeNanos)
                .thenCompose(result ->
                        expectEffect
                                        && result.evidence().equals(NO_LEADER)
                                        && injection.change() == MembershipChange.REMOVE_LEADER
                                ? probeAfterElection(injection)
                                : CompletableFuture.completedFuture(result));
    }

    /// Probes the removal of a leader that has stepped down. Only its successor can show that, and an election may take a while.
    private CompletableFuture<ProbeResult> probeAfterElection(Injection.Reconfigured injection) {
        return until(leaders -> !leaders.isEmpty(), time.nanos() + timeouts.strikeNanos)
                .thenCompose(elected -> probe(injection, true, time.nanos()));
    }

    /// A leader that removes itself leads until that is committed, and then nobody does. So a second probe confirms the first one.
    private CompletableFuture<ProbeResult> probe(
            Injection.Reconfigured injection, boolean expectEffect, long untilNanos) {
        return until(leaders -> isSeen(injection, leaders, expectEffect), untilNanos)
                .thenCompose(looked -> cluster.leaders())
                .thenCompose(leaders -> {
                    boolean seen = isSeen(injection, leaders, expectEffect);
                    return seen || time.nanos() >= untilNanos
                            ? CompletableFuture.completedFuture(
                                    new ProbeResult(seen, evidence(leaders)))
                            : probe(injection, expectEffect, untilNanos);
                });
    }

    private String evidence(List<NodeStatus> leaders) {
        return newestLeader(leaders).map(this::evidence).orElse(NO_LEADER);
    }

    private String evidence(NodeStatus leader) {
        String learners = leader.learners().isEmpty() ? "" : ", learners " + leader.learners();
        return "%s is the leader, with the voters %s%s; membership changes acknowledged so far: %s"
                .formatted(leader.node(), leader.voters(), learners, done);
    }

    private boolean isSeen(
            Injection.Reconfigured injection, List<NodeStatus> leaders, boolean expectEffect) {
        return expectEffect ? isEffective(injection, leaders) : everybodyBelongs(leaders);
    }

    /// Whether every node is a voter, except lost ones, the system's own learners, and those that an injection in force is about.
    private boolean everybodyBelongs(List<NodeStatus> leaders) {
        return newestLeader(leaders)
                .map(leader ->
                        Stream.concat(missing(leader).stream(), leader.learners().stream())
                                .filter(node -> !isOwnLearner(node, leader))
                                .allMatch(this::isHeldOut))
                .orElse(false);
    }

    /// Whether a node is meant to be a learner without a fault, so that it is never promoted.
    private boolean isOwnLearner(NodeId node, NodeStatus leader) {
        return !cluster.roles().votes(node)
                || (leader.learners().contains(node) && !log.hasAskedToChange(node));
    }

    /// Whether an injection in force keeps a node from voting.
    boolean isHeldOut(NodeId node) {
        return listChangesOf(node).findAny().isPresent();
    }

    /// Whether a node should be a member now, with or without a vote.
    private boolean isWantedAsMember(NodeId node) {
        return listChangesOf(node)
                .allMatch(change ->
                        change == MembershipChange.DEMOTE && cluster.demotesByRejoining());
    }

    private Stream<MembershipChange> listChangesOf(NodeId node) {
        return inForce.stream()
                .filter(injection -> injection.nodes().contains(node))
                .map(Injection.Reconfigured::change)
                .filter(MembershipChange::takesVotes);
    }

    private boolean isRestored(List<NodeStatus> leaders) {
        return open == 0 && everybodyBelongs(leaders);
    }

    private boolean isEffective(Injection.Reconfigured injection, List<NodeStatus> leaders) {
        return newestLeader(leaders)
                .map(leader ->
                        switch (injection.change()) {
                            case REMOVE_ONE, REMOVE_LEADER, DEMOTE ->
                                    Collections.disjoint(injection.nodes(), leader.voters());
                            case TRANSFER -> injection.nodes().contains(leader.node());
                            case SEVERAL -> done > 0;
                            case REPLACE -> hasReplaced.contains(injection);
                        })
                .orElse(false);
    }

    private void work() {
        if (next != null) {
            next.cancel();
        }
        if (!asking) {
            ask();
        }
    }

    private void ask() {
        asking = true;
        long beganNanos = time.nanos();
        List<CompletableFuture<Optional<NodeStatus>>> waiting = List.copyOf(listeners);
        listeners.clear();
        RunThreads.supervise(
                time,
                cluster.leaders()
                        .thenAccept(leaders -> {
                            log.noteLeaders(leaders, beganNanos);
                            act(leaders, beganNanos);
                            waiting.forEach(listed -> listed.complete(newestLeader(leaders)));
                        }));
    }

    /// It never stops, because the apparent leader may be deposed, and a later leader may still carry out an unanswered change.
    private void act(List<NodeStatus> leaders, long askedNanos) {
        asking = false;
        newestLeader(leaders).ifPresent(this::takeBack);
        if (joinsDuringFaults) {
            newestLeader(leaders).ifPresent(leader -> advanceRejoin(leader, askedNanos));
        }
        if (replaced == null && !leaving) {
            inForce.forEach(injection -> insist(injection, leaders));
        }
        if (hasStruck && (inForce.isEmpty() || joinsDuringFaults)) {
            newestLeader(leaders).ifPresent(this::restoreVoters);
        }
        boolean mayRest = isSettled(leaders) && listeners.isEmpty() && isRestored(leaders);
        long pace = mayRest ? REST_NANOS : PACE_NANOS;
        next = time.after(pace / 2 + random.nextLong(pace), this::ask);
    }

    /// Whether no request has to follow soon. A learner may be kept for most of a run, and each question costs the nodes some work.
    private boolean isSettled(List<NodeStatus> leaders) {
        if (inForce.isEmpty()) {
            return log.wantsAll() && !(joinsDuringFaults && cluster.findAwaitingWipe().isPresent());
        }
        Set<NodeId> learners =
                newestLeader(leaders).map(NodeStatus::learners).orElseGet(TreeSet::new);
        return joinsDuringFaults
                && inForce.stream()
                        .allMatch(injection ->
                                injection.change() == MembershipChange.DEMOTE
                                        && learners.containsAll(injection.nodes()));
    }

    private void restoreVoters(NodeStatus leader) {
        missing(leader).stream()
                .filter(node -> !isHeldOut(node))
                .forEach(node -> add(leader, node));
    }

    /// A node that needs a wipe must leave first, also if its strike has ended before that, because an earlier request may still arrive.
    private void advanceRejoin(NodeStatus leader, long askedNanos) {
        cluster.advanceRejoin(leader, askedNanos, node -> open == 0 && isWantedAsMember(node));
        cluster.findAwaitingWipe()
                .filter(node -> leader.lists(node) && isWantedAsMember(node))
                .ifPresent(node -> remove(leader, node, made -> {}));
    }

    /// Adds the replaced node until it votes again.
    private void takeBack(NodeStatus leader) {
        Replaced returning = replaced;
        if (returning == null || leader.term() < returning.term) {
            return;
        }
        if (leader.voters().contains(returning.node)) {
            replaced = null;
        } else {
            add(leader, returning.node);
        }
    }

    /// Removes the node if nothing else goes on, and gives it an empty disk if the removal is confirmed. Others may be undone.
    private void replace(Injection.Reconfigured injection, NodeStatus leader) {
        NodeId node = injection.nodes().first();
        if (open > 0) {
            return;
        }
        if (!leader.voters().contains(node)) {
            add(leader, node);
        } else if (inForce.size() == 1 && missing(leader).isEmpty()) {
            remove(leader, node, made -> leave(injection, leader, made));
        }
    }

    private void leave(Injection.Reconfigured injection, NodeStatus leader, boolean made) {
        if (made) {
            leaving = true;
            // The answer comes within a step of the leader, who may be the node itself.
            time.after(0, () -> replace(injection, leader, cluster.committed()));
        }
    }

    /// Replaces the disk when all others know of the removal. Another node could otherwise count the vote of this one, which has forgotten
    /// everything, by an old list of members.
    private void replace(Injection.Reconfigured injection, NodeStatus leader, long removed) {
        NodeId node = injection.nodes().first();
        if (!inForce.equals(Set.of(injection))) {
            leaving = false;
        } else if (open == 0 && cluster.haveRemoved(node, removed)) {
            leaving = false;
            cluster.replace(node);
            replaced = new Replaced(node, leader.term());
            hasReplaced.add(injection);
            add(leader, node);
        } else {
            time.after(LOOK_NANOS, () -> replace(injection, leader, removed));
        }
    }

    private void insist(Injection.Reconfigured injection, List<NodeStatus> leaders) {
        SortedSet<NodeId> nodes = injection.nodes();
        if (injection.change() == MembershipChange.SEVERAL) {
            // Also nodes that do not know yet that they were deposed.
            for (NodeStatus leader : leaders) {
                NodeId node = List.copyOf(nodes).get(random.nextInt(nodes.size()));
                if (random.nextBoolean()) {
                    remove(leader, node, made -> {});
                } else {
                    add(leader, node);
                }
            }
        } else if (injection.change() == MembershipChange.DEMOTE
                || !isEffective(injection, leaders)) {
            newestLeader(leaders).ifPresent(leader -> insist(injection, leader));
        }
    }

    private void insist(Injection.Reconfigured injection, NodeStatus leader) {
        switch (injection.change()) {
            case TRANSFER -> ask(leader, new Change.Transfer(injection.nodes().first()));
            case REPLACE -> replace(injection, leader);
            case DEMOTE -> injection.nodes().forEach(node -> demote(leader, node));
            case REMOVE_ONE, REMOVE_LEADER, SEVERAL ->
                    injection.nodes().forEach(node -> remove(leader, node, made -> {}));
        }
    }

    private void remove(NodeStatus leader, NodeId node, Consumer<Boolean> onAnswer) {
        if (cluster.mayRemove()) {
            askedToRemove = true;
            ask(leader, new Change.Remove(node), onAnswer);
        }
    }

    private void demote(NodeStatus leader, NodeId voter) {
        if (cluster.demotesByRejoining()) {
            rejoinAsLearner(leader, voter);
        } else if (cluster.mayRemove()
                && leader.voters().contains(voter)
                && !log.undone.mustWait(voter, Role.LEARNER)) {
            askedToRemove = true;
            cluster.demote(leader.node(), voter, openRequest(log.noteSent(voter, Role.LEARNER)));
        }
    }

    private void rejoinAsLearner(NodeStatus leader, NodeId node) {
        if (leader.voters().contains(node)) {
            remove(leader, node, made -> {});
        } else if (!leader.lists(node)
                && isWantedAsMember(node)
                && cluster.mayAdd(node)
                && !log.undone.mustWait(node, Role.LEARNER)) {
            cluster.addLearner(
                    leader.node(),
                    new Change.Add(node, cluster.address(node)),
                    openRequest(log.noteSent(node, Role.LEARNER)));
        }
    }

    private void add(NodeStatus leader, NodeId node) {
        if (cluster.mayAdd(node)) {
            ask(leader, new Change.Add(node, cluster.address(node)));
        }
    }

    private void ask(NodeStatus leader, Change change) {
        ask(leader, change, made -> {});
    }

    private void ask(NodeStatus leader, Change change, Consumer<Boolean> onAnswer) {
        switch (change) {
            case Change.Add add -> ask(leader, change, add.node(), Role.VOTER, onAnswer);
            case Change.Remove remove -> ask(leader, change, remove.node(), Role.REMOVED, onAnswer);
            case Change.Transfer transfer ->
                    ask(leader, change, transfer.to(), Role.LEADER, onAnswer);
        }
    }

    private void ask(
            NodeStatus leader, Change change, NodeId node, Role role, Consumer<Boolean> onAnswer) {
        if (log.undone.mustWait(node, role)) {
            onAnswer.accept(false);
        } else {
            cluster.ask(
                    leader.node(), change, openRequest(log.noteSent(node, role).andThen(onAnswer)));
        }
    }

    /// Counts a request as unanswered until the returned callback gets its answer.
    private Consumer<Boolean> openRequest(Consumer<Boolean> onAnswer) {
        open++;
        return made -> {
            open--;
            if (made) {
                done++;
            }
            onAnswer.accept(made);
        };
    }

    private List<NodeId> missing(NodeStatus leader) {
        List<NodeId> missing = new ArrayList<>(cluster.expected());
        missing.removeAll(leader.voters());
        missing.removeIf(node -> isOwnLearner(node, leader));
        return missing;
    }

    private CompletableFuture<Void> until(Predicate<List<NodeStatus>> holds, long untilNanos) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        poll(holds, untilNanos, reached);
        return reached;
    }

    private void poll(
            Predicate<List<NodeStatus>> holds,
            long untilNanos,
            CompletableFuture<@Nullable Void> reached) {
        RunThreads.supervise(
                time,
                cluster.leaders()
                        .thenAccept(leaders -> {
                            if (holds.test(leaders) || time.nanos() >= untilNanos) {
                                reached.complete(null);
                            } else {
                                time.after(PACE_NANOS / 4, () -> poll(holds, untilNanos, reached));
                            }
                        }));
    }
}
