package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.ContainerMounts.Mount;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.docker.InContainers;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.EngineRestarts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// A described system whose nodes already run, or are started by a compose file.
class AttachedSystem extends YamlSystem implements Attached, InContainers {
    private static final int CONNECT_MILLIS = 300;
    private static final String RUNNING = "running";

    /// A script may have started the nodes just before the run.
    private static final Duration TO_LISTEN = Duration.ofSeconds(30);

    private final ForeignNodes nodes;
    private final UserCommands commands;
    private final Map<NodeId, State> done = new ConcurrentHashMap<>();
    private final Set<NodeId> accepted = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, String> startedAt = new ConcurrentHashMap<>();
    private Instant began = Instant.now();

    AttachedSystem(Description description, ForeignNodes nodes) {
        super(description);
        this.nodes = nodes;
        commands = description.commands;
    }

    @Override
    public Optional<String> whyNotNodes(int count) {
        return Attached.super.whyNotNodes(count);
    }

    @Override
    public void begin() throws IOException {
        begin(note -> {});
    }

    @Override
    public Optional<String> startAdvice() {
        return nodes.startAdvice();
    }

    @Override
    public void begin(Consumer<String> notes) throws IOException {
        began = nodes.now();
        nodes.begin(notes);
        commands.export(nodes.hostVariables());
        if (!nodes.has("state")) {
            findDown(TO_LISTEN);
        }
    }

    /// Finds the nodes that refuse connections for so long.
    void findDown(Duration patience) throws IOException {
        long began = System.nanoTime();
        for (int n = 1; n <= nodes.count(); n++) {
            NodeId node = new NodeId("n" + n);
            while (refuses(node) && !Thread.currentThread().isInterrupted()) {
                if (System.nanoTime() - began >= patience.toNanos()) {
                    done.put(node, State.DOWN);
                    break;
                }
                LockSupport.parkNanos(10_000_000);
            }
        }
    }

    @Override
    public Optional<ContainerEngine> engine(EngineCalls calls) {
        return nodes.areContainers()
                ? Optional.of(ContainerEngine.ofCommand(calls))
                : Optional.empty();
    }

    @Override
    public String container(NodeId node) throws IOException {
        return nodes.container(node);
    }

    @Override
    public List<String> dataFiles(NodeId node) {
        return nodes instanceof ComposedNodes project ? project.dataFiles(node) : List.of();
    }

    @Override
    public List<Mount> mounts(NodeId node) throws IOException {
        return nodes instanceof ComposedNodes project
                ? project.mounts(node)
                : InContainers.super.mounts(node);
    }

    @Override
    public Optional<EngineRestarts> engineRestarts() {
        return nodes instanceof ComposedNodes project
                ? Optional.of(new ComposedRestarts(project))
                : Optional.empty();
    }

    @Override
    public boolean cutsLinksItself() {
        return nodes.has("cut");
    }

    @Override
    public boolean removesItsNodes() {
        return nodes.areTemporary();
    }

    @Override
    public void end() throws IOException {
        nodes.end();
    }

    @Override
    public void abandon() {
        nodes.abandon();
    }

    @Override
    public SortedMap<String, Address> addresses(NodeId node) throws IOException {
        return nodes.addresses(node);
    }

    @Override
    public Optional<String> whyNot(Ability ability) {
        return switch (ability) {
            case KILL -> lacking("kill", "start");
            case PAUSE -> lacking("pause", "resume");
            case CUT -> whyNoCut();
        };
    }

    /// The helpers of containers cut and probe their links, unless the description has commands for that.
    private Optional<String> whyNoCut() {
        if (nodes.areContainers()) {
            return cutsLinksItself() ? lacking("cut", "open") : Optional.empty();
        }
        return lacking("cut", "open").or(() -> lacking("probe", "probe"));
    }

    @Override
    public boolean probesLinksItself() {
        return nodes.has("probe");
    }

    private Optional<String> lacking(String does, String undoes) {
        String both = does.equals(undoes) ? does : does + " and " + undoes;
        return lacking(nodes.has(does) && nodes.has(undoes), both + " under attach");
    }

    private Map<String, String> values(NodeId node) throws IOException {
        return Map.of(
                "id", node.name(),
                "n", node.name().substring(1),
                "container", nodes.container(node),
                "began", Long.toString(began.getEpochSecond()));
    }

    private String run(String verb, NodeId node) throws IOException {
        return nodes.run(verb, values(node));
    }

    private void run(String verb, Link link) throws IOException {
        Map<String, String> values =
                Map.of(
                        "from", link.from().name(),
                        "to", link.to().name(),
                        "from_container", nodes.container(link.from()),
                        "to_container", nodes.container(link.to()));
        var _ = nodes.run(verb, values);
    }

    private void bring(NodeId node, String verb, State to) throws IOException {
        var _ = run(verb, node);
        done.put(node, to);
    }

    @Override
    public void kill(NodeId node) throws IOException {
        bring(node, "kill", State.DOWN);
    }

    @Override
    public Optional<String> whyNoStop() {
        return lacking("stop", "start");
    }

    @Override
    public void stop(NodeId node) throws IOException {
        bring(node, "stop", State.DOWN);
    }

    @Override
    public void start(NodeId node) throws IOException {
        accepted.remove(node);
        bring(node, "start", State.RUNNING);
    }

    @Override
    public void pause(NodeId node) throws IOException {
        bring(node, "pause", State.PAUSED);
    }

    @Override
    public void resume(NodeId node) throws IOException {
        bring(node, "resume", State.RUNNING);
    }

    @Override
    public void cut(Link link) throws IOException {
        run("cut", link);
    }

    @Override
    public void open(Link link) throws IOException {
        run("open", link);
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        try {
            run("probe", link);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether nothing listens at the port for clients.
    private boolean refuses(NodeId node) throws IOException {
        Address address = addresses(node).get(CLIENT);
        if (address == null) {
            return false;
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            accepted.add(node);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false; // A cut link or a busy node, for example.
        }
    }

    @Override
    public String exit(NodeId node) throws IOException {
        if (nodes.has("exit")) {
            return run("exit", node);
        }
        if (!nodes.has("state")) {
            return "it refuses connections";
        }
        String state = told(node);
        boolean runs = state.startsWith(RUNNING);
        return runs ? "something started it again" : "its state is \"" + state + "\"";
    }

    @Override
    public String log(NodeId node) throws IOException {
        return nodes.has("log") ? nodes.log(values(node)) : "";
    }

    @Override
    public String startedAt(NodeId node) {
        return startedAt.getOrDefault(node, "");
    }

    /// What the command `state` says. It may be like `pgrep`, which prints the number of the process, and fails if there is none. Only a
    /// command that knew the node before can say so.
    private String told(NodeId node) throws IOException {
        try {
            return run("state", node).replaceFirst("(?s)^([1-9][0-9]*)\\b.*", RUNNING + " $1");
        } catch (Commands.Failed e) {
            // Any other failure of the engine says nothing about the node.
            boolean isAnswer =
                    nodes.asksEngineForState()
                            ? e.lastWords().matches("(?i).*no such (object|container).*")
                            : e.isAnswer();
            if (startedAt.containsKey(node) && isAnswer) {
                return "down";
            }
            throw e;
        }
    }

    /// The node's state from the status command, or else from the last fault and from its port.
    @Override
    public State state(NodeId node) throws IOException {
        State last = done.getOrDefault(node, State.RUNNING);
        if (!nodes.has("state")) {
            // It may still be starting, unless it has accepted a connection before.
            boolean down = last == State.RUNNING && refuses(node) && accepted.contains(node);
            return down ? State.DOWN : last;
        }
        String[] words = told(node).split("\\s+", 2);
        String start = words.length == 1 ? "" : words[1];
        if (!start.equals(startedAt.put(node, start))) {
            done.remove(node);
            last = State.RUNNING;
        }
        return switch (words[0].toLowerCase(Locale.ROOT)) {
            // Many a command also says so of a stopped process, and of a dead one until its parent
            // has noticed.
            case RUNNING ->
                    last == State.PAUSED || (last == State.DOWN && refuses(node))
                            ? last
                            : State.RUNNING;
            case "paused" -> State.PAUSED;
            default -> State.DOWN;
        };
    }
}
