package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ContainerHost;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.TestTemplates;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.cluster.supervision.NodeWatch;
import dev.ordeal.nemesis.cluster.supervision.StartPatience;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.TestCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/// Handles the Antithesis test templates of a Compose project: waits until the project reports that it is set up, finds the test commands
/// in its containers, and tracks which of them have run.
final class ContainerTemplates implements TestTemplates {
    private static final Duration POLL = Duration.ofMillis(100);

    /// For a container that only reports `setup_complete`, so that no command starts in it.
    private static final Duration TIME_TO_EXIT = Duration.ofSeconds(1);

    /// The SDKs send their assertions to this library if it is there. Antithesis replaces it; in an image it is a stub that drops them.
    private static final String NATIVE_LIBRARY = "/usr/lib/libvoidstar.so";

    /// Faults with these controls end a container or spoil its files.
    private static final Set<Control> DESTRUCTIVE =
            Set.of(Control.KILL, Control.POWER, Control.FILL_DISK, Control.FAIL_SYNC);

    private final List<NodeId> nodes;
    private final NodeHost host;
    private final ContainerHost containers;
    private final NodeWatch watch;
    private final List<TestCommand> commands = new ArrayList<>();
    private final Set<NodeId> clients = new TreeSet<>();
    private final Set<String> notRun = new ConcurrentSkipListSet<>();

    ContainerTemplates(List<NodeId> nodes, NodeHost host, NodeWatch watch) {
        this.nodes = nodes;
        this.host = host;
        this.containers = host.containers().orElseThrow();
        this.watch = watch;
    }

    /// Waits until any container has reported `setup_complete`.
    void awaitSetup(StartPatience patience) throws InterruptedException {
        long began = System.nanoTime();
        while (!watch.assertions.isSetupComplete()) {
            if (patience.isOver(System.nanoTime())) {
                throw new ClusterException(
                        "no container has reported setup_complete within %s s (--start-timeout), by an SDK or in $%s/%s%s"
                                .formatted(
                                        (System.nanoTime() - began) / 1_000_000_000,
                                        Assertions.DIRECTORY_VARIABLE,
                                        Assertions.APPENDED_FILE,
                                        nodes.stream()
                                                .flatMap(node -> whyMuted(node).stream())
                                                .findFirst()
                                                .map("; "::concat)
                                                .orElse("")));
            }
            Thread.sleep(POLL);
            watch.lookAtAll(/* wholeLog= */ false);
        }
        Thread.sleep(TIME_TO_EXIT);
        nodes.forEach(node -> whyMuted(node).ifPresent(watch.reports(node.name())::unchecked));
    }

    private Optional<String> whyMuted(NodeId node) {
        return containers.modeOf(node, NATIVE_LIBRARY).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "an SDK in %s reports to %s, where Ordeal cannot read it: move that file to another directory of the library path"
                                .formatted(node, NATIVE_LIBRARY));
    }

    /// @param chosen the names of the templates; none: all
    void discover(List<String> chosen) {
        for (NodeId node : nodes) {
            containers.list(node, TestCommand.DIRECTORY).stream()
                    .filter(template ->
                            chosen.isEmpty()
                                    ? !template.startsWith("helper_")
                                    : chosen.contains(template))
                    .forEach(template -> discover(node, template));
        }
        if (commands.isEmpty() && chosen.isEmpty()) {
            throw new ClusterException(
                    "no container has a test command, such as "
                            + TestCommand.DIRECTORY
                            + "/main/parallel_driver_write");
        }
        Stream.concat(chosen.stream(), commands.stream().map(TestCommand::template))
                .forEach(this::requireLoad);
        for (TestCommand command : commands) {
            notRun.add(command.name());
            watch.assertions.expect(expectation(command), false);
            if (command.role().isDriver()
                    && !isServer(command.node())
                    && nodes.stream().anyMatch(this::isServer)) {
                clients.add(command.node());
            }
        }
    }

    private void discover(NodeId node, String template) {
        String directory = TestCommand.DIRECTORY + "/" + template;
        for (String file : containers.list(node, directory)) {
            String path = directory + "/" + file;
            Optional<TestCommand.Role> role = TestCommand.Role.ofFile(file);
            OptionalInt mode = containers.modeOf(node, path);
            boolean isExecutable = (mode.orElse(0) & 0111) != 0;
            if (role.isPresent() && isExecutable) {
                commands.add(new TestCommand(node, template, file, role.get()));
            } else if (role.isPresent() && containers.list(node, path).isEmpty()) {
                watch.reports(node.name())
                        .unchecked(
                                path
                                        + " has the name of a test command, but is no executable file");
            } else if (isExecutable && !file.startsWith("helper_")) {
                containers.note(
                        "%s (%s) never runs, because its name has no known prefix"
                                .formatted(path, node));
            }
        }
    }

    private void requireLoad(String template) {
        if (commands.stream()
                .noneMatch(command ->
                        command.template().equals(template) && command.role().isLoad())) {
            throw new ClusterException(
                    "no container has an executable driver or anytime command in "
                            + TestCommand.DIRECTORY
                            + "/"
                            + template);
        }
    }

    private boolean isServer(NodeId node) {
        return !containers.listeningPorts(node).isEmpty();
    }

    private static String expectation(TestCommand command) {
        return "the test command " + command.name() + " runs";
    }

    @Override
    public List<TestCommand> commands() {
        return List.copyOf(commands);
    }

    @Override
    public Optional<NodeId> runningContainerOf(TestCommand command) {
        return Stream.concat(Stream.of(command), commands.stream())
                .filter(other -> other.name().equals(command.name()))
                .map(TestCommand::node)
                .filter(node -> host.life(node) == Life.RUNNING)
                .findFirst();
    }

    @Override
    public void completed(TestCommand command) {
        notRun.remove(command.name());
        watch.assertions.expect(expectation(command), true);
    }

    @Override
    public Set<NodeId> sparedBy(Fault fault) {
        return fault == CallFault.FAIL || !Collections.disjoint(fault.needs(), DESTRUCTIVE)
                ? Collections.unmodifiableSet(clients)
                : Set.of();
    }

    @Override
    public void noteLeftOut() {
        if (!notRun.isEmpty()) {
            containers.note(
                    "this run has no result of %s: use --seeds or explore to run all test commands"
                            .formatted(String.join(", ", notRun)));
        }
    }
}
