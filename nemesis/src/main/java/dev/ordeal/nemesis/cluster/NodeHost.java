package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.EngineRestarts.Handover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.Shells;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.WallClocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs the nodes of a [LiveCluster][dev.ordeal.nemesis.cluster.live.LiveCluster], and injects faults into them and their links. Methods block until their effect is complete. Calls
/// about the same node never overlap, nor do calls about links; [#life(NodeId)] may be called at any time.
public interface NodeHost extends Shells, AutoCloseable {
    enum Life {
        RUNNING,
        PAUSED,
        DEAD
    }

    /// Builds or pulls the images of the nodes, if they are [containers][#hasContainers]. It may be called before [#prepare()].
    default void prepareImages() {}

    /// Called once, before any node is prepared.
    default void prepare() {}

    /// Prepares a node, without starting it. A node that was there before gets its old data.
    void prepare(NodeId node);

    /// Starts a dead node with its data, and does not wait until it is ready. Links that must be cut are cut from the start.
    void start(NodeId node);

    /// Gives a dead node the program of [its version][ClusterSpec#systemOf], which has changed. It keeps its data and its addresses.
    default void replace(NodeId node) {}

    /// Whether the two versions of an upgrade have different images, if all nodes of a version share one.
    default boolean haveDifferentImages() {
        return false;
    }

    /// Makes the node's engine leave its restarts to Ordeal, if the node has a restart policy there. Called once, after [#prepare(NodeId)].
    default Handover takeOverRestarts(NodeId node) {
        return Handover.NONE;
    }

    /// The exit code to which a restart policy applies. It is empty if the node runs again, or if a command of a fault may have ended it.
    default OptionalInt exitCodeForPolicy(NodeId node) {
        return OptionalInt.of(containers().orElseThrow().exitCode(node));
    }

    /// Whether something else has started the node again since it was started or this was last asked. Called after [#life(NodeId)].
    default boolean cameBack(NodeId node) {
        return false;
    }

    /// Kills a node with SIGKILL, or cleans up behind one that ended by itself.
    void kill(NodeId node);

    /// Sends a running node its [stop signal][TestedSystem#gracefulStop], and does not wait for its exit.
    void sendStopSignal(NodeId node);

    void pause(NodeId node);

    void resume(NodeId node);

    /// The lengths of the regular files in the data directory of a dead node, by the paths that its
    /// [patterns][dev.ordeal.nemesis.system.DataFiles] are matched with. It leaves out those that do not belong to the run alone.
    SortedMap<String, Long> dataFiles(NodeId node) throws IOException;

    /// The content of one of these files.
    byte[] read(NodeId node, String file) throws IOException;

    /// Replaces the content of a data file of a dead node.
    void overwrite(NodeId node, String file, byte[] bytes);

    /// Deletes everything in the data directory of a dead node, and returns the number of files. It follows no link, and leaves out
    /// what is mounted there.
    default int wipe(NodeId node) throws IOException {
        throw new IOException("this cluster cannot wipe " + node);
    }

    /// Counts a wipe in the [placements][Placement#wipes] of all nodes.
    default void noteWiped(NodeId node) {}

    /// Gives the node's next starts another launch than that of its system; null: that of its system again.
    default void overrideLaunch(NodeId node, @Nullable Function<Placement, Launch> launch) {
        if (launch != null) {
            throw new ClusterException("this cluster cannot change the command of " + node);
        }
    }

    /// Cuts exactly these links, and opens all others. The links of a node that does not exist yet are cut from its start.
    void cut(Set<Link> links);

    /// How it can impair links, other than by cutting them: [Control#DELAY], [Control#LOSE], [Control#REORDER], [Control#THROTTLE],
    /// [Control#RESET], [Control#DELAY_MESSAGES], and [Control#REPEAT] for datagrams.
    default Set<Control> impairments() {
        return Set.of();
    }

    default void impair(LinkTrouble trouble) {}

    /// How many connections to a node have broken in the middle of a request since they began to. Only for [Control#RESET].
    default int resets(NodeId node) {
        return 0;
    }

    /// Why the nodes have no disks of their own, which can fail and lose their power; empty if they can have them.
    Optional<String> whyNoDisks();

    /// Empty unless it answers the system calls of its nodes.
    default Optional<Supervisor> supervisor() {
        return Optional.empty();
    }

    /// Empty unless it simulates the network.
    default Optional<TcpControl> tcp() {
        return Optional.empty();
    }

    /// Empty unless it simulates the network.
    default Optional<MessageControl> messages() {
        return Optional.empty();
    }

    /// Empty unless it can run images without an engine.
    default Optional<ContainerHost> containers() {
        return Optional.empty();
    }

    /// The disks that the nodes get. Called only if they can have them.
    NodeDisks disks(Path directory);

    /// Sets the wall clock of a node this far ahead of the right time; negative: behind.
    ///
    /// @param rate the clock's speed from now on. A host may ignore it, since a clock with another speed is set every few milliseconds
    void setClock(NodeId node, long aheadNanos, double rate) throws IOException;

    /// How to read the clocks if the helper shifts them, which has then tried that out on this machine; otherwise empty.
    default Optional<WallClocks> shiftedClocks() {
        return Optional.empty();
    }

    /// How to read the nodes' clocks; empty if only a system could tell that does not.
    default Optional<WallClocks> wallClocks(TestedSystem system) {
        return shiftedClocks()
                .or(() ->
                        system instanceof WallClocks clocks
                                ? Optional.of(clocks)
                                : Optional.empty());
    }

    /// The state of the node's process, from the operating system.
    Life life(NodeId node);

    /// As [#life(NodeId)], for a caller that asks many times a second. It may lag a moment, and take a paused node as running.
    default Life recentLife(NodeId node) {
        return life(node);
    }

    /// The operating system's name for the node's process: `process 4711`.
    String process(NodeId node);

    /// How the process of a dead node ended: `exit code 2`; empty if somebody else ended it on purpose.
    default String exit(NodeId node) {
        return "it no longer runs";
    }

    /// Throws [ClusterException.EnvironmentFailed] if a node that should run was ended by somebody else. Called when it is found dead.
    default void requireNotStoppedFromOutside(NodeId node) {}

    /// A command of a fault may end this node before its next start. That end must not count as a stop from outside.
    default void expectEndByCommand(NodeId node) {}

    /// Throws [ClusterException.EnvironmentFailed] if somebody else has paused a running node, or has disconnected it. Called at the end
    /// of the run.
    default void requireUndisturbed(NodeId node) {}

    /// See [dev.ordeal.nemesis.cluster.Cluster#findDoubts].
    default Map<String, String> findDoubts() {
        return Map.of();
    }

    /// Where it reports failures of its environment; empty if it depends on no engine and no commands.
    default Optional<Incidents> incidents() {
        return Optional.empty();
    }

    /// See [Cluster#hurry].
    default void hurry() {}

    /// See [Cluster#describeSetup].
    default ClusterSetup describeSetup() {
        return ClusterSetup.NONE;
    }

    /// See [Cluster#limitKeptData].
    default void limitKeptData() {}

    /// Brings `node.log` up to date, if the node does not write it itself. Unless `all` lines are needed, it may be seconds old.
    default void fetchLog(NodeId node, boolean all) {}

    /// The logs of the further processes that were started with a node.
    default List<Path> companionLogs(NodeId node) {
        return List.of();
    }

    /// What a node has printed that is not in `node.log` yet, because its line break is missing.
    default List<String> unfinishedLines(NodeId node) {
        return List.of();
    }

    /// Runs a task outside of the simulation, if there is one, and waits for it.
    default void runOutside(Runnable task) {
        task.run();
    }

    /// All nodes are ready for the first time, and no client has called one.
    default void afterFirstStart() {}

    /// Whether it writes `node.log.times` itself, because it knows when each line was printed.
    default boolean timesLogs() {
        return false;
    }

    default Duration watchInterval() {
        return Duration.ofMillis(50);
    }

    /// Waits for [#watchInterval], or longer if the host knows that no node has logged anything or ended.
    default void awaitNews() throws InterruptedException {
        Thread.sleep(watchInterval());
    }

    /// The time between two checks whether a starting node is ready.
    default Duration readyInterval() {
        return watchInterval().dividedBy(5);
    }

    /// Whether the nodes run in containers, which have the system's program in their image.
    default boolean hasContainers() {
        return false;
    }

    /// Whether the programs of the nodes must be installed on this machine.
    default boolean runsLocalPrograms() {
        return !hasContainers();
    }

    /// The placement of a node as the node sees it.
    default Placement inside(NodeId node) {
        return outside(node);
    }

    /// The placement of a node as seen from this machine.
    Placement outside(NodeId node);

    @Override
    default Shell shell(NodeId node) {
        return LocalShell.PLAIN;
    }

    /// Runs commands with the files of a node that is dead or paused.
    default Shell shellWhileDown(NodeId node) {
        return shell(node);
    }

    @Override
    default Shell clientShell() {
        return LocalShell.PLAIN;
    }

    @Override
    default Placement seenByCommands(NodeId node) {
        return outside(node);
    }

    /// Why it lacks one of the controls that most hosts have: [Control#CUT], [Control#KILL], [Control#STOP], [Control#PAUSE], [Control#CLOCK]; empty if it
    /// has it.
    default Optional<String> whyNot(Control control) {
        return Optional.empty();
    }

    /// Connects to a node over the link, for systems without [LinkEcho][dev.ordeal.nemesis.system.LinkEcho], and returns whether there was
    /// a response in time. A link that is cut in either direction gives none.
    boolean reaches(Link link, Duration timeout) throws IOException;

    /// How long a ping over the link takes without any fault, including the way from this machine to the sender.
    default long usualRoundTripNanos(Link link) {
        return 0;
    }

    /// Sends its own packets over each of these links, whatever the nodes do, and returns how many arrived; empty if it cannot. It may
    /// leave out the links of nodes that are down.
    default Optional<Map<Link, Integer>> arrivals(Set<Link> links, int packets) {
        return Optional.empty();
    }

    /// For each link, a counter that changes whenever a node sends something of its own over it, or tries to while it
    /// is cut. Probes are not counted. Empty if the host cannot see traffic; it may also leave out single links.
    default Optional<Map<Link, Long>> traffic() {
        return Optional.empty();
    }

    /// Stops the nodes, with SIGTERM where possible, and removes everything that was made. Nothing can be started afterwards.
    @Override
    void close();
}
