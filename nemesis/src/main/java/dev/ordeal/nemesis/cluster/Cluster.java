package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/// Nodes of a replicated system that can be started, injected with faults and healed. Every method is called on the scheduler's thread and
/// returns at once; the futures complete on that thread. A broken environment completes them with a [ClusterException].
public interface Cluster extends AutoCloseable {
    Scheduler scheduler();

    /// All nodes, whether or not they run, in the order of their names.
    List<NodeId> nodes();

    /// The nodes from which faults choose: all but the one-shot services that have completed.
    default List<NodeId> targets() {
        return nodes();
    }

    /// Which nodes never vote, or never lead.
    default NodeRoles roles() {
        return NodeRoles.EQUAL;
    }

    /// Present once a project that is set up for Antithesis has started.
    default Optional<TestTemplates> testTemplates() {
        return Optional.empty();
    }

    /// Those of the nodes to which clients connect.
    default List<NodeId> clientNodes() {
        return nodes();
    }

    /// Whether clients of this node can carry out an operation of this name.
    default boolean serves(NodeId node, String operation) {
        return true;
    }

    /// Builds or pulls the images of the nodes, which may take minutes. Calling it before [#start] is optional.
    default CompletableFuture<Void> prepareImages() {
        return CompletableFuture.completedFuture(null);
    }

    /// Creates the nodes and waits until each one is ready; a leader is not necessary yet. Called once.
    CompletableFuture<Void> start();

    /// Passes each failure of the environment to `listener`, with times of the scheduler. If it ends the run, that happens before any
    /// future fails because of it.
    default void onIncident(Consumer<Incident> listener) {}

    /// Shortens the deadlines of all calls to the outside to seconds, because the user is waiting for the end. Any thread may call it.
    default void hurry() {}

    /// Says how the nodes were started. It also works after the cluster is closed.
    default ClusterSetup describeSetup() {
        return ClusterSetup.NONE;
    }

    /// Tells a cluster that the record [keeps only small data][KeptData], so that it need not fetch more.
    default void limitKeptData() {}

    /// Lines to append to the message if the started nodes do not answer, each after [ClusterException#DETAIL].
    default String explainStart() {
        return "";
    }

    /// Opens a new connection of a process to the node, which the caller closes. Every connection has another process number.
    Connection connect(NodeId node, long process);

    /// The status of each node that answers within 300 ms.
    CompletableFuture<Map<NodeId, NodeStatus>> status();

    /// The status of each node that answers within 300 ms and says it is leader, in the order of names. Usually one.
    default CompletableFuture<List<NodeStatus>> leaders() {
        return status().thenApply(
                        nodes -> nodes.values().stream().filter(NodeStatus::leads).toList());
    }

    default boolean tellsLeaders() {
        return true;
    }

    /// Finds out why there are no [#leaders], and completes with a clause for the user.
    default CompletableFuture<String> explainNoLeader() {
        return CompletableFuture.completedFuture("none says that it does");
    }

    /// Shows a sentence to the user who watches the run, if there is one.
    default void note(String sentence) {}

    /// Why this cluster lacks a control, in one sentence; empty if it has it.
    Optional<String> whyMissing(Control control);

    /// Why this cluster cannot inject the fault; empty if it can.
    default Optional<String> whyUnsupported(Fault fault) {
        return fault.needs().stream()
                .sorted()
                .flatMap(control -> whyMissing(control).stream())
                .findFirst();
    }

    /// Completes with the next node that reaches the moment, in a simulation within the node's step; never if the cluster cannot tell.
    default CompletableFuture<NodeId> next(Moment moment) {
        return new CompletableFuture<>();
    }

    /// Whether it runs with a [Timing]. Only then do triggers come.
    default boolean isExact() {
        return false;
    }

    /// The system calls of all programs so far; 0 unless they run on simulated Linux machines.
    default long systemCalls() {
        return 0;
    }

    /// How often a database has answered with a deadlock or a serialization failure so far; 0 unless it is [exact][#isExact].
    default long abortedTransactions() {
        return 0;
    }

    /// Holds the node that reaches a trigger, until the injections that `onReached` begins are in force.
    ///
    /// @param fromNanos earlier events do not count
    default Cancellable arm(Trigger trigger, long fromNanos, Consumer<NodeId> onReached) {
        return () -> {};
    }

    /// Makes an [exact][#isExact] cluster remember the latest calls between its nodes that may write. That does not change the run.
    default void watchWrites() {}

    /// One link for each [such call][#watchWrites] within these times of the scheduler.
    default List<Link> writesBetween(long fromNanos, long toNanos) {
        return List.of();
    }

    /// Applies an injection, and completes when it is in force. Injections may overlap: a link is open and a process runs only if
    /// no injection in force prevents it. Equal injections count as one: applied twice, they are lifted by one call.
    CompletableFuture<Void> strike(Injection injection);

    /// Lifts an injection, and completes when its links are open and its nodes are ready, unless another injection holds them. A
    /// killed node starts again with its data and addresses. An injection that is not in force is ignored.
    CompletableFuture<Void> heal(Injection injection);

    /// Probes within a second whether the injection is effective (`expectEffect`, while it is in force) or has ended (after
    /// [#heal(Injection)], unless another injection affects the same nodes). A probe without a result counts as unexpected.
    CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect);

    /// Whether the [#probe] of an injection counts the requests or messages that it has hit, or the threads that ran meanwhile, so that only its end shows its effect.
    default boolean countsHits(Injection injection) {
        return injection instanceof Injection.AtOutside || injection instanceof Injection.Preempted;
    }

    /// The counters of the nodes' own [traffic][NodeHost#traffic], for the links on which the cluster can see it. In
    /// simulated time the result is complete at once.
    default CompletableFuture<Map<Link, Long>> traffic() {
        return CompletableFuture.completedFuture(Map.of());
    }

    /// Empty unless its nodes begin with an old version.
    default Optional<Deployer> deployer() {
        return Optional.empty();
    }

    /// Ends disturbances without an injection. Raft promises progress only if messages arrive well within an election time-out (§5.6).
    default void calm() {}

    /// Sets whether a power failure loses all unsynced data. Otherwise a simulated disk keeps a random part of it.
    default void loseAllUnsyncedData(boolean losesAll) {}

    /// Sets whether nodes can open connections while only one direction between them is cut. Otherwise a node that reconnects after a
    /// timeout is cut off in both. Only a simulated TCP can do that, and `sim` has no connections.
    default void connectThroughOneWayCuts(boolean connects) {}

    /// Sets whether a node that resumes from a pause gets the requests of its clients before the messages of other nodes. Only `sim`
    /// can choose that order.
    default void serveClientsFirstOnResume(boolean clientsFirst) {}

    /// Waits until the nodes that a restart policy has started again during the start stay up. Fails if one keeps exiting.
    default CompletableFuture<Void> awaitStableStart() {
        return CompletableFuture.completedFuture(null);
    }

    /// Makes sure that the [permanent learners][#roles] do not vote. Call it when the cluster has given its first answers.
    default CompletableFuture<Void> establishLearners() {
        return CompletableFuture.completedFuture(null);
    }

    /// Lets a removed node return as soon as its own strike ends. Otherwise it waits for the other changes of the members and, if it
    /// must be wiped, until no fault is in force.
    default void allowJoinsDuringFaults() {}

    /// Is told that a node has just acknowledged a change that needs a majority, and when that was sent. That shows when a removed node
    /// may be wiped.
    default void noteWrite(NodeId node, long sentNanos) {}

    /// Is told that the nodes have started and answered, and that the load begins.
    default void beginLoad() {}

    /// Gives the links and disks of an [exact][#isExact] cluster the speeds of a round.
    default void beginRound(Timing.Round round) {}

    /// In virtual time, stops polling the nodes while nothing happens, so that long waits are cheap. This changes the schedule from now
    /// on, so plans that were stored without it must run without it.
    default void sleepWhenIdle() {}

    /// Changes the [slack of idle threads][Timing.IdleSlack]; 0 makes all timers exact.
    default void setIdleSlack(long nanos) {}

    default boolean sleepsWhenIdle() {
        return false;
    }

    /// The nodes that never start again because their disks were damaged, as they must. At most a minority of a correct system.
    /// In an upgrade, also those that the installed version does not have.
    default Set<NodeId> lost() {
        return Set.of();
    }

    /// Notifies the listener of each message with a planned delivery when it is sent, with a description.
    default void onPlannedDelivery(BiConsumer<Delivery, String> listener) {}

    /// Notifies the listener, on the scheduler's thread, of each new request to change the members or the leader, and from then on of
    /// each new list of members. It gets a function that makes the event for the current time of the history.
    default void onMemberEvent(Consumer<LongFunction<NemesisEvent>> listener) {}

    /// Asks the leader of the highest term for its members, and [reports][#onMemberEvent] the list if it is new. Empty if nobody leads,
    /// or the members cannot change.
    default CompletableFuture<Optional<NodeStatus>> listMembers() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /// Completes with the first broken rule of the algorithm, if the cluster can observe its nodes; otherwise never.
    default CompletableFuture<Breach> breach() {
        return new CompletableFuture<>();
    }

    /// Notifies the listener, on the scheduler's thread, of nodes that end without a fault, and of failures in the nodes' logs.
    default void onNodeFailure(Consumer<NodeFailed> listener) {}

    /// Completes with a sentence, on the scheduler's thread, if a program writes more output than is checked. The run should end then.
    default CompletableFuture<String> flood() {
        return new CompletableFuture<>();
    }

    /// Completes with a sentence, on the scheduler's thread, if a step of a defined fault fails. The run should end then.
    default CompletableFuture<String> failedStep() {
        return new CompletableFuture<>();
    }

    /// As [dev.ordeal.nemesis.system.HttpStatuses#turnedAway]; 0 for other systems.
    default long turnedAway() {
        return 0;
    }

    /// Empty if the system's clients have no sessions.
    default Optional<ClientSessions> sessions() {
        return Optional.empty();
    }

    /// Completes when the listener knows all that happened up to now.
    default CompletableFuture<Void> lookAtNodes() {
        return CompletableFuture.completedFuture(null);
    }

    /// Finds where the cluster itself has weakened the test of a machine, as when a fault could not reach its data. Call it at the end
    /// of a run.
    ///
    /// @return the cause and its remedy, by the name of the machine
    default Map<String, String> findDoubts() {
        return Map.of();
    }

    /// For each node that should be running, the index of the latest applied entry that has been read from its log, or -1.
    default Map<NodeId, Long> loggedIndexes() {
        return Map.of();
    }

    /// Returns a test of whether a node has logged a line with this pattern since this call.
    default BooleanSupplier watchLogs(Pattern pattern) {
        return new LogWatch(
                nodes().stream().map(node -> nodeDirectory(node).resolve("node.log")).toList(),
                pattern);
    }

    /// What the cluster waits for at the moment, such as a node that starts; empty if nothing.
    default Optional<Wait> findWait() {
        return Optional.empty();
    }

    /// The nodes that have ended by themselves, and that nothing but a [#restart] starts again.
    default Set<NodeId> failed() {
        return Set.of();
    }

    /// Starts the nodes again that ended by themselves, as their operator would. Completes when they are ready.
    default CompletableFuture<Void> restart() {
        return CompletableFuture.completedFuture(null);
    }

    /// The folder with the node's files, which remains after [#close()]: `applied.jsonl`, `events.jsonl`, `node.log`, and `data/`.
    Path nodeDirectory(NodeId node);

    /// Stops everything, and returns when no process, container or network of this cluster is left.
    @Override
    void close();
}
