package dev.ordeal.nemesis.attached;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.cluster.live.PublishedHost;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.ContainerFaults;
import dev.ordeal.nemesis.docker.ContainerFiles;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.docker.InContainers;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.helper.HelperLinks;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.Attached.Ability;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.DefinesFaults;
import dev.ordeal.nemesis.system.EngineRestarts.Handover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.WallClocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Injects and lifts faults with the commands of an [Attached] system, and with [ContainerFaults] if its nodes are [InContainers]. It knows
/// when each node was last started.
final class AttachedHost extends PublishedHost<String> {
    private static final long LOG_NANOS = 5_000_000_000L;
    private static final String AFTER_LINE_BREAK = "(?<=\n)";

    private final Attached system;
    private final Incidents incidents = new Incidents();
    private final EngineCalls calls = new EngineCalls(incidents);
    private final AttachedCommands commands;
    private final SortedSet<Link> cut = new TreeSet<>();
    private final Map<NodeId, Long> fetchedNanos = new ConcurrentHashMap<>();

    /// Each log as it was last fetched.
    private final Map<NodeId, String> lastLogs = new ConcurrentHashMap<>();

    private final Map<NodeId, List<Launch>> containerLaunches = new ConcurrentHashMap<>();

    /// Null unless the nodes are containers.
    private final @Nullable ContainerEngine engine;

    private final @Nullable ContainerFaults containers;

    /// The same, unless the system cuts links itself.
    private final @Nullable ContainerFaults network;

    /// Empty unless the containers belong to the run.
    private final Optional<RestartTakeover> restarts;

    private boolean begun;

    AttachedHost(ClusterSpec spec, Attached system) {
        super(spec);
        this.system = system;
        Optional<InContainers> inContainers =
                system instanceof InContainers own ? Optional.of(own) : Optional.empty();
        engine = inContainers.flatMap(own -> own.engine(calls)).orElse(null);
        containers =
                engine == null ? null : new ContainerFaults(engine, spec.directory(), incidents);
        commands = new AttachedCommands(incidents, engine == null ? null : calls);
        restarts = system.engineRestarts().map(own -> new RestartTakeover(own, commands));
        network =
                inContainers.filter(InContainers::cutsLinksItself).isPresent() ? null : containers;
        boolean hasOwnCommands = network == null || !DefinesFaults.of(system).isEmpty();
        if (containers != null && hasOwnCommands) {
            containers.disturbances().inspectOnlyAtEnd();
        }
    }

    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    @Override
    public void hurry() {
        calls.hurry();
    }

    @Override
    public void prepare() {
        begun = true;
        Optional<String> whyNoClocks =
                containers != null && spec.clocks() ? containers.enableClocks() : Optional.empty();
        if (whyNoClocks.isPresent()) {
            throw new ClusterException(whyNoClocks.get());
        }
        try {
            system.begin(spec.notes());
            if (engine != null) {
                noteKernel(engine);
            }
        } catch (IOException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    private void noteKernel(ContainerEngine own) {
        try {
            versions.put("the kernel of the Docker engine", own.kernel());
        } catch (IOException e) {
            new ToolLog(AttachedHost.class).warn("the engine's kernel is not recorded", e);
        }
    }

    @Override
    public void prepare(NodeId node) {
        if (!spec.ids().contains(node)) {
            throw new ClusterException(
                    "no node can be added to " + system.name() + ", which is already running");
        }
        makeDirectory(node);
        restarts.ifPresentOrElse(
                own -> own.retryWhileRestarting(node, spec.startTimeout(), () -> locate(node)),
                () -> locate(node));
        Life life = life(node);
        started.put(node, system.startedAt(node));
        if (life == Life.DEAD && whyNot(Control.KILL).isEmpty()) {
            spec.notes().accept(node + " does not run: starting it");
        }
    }

    @Override
    public Handover takeOverRestarts(NodeId node) {
        Handover handover = restarts.map(own -> own.takeOver(node)).orElse(Handover.NONE);
        if (!handover.earlierExitCodes().isEmpty()) {
            // The engine may have started the node again since it was prepared.
            var _ = life(node);
            started.put(node, system.startedAt(node));
        }
        return handover;
    }

    @Override
    public OptionalInt exitCodeForPolicy(NodeId node) {
        return restarts.orElseThrow().exitCodeForPolicy(node);
    }

    /// A restarted container may have other addresses.
    private void locate(NodeId node) {
        published.put(node, commands.ask("port", () -> system.addresses(node)));
    }

    /// Finds the addresses of a node that was started, and gives its container a new helper.
    ///
    /// A node that exits right after its start may have no addresses, and is left to the watch like any other node that ends. Its
    /// start is noted all the same. Otherwise the watch would examine its previous life, and blame Ordeal's kill on somebody else.
    private void noteStart(NodeId node) {
        var _ = life(node);
        String startedAt = system.startedAt(node);
        try {
            locate(node);
        } catch (ClusterException e) {
            if (life(node) != Life.DEAD && startedAt.equals(system.startedAt(node))) {
                throw e;
            }
        }
        started.put(node, startedAt);
        restarts.ifPresent(own -> own.noteStart(node));
        if (containers != null) {
            containers.started(
                    node, commands.ask("ps", () -> ((InContainers) system).container(node)));
            containers.findFirstInspection(node).ifPresent(found -> noteSetup(node, found));
        }
    }

    /// Keeps a container's image and command for the record. Its variables are left out, because it may belong to somebody else.
    private void noteSetup(NodeId node, ContainerEngine.Inspection container) {
        versions.put("the image of " + node, container.image());
        spec.secrets().forSettings().ifPresent(sink -> sink.addCommand(container.command()));
        containerLaunches.put(node, List.of(Launch.of(container.command())));
    }

    @Override
    public ClusterSetup describeSetup() {
        return new ClusterSetup(Map.copyOf(containerLaunches), Map.copyOf(versions), Set.of());
    }

    @Override
    public boolean cameBack(NodeId node) {
        if (system.startedAt(node).equals(started.get(node))) {
            return false;
        }
        requireNotStoppedFromOutside(node);
        noteStart(node);
        return true;
    }

    @Override
    public void requireNotStoppedFromOutside(NodeId node) {
        if (containers != null) {
            containers.disturbances().requireNotStoppedFromOutside(node);
        }
    }

    @Override
    public void expectEndByCommand(NodeId node) {
        restarts.ifPresent(own -> own.expectEndByCommand(node));
        if (containers != null) {
            containers.disturbances().forget(node);
        }
    }

    @Override
    public void requireUndisturbed(NodeId node) {
        if (containers != null) {
            containers.disturbances().requireUndisturbed(node);
        }
    }

    @Override
    public Life recentLife(NodeId node) {
        if (containers != null) {
            containers.repairHelper(node);
            containers.disturbances().inspectIfDue(node);
        }
        return life(node);
    }

    /// At the first start the node already runs, and later if something else has started it.
    @Override
    public void start(NodeId node) {
        if (life(node) == Life.RUNNING) {
            noteStart(node);
            return;
        }
        if (whyNot(Control.KILL).isPresent()) {
            throw new ClusterException(
                    "%s of %s is not running: start it first".formatted(node, system.name()));
        }
        act("start", () -> system.start(node));
        noteStart(node);
        for (Link link : List.copyOf(cut)) {
            if (link.touches(node)) {
                cutAgain(link);
            }
        }
    }

    /// A restarted container has lost its cuts. A machine still has them, and a second cut would have to be opened twice.
    private void cutAgain(Link link) {
        try {
            system.open(link);
        } catch (IOException e) {
            // It was lost.
        }
        cut(link);
    }

    /// A dead container has no network: its links are cut when it starts again.
    private void cut(Link link) {
        act("cut", () -> system.cut(link), link.from(), link.to());
    }

    /// The receiver cuts a link, and a dead container has lost its cuts.
    private void open(Link link) {
        act("open", () -> system.open(link), link.to());
    }

    /// This may fail if one of the nodes has ended. If that ended by itself, the probe will show it.
    private void act(String verb, AttachedCommands.Action action, NodeId... nodes) {
        commands.change(
                verb, action, () -> Stream.of(nodes).anyMatch(node -> life(node) == Life.DEAD));
    }

    @Override
    public void kill(NodeId node) {
        // A second end may be an error for the user's command, but it keeps an engine from
        // restarting a container.
        if (life(node) != Life.DEAD || system.removesItsNodes()) {
            act("kill", () -> system.kill(node), node);
        }
    }

    /// The command of [Attached#stop] sends it.
    @Override
    public void sendStopSignal(NodeId node) {}

    @Override
    public void pause(NodeId node) {
        if (containers != null) {
            containers.disturbances().notePausing(node);
        }
        act("pause", () -> system.pause(node), node);
    }

    @Override
    public void resume(NodeId node) {
        act("resume", () -> system.resume(node), node);
        if (containers != null) {
            containers.disturbances().noteResumed(node);
        }
    }

    private ContainerFiles filesOf(NodeId node, String directory) throws IOException {
        InContainers own = (InContainers) system;
        return new ContainerFiles(
                Objects.requireNonNull(engine), own.container(node), directory, own.mounts(node));
    }

    /// Only the directories of its patterns are copied out of the container.
    @Override
    public SortedMap<String, Long> dataFiles(NodeId node) throws IOException {
        SortedMap<String, Long> lengths = new TreeMap<>();
        for (String directory :
                DataFiles.of(spec.system(), node).stream()
                        .map(pattern -> directoryOf(pattern.replaceFirst("[*?\\[{].*", "")))
                        .distinct()
                        .toList()) {
            try {
                filesOf(node, directory)
                        .lengths()
                        .forEach((file, bytes) -> lengths.put(directory + "/" + file, bytes));
            } catch (NoSuchFileException e) {
                // The node has not written there yet.
            }
        }
        return lengths;
    }

    private static String directoryOf(String file) {
        return file.substring(0, file.lastIndexOf('/'));
    }

    private static String nameOf(String file) {
        return file.substring(file.lastIndexOf('/') + 1);
    }

    @Override
    public byte[] read(NodeId node, String file) throws IOException {
        return filesOf(node, directoryOf(file)).read(nameOf(file));
    }

    @Override
    public void overwrite(NodeId node, String file, byte[] bytes) {
        act("cp", () -> filesOf(node, directoryOf(file)).write(nameOf(file), bytes));
    }

    @Override
    public void cut(Set<Link> links) {
        if (network != null) {
            network.cut(links);
            return;
        }
        for (Link link : List.copyOf(cut)) {
            if (!links.contains(link)) {
                open(link);
                cut.remove(link);
            }
        }
        for (Link link : links) {
            if (!cut.contains(link)) {
                cut.add(link);
                cut(link);
            }
        }
    }

    @Override
    public Set<Control> impairments() {
        return network == null ? Set.of() : HelperLinks.IMPAIRMENTS;
    }

    @Override
    public void impair(LinkTrouble trouble) {
        if (network != null) {
            network.impair(trouble);
        }
    }

    @Override
    public Optional<Map<Link, Integer>> arrivals(Set<Link> links, int packets) {
        return Optional.ofNullable(network).map(helpers -> helpers.arrivals(links, packets));
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        return Optional.ofNullable(network).map(ContainerFaults::traffic);
    }

    @Override
    public void setClock(NodeId node, long aheadNanos, double rate) {
        Objects.requireNonNull(containers).clocks().set(node, aheadNanos, rate);
    }

    @Override
    public Optional<WallClocks> shiftedClocks() {
        return Optional.ofNullable(containers).map(helpers -> helpers.clocks().reader(system));
    }

    @Override
    public Optional<String> whyNoDisks() {
        return Optional.of("Ordeal does not touch the disks of attached nodes");
    }

    @Override
    public Life life(NodeId node) {
        return switch (commands.ask("state", () -> system.state(node))) {
            case RUNNING -> Life.RUNNING;
            case PAUSED -> Life.PAUSED;
            case DOWN -> Life.DEAD;
        };
    }

    @Override
    public String exit(NodeId node) {
        return commands.ask("exit", () -> system.exit(node));
    }

    /// Appends what is new to the file that nodes write themselves when Ordeal starts them.
    @Override
    public void fetchLog(NodeId node, boolean all) {
        long now = System.nanoTime();
        Long before = fetchedNanos.get(node);
        if (!all && before != null && now - before < LOG_NANOS) {
            return;
        }
        fetchedNanos.put(node, now);
        String log = commands.ask("log", () -> system.log(node));
        if (!log.isEmpty()) {
            String added = newPart(lastLogs.getOrDefault(node, ""), log);
            Path file = directory(node).resolve("node.log");
            ClusterException.attempt(
                    "write " + file, () -> Files.writeString(file, added, CREATE, APPEND));
            lastLogs.put(node, log);
        }
    }

    /// Mostly a log only grows. But it may also be rotated, begin anew with its node, or come from `tail`.
    /// Half a line stays without its line break, so that no check takes it for a whole one.
    static String newPart(String earlier, String log) {
        if (log.startsWith(earlier)) {
            return log.substring(earlier.length());
        }
        Set<String> known = Set.copyOf(List.of(earlier.split(AFTER_LINE_BREAK)));
        String halfLine = earlier.substring(earlier.lastIndexOf('\n') + 1);
        String added =
                Stream.of(log.split(AFTER_LINE_BREAK))
                        .filter(line -> !known.contains(line))
                        .collect(Collectors.joining());
        if (added.startsWith(halfLine)) {
            return added.substring(halfLine.length());
        }
        return added.isEmpty() ? "" : "\n" + added;
    }

    /// Each question may be a command.
    @Override
    public Duration watchInterval() {
        return Duration.ofSeconds(1);
    }

    @Override
    public String process(NodeId node) {
        return node + " of " + system.name();
    }

    @Override
    public Optional<String> whyNot(Control control) {
        return switch (control) {
            case CLOCK ->
                    Optional.of(
                                    "Ordeal shifts the clocks of attached nodes only if all of them are containers")
                            .filter(why -> containers == null);
            case CUT -> network == null ? system.whyNot(Ability.CUT) : Optional.empty();
            case STOP -> system.whyNoStop();
            default -> system.whyNot(Ability.valueOf(control.name()));
        };
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        if (containers == null
                || (network == null && ((InContainers) system).probesLinksItself())) {
            return system.reaches(link, timeout);
        }
        return containers.reaches(link, timeout);
    }

    /// Heals everything, and continues after a failure.
    @Override
    public void close() {
        if (!begun) {
            return;
        }
        List<RuntimeException> failures = new ArrayList<>();
        boolean canHeal = calls.isUsable();
        if (containers != null) {
            attempt(failures, containers::close);
        }
        if (canHeal && !system.removesItsNodes()) {
            List.copyOf(cut).forEach(link -> attempt(failures, () -> open(link)));
            published.keySet().forEach(node -> attempt(failures, () -> revive(node)));
        }
        attempt(failures, this::end);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /// Ends the system, or leaves that to its watchdog if the engine is lost.
    private void end() {
        if (!calls.isUsable()) {
            system.abandon();
            throw new ClusterException(
                    "the Docker engine does not answer, so a watchdog cleans up when it does");
        }
        try {
            system.end();
        } catch (IOException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    private void revive(NodeId node) {
        Life life = life(node);
        if (life == Life.PAUSED) {
            resume(node);
        } else if (life == Life.DEAD && whyNot(Control.KILL).isEmpty()) {
            act("start", () -> system.start(node));
        }
    }

    private static void attempt(List<RuntimeException> failures, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }
}
