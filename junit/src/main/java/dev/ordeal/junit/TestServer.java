package dev.ordeal.junit;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Says how to start the nodes of a system, for [Ordeal#system(TestServer)]. It is immutable: each method returns a changed copy.
///
/// ```java
/// TestServer.of("store", node -> Launch.of("store", "--listen", "" + node.listen("client"), "--data", "" + node.data()))
/// ```
///
/// A cluster has three nodes unless the test [says otherwise][SystemOrdeal#nodes]. For several services or compose files,
/// write an `ordeal.yaml` or implement [TestedSystem].
public final class TestServer {

    /// Asks a node something that has the answer yes or no.
    @FunctionalInterface
    public interface Question {

        /// Returns the node's answer. An exception means that it gave none.
        ///
        /// @param node as the test reaches it
        /// @param timeout how long to wait, since the node may be paused
        boolean ask(Placement node, Duration timeout) throws Exception;
    }

    /// Has a node do something.
    @FunctionalInterface
    public interface Task {
        /// Returns when the node has done it, and throws otherwise.
        ///
        /// @param node as the test reaches it
        void run(Placement node, Duration timeout) throws Exception;
    }

    /// Asks the leader for some of the cluster's members.
    @FunctionalInterface
    public interface MemberList {
        /// Returns their names, such as `n1`.
        Collection<String> ask(Placement leader, Duration timeout) throws Exception;
    }

    /// Asks the leader to change the role of a node.
    @FunctionalInterface
    public interface MemberChange {
        /// Returns when the leader has confirmed the change, and throws otherwise.
        void request(Placement leader, NodeId node, Duration timeout) throws Exception;
    }

    /// Asks the leader to make a node a voting member.
    @FunctionalInterface
    public interface MemberAddition {
        /// Returns when the leader has confirmed the change, and throws otherwise. The node may be a learner already.
        ///
        /// @param address at which the other nodes reach that node
        void request(Placement leader, NodeId node, Address address, Duration timeout)
                throws Exception;
    }

    /// The arguments of [#members].
    record Voters(MemberList list, MemberAddition add, MemberChange remove) {}

    /// The arguments of [#learners].
    record Learners(MemberList list, MemberChange demote) {}

    private static final int DEFAULT_CLIENT_PORT = 8000;

    final String name;
    final Function<Placement, Launch> launch;
    List<Port> ports = List.of(new Port(TestedSystem.CLIENT, DEFAULT_CLIENT_PORT));
    LinkRouting linkRouting = LinkRouting.NONE;
    @Nullable Question ready;
    @Nullable Question leader;
    @Nullable Availability availability;
    @Nullable String imageName;
    @Nullable Path imageFolder;
    List<String> installCommand = List.of();
    Failover failover = Failover.UNKNOWN;
    SortedMap<String, List<String>> settings = new TreeMap<>();
    SortedMap<String, Task> chores = new TreeMap<>();
    SortedMap<String, Boolean> tolerated = new TreeMap<>();
    List<String> transferLines = List.of();
    List<String> dataFiles = List.of();
    @Nullable MemberChange transfer;
    @Nullable Voters voters;
    @Nullable Learners learners;
    boolean rejoinsWithData = true;
    boolean changesMembersByItself;

    private TestServer(String name, Function<Placement, Launch> launch) {
        this.name = name;
        this.launch = launch;
    }

    /// Describes a server with the port `client`.
    ///
    /// @param name for reports and the names of directories: letters, digits, dots and dashes
    /// @param launch returns the command of a node, before each of its starts. It must take addresses and directories from the
    ///     node's [Placement], because they differ between clusters
    public static TestServer of(String name, Function<Placement, Launch> launch) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException(
                    "a server's name must consist of letters, digits, dots and dashes, not \""
                            + name
                            + "\"");
        }
        return new TestServer(name, launch);
    }

    private TestServer copyWith(Consumer<TestServer> change) {
        TestServer copy = new TestServer(name, launch);
        copy.ports = ports;
        copy.linkRouting = linkRouting;
        copy.ready = ready;
        copy.leader = leader;
        copy.availability = availability;
        copy.imageName = imageName;
        copy.imageFolder = imageFolder;
        copy.installCommand = installCommand;
        copy.failover = failover;
        copy.settings = new TreeMap<>(settings);
        copy.chores = new TreeMap<>(chores);
        copy.tolerated = new TreeMap<>(tolerated);
        copy.transferLines = transferLines;
        copy.dataFiles = dataFiles;
        copy.transfer = transfer;
        copy.voters = voters;
        copy.learners = learners;
        copy.rejoinsWithData = rejoinsWithData;
        copy.changesMembersByItself = changesMembersByItself;
        change.accept(copy);
        return copy;
    }

    /// Adds a port, or changes its number. Clients connect to `client`, and partitions need a port `peer`.
    ///
    /// @param number is used where each node has an address of its own. Processes on one machine get free ports instead
    public TestServer port(String portName, int number) {
        List<Port> all = new ArrayList<>(ports);
        all.removeIf(port -> port.name().equals(portName));
        all.add(new Port(portName, number));
        return copyWith(copy -> copy.ports = List.copyOf(all));
    }

    /// Sets how to ask whether a node has started. By default, it has once its port `client` accepts connections.
    public TestServer ready(Question isReady) {
        return copyWith(copy -> copy.ready = isReady);
    }

    /// Sets how to ask a node whether it is the leader. Faults that aim at the leader need that.
    public TestServer leader(Question isLeader) {
        return copyWith(copy -> copy.leader = isLeader);
    }

    /// Says when the cluster must serve during faults. By default a majority must, in each run in which the leader changes.
    public TestServer availability(Availability promised) {
        return copyWith(copy -> copy.availability = promised);
    }

    /// Says whether another node takes over by itself when the leader is isolated. If so, a run with partitions is only valid after
    /// a failover. By default a run waits once for one.
    public TestServer failover(boolean isAutomatic) {
        return copyWith(copy -> copy.failover = isAutomatic ? Failover.AUTOMATIC : Failover.NONE);
    }

    /// Adds a value of the configuration that a search varies. A run takes the first one. Nodes get it as the environment variable
    /// with this name, and in place of `{setting:NAME}` in their command, variables and files.
    ///
    /// ```java
    /// .setting("SNAPSHOT_ENTRIES", 10_000, 20)
    /// ```
    public TestServer setting(String settingName, Object usual, Object... others) {
        requireWord("a setting", settingName, "[A-Za-z_]\\w*");
        List<String> values =
                Stream.concat(Stream.of(usual), Stream.of(others)).map(String::valueOf).toList();
        return copyWith(copy -> copy.settings.put(settingName, values));
    }

    /// Adds maintenance that a search has a node do at random times, such as taking a snapshot. A run has it as the fault
    /// `chore:NAME`. If it throws, that is no violation.
    public TestServer chore(String choreName, Task task) {
        requireWord("a chore", choreName, "[A-Za-z][\\w-]*");
        return copyWith(copy -> copy.chores.put(choreName, task));
    }

    private static void requireWord(String what, String word, String pattern) {
        if (!word.matches(pattern)) {
            throw new IllegalArgumentException(
                    "the name of %s must be one word, not \"%s\"".formatted(what, word));
        }
    }

    /// Turns a fault on or off for searches that do not [name their faults][SystemOrdeal#faults].
    ///
    /// @param fault a kind such as `clock`, a variant such as `disk:full`, or `first-start` for crashes before a node was ever ready
    public TestServer tolerates(String fault, boolean isTolerated) {
        boolean isKnown =
                List.of(Explorable.FIRST_START, KillForGood.NAME).contains(fault)
                        || Stream.concat(Faults.all().stream(), Faults.ofSearch().stream())
                                .anyMatch(each ->
                                        fault.equals(each.kind())
                                                || fault.equals(
                                                        each.kind() + ":" + each.variant()));
        if (!isKnown) {
            throw new IllegalArgumentException(
                    "there is no fault \"%s\" to tolerate; choose from %s, or add a variant, as in disk:full"
                            .formatted(fault, String.join(", ", Faults.kinds())));
        }
        return copyWith(copy -> copy.tolerated.put(fault, isTolerated));
    }

    /// Names the lines that a node logs when it gets a snapshot from another, so that a search can count and aim at such transfers.
    ///
    /// @param texts a part of such a line, or `/a regular expression/`
    public TestServer snapshotLines(String... texts) {
        Stream.of(texts).forEach(LogRules::pattern);
        return copyWith(copy -> copy.transferLines = List.of(texts));
    }

    /// Names the files that the fault `file` may damage.
    ///
    /// @param patterns globs below [Placement#data], such as `wal/*.log`
    public TestServer dataFiles(String... patterns) {
        return copyWith(copy -> copy.dataFiles = List.of(patterns));
    }

    /// Sets how to make a node the leader, for the fault `membership:transfer`. It needs [#leader].
    public TestServer transferLeadership(MemberChange request) {
        return copyWith(copy -> copy.transfer = request);
    }

    /// Sets how to list, add and remove the voting members, for the faults `membership` and `replacement`. It needs [#leader]. A
    /// change is repeated until the list shows it.
    public TestServer members(MemberList list, MemberAddition add, MemberChange remove) {
        return copyWith(copy -> copy.voters = new Voters(list, add, remove));
    }

    /// Sets how to list the members that do not vote, and how to make a voter one of them, for the fault `membership:demote`. It needs
    /// [#members], whose addition must give a learner its vote back.
    public TestServer learners(MemberList list, MemberChange demote) {
        return copyWith(copy -> copy.learners = new Learners(list, demote));
    }

    /// Says whether a removed node can be added again with its data, which is the default. Otherwise it is wiped, and launched with a
    /// placement that [joins][Placement#joins].
    public TestServer rejoinsWithData(boolean keepsData) {
        return copyWith(copy -> copy.rejoinsWithData = keepsData);
    }

    /// Says that the system also adds, promotes or removes nodes without a request. A run then does not check that its own changes stay.
    public TestServer changesMembersByItself() {
        return copyWith(copy -> copy.changesMembersByItself = true);
    }

    /// Returns a copy in which these values are the only ones of their settings.
    TestServer choose(Map<String, String> values) {
        return copyWith(copy ->
                values.forEach((setting, value) -> copy.settings.put(setting, List.of(value))));
    }

    /// Says how nodes can be made to use a proxy for each link. Only partitions on the cluster `process` need that.
    public TestServer linkRouting(LinkRouting routing) {
        return copyWith(copy -> copy.linkRouting = routing);
    }

    /// Sets a command that runs once on each host of the cluster `ssh`, before any node. It runs in the host's copy of the project,
    /// which has the files that the command names.
    public TestServer install(String... command) {
        List<String> words = List.of(command);
        return copyWith(copy -> copy.installCommand = words);
    }

    /// Names the image in which the command runs on the clusters `docker` and `testcontainers`.
    public TestServer image(String image) {
        return copyWith(copy -> copy.imageName = image);
    }

    /// Builds that image from the `Dockerfile` in a directory, which may be relative to the project.
    public TestServer image(Path directory) {
        return copyWith(copy -> {
            copy.imageName = null;
            copy.imageFolder = directory;
        });
    }
}
