package dev.ordeal.lab.raft.sim;

import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.DamagedDiskException;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.member.Streams;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.store.DamagedException;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The members of our service in one simulated run, with their observers: Raft's invariants, and the streams for the judge.
final class RaftDeployment implements Deployment {
    private final Members members;
    private final RaftTuning tuning;
    private final Supplier<Hooks> hooks;
    private final Membership founders;
    private final Invariants invariants;
    private final Orders orders = new Orders();
    private final WireFormat format;
    private final SharedReading reading = new SharedReading();

    /// Empty if the streams are written to files.
    private final MemoryJournals memory;

    private final Journals journals;

    /// The newest process of each node.
    private final Map<NodeId, RaftNode> processes = new TreeMap<>();

    RaftDeployment(Setting setting, RaftTuning tuning, Supplier<Hooks> hooks) {
        this.members = new Members(setting.nodes());
        this.tuning = tuning;
        this.hooks = hooks;
        this.founders = new Membership(members.all());
        // A planted bug may turn on leases.
        this.invariants =
                new Invariants(
                        setting.breaches(),
                        setting.nodes(),
                        hooks.get().settings(tuning.settings()),
                        tuning.sessions(),
                        reading,
                        setting.time()::nanos,
                        node -> Optional.ofNullable(processes.get(node)).flatMap(RaftNode::state));
        this.format = new WireFormat(invariants);
        this.memory = new MemoryJournals(setting.time()::nanos);
        this.journals =
                invariants.over(
                        setting.evidence()
                                .<Journals>map(folder -> files(folder, setting))
                                .orElse(memory));
    }

    /// Journals in files, with a folder for each node.
    private static Journals files(Path folder, Setting setting) {
        return (node, incarnation) ->
                new Streams(
                        folder.resolve(node.name()),
                        Members.raftId(node),
                        incarnation,
                        setting.time()::nanos);
    }

    @Override
    public SimulatedNode start(Host host) throws IOException {
        try {
            invariants.clock(host.id(), host.clock());
            RaftNode node = new RaftNode(host, this, hooks.get());
            processes.put(host.id(), node);
            return node;
        } catch (DamagedException e) {
            throw new DamagedDiskException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public RaftClient client(long process) {
        return new RaftClient(process, tuning.sessions().equals(SessionLimits.DEFAULT));
    }

    Members members() {
        return members;
    }

    RaftTuning tuning() {
        return tuning;
    }

    Membership founders() {
        return founders;
    }

    SharedReading reading() {
        return reading;
    }

    MemoryJournals memory() {
        return memory;
    }

    Invariants invariants() {
        return invariants;
    }

    Orders orders() {
        return orders;
    }

    WireFormat format() {
        return format;
    }

    Journals journals() {
        return journals;
    }

    @Override
    public Response none(NoResponse why, NodeId node) {
        return switch (why) {
            case DOWN -> new Response.Broken("UNAVAILABLE", node + " is down", true);
            case GONE -> new Response.Broken("UNAVAILABLE", node + " is gone", false);
            case TIME_OUT -> new Response.Broken("DEADLINE_EXCEEDED", "no answer in time", false);
        };
    }

    @Override
    public Consumer<Object> observed(NodeId node, Object request, Consumer<Object> onResponse) {
        long known = invariants.known();
        return response -> {
            invariants.answers(node, request instanceof Request.Read, known, (Response) response);
            onResponse.accept(response);
        };
    }

    /// What the node finds must also be there after another loss of power. If it has repaired something, it first stores an entry, because
    /// that must fit what it has left.
    @Override
    public void wouldStart(NodeId node, SimulatedDisk disk) throws IOException {
        boolean synced = disk.isSynced();
        List<String> repairs = new ArrayList<>();
        Position last;
        try (Disk opened = open(node, disk, repairs::add)) {
            Persisted found = hooks.get().recovered(opened.persisted());
            invariants.wouldStart(node, found);
            last = found.last();
            if (!repairs.isEmpty()) {
                var next =
                        new Entry(last.index() + 1, found.term() + 1, Entry.Kind.NOOP, Bytes.EMPTY);
                opened.store(new StoreEntries(last.index(), List.of(next)));
                opened.sync();
                last = next.position();
            }
        }
        if (synced && repairs.isEmpty()) {
            return;
        }
        disk.losePower();
        try (Disk opened = open(node, disk, note -> {})) {
            invariants.wouldStartAgain(node, last, opened.persisted().last());
        }
    }

    private Disk open(NodeId node, SimulatedDisk disk, Consumer<String> notes) throws IOException {
        Hooks planted = hooks.get();
        return Disk.open(
                planted.directory(
                        new DiskDirectory(
                                node.name(),
                                disk,
                                tuning.segmentBytes(),
                                () -> {},
                                moment -> {},
                                what -> {})),
                planted.recoveryRules(),
                tuning.segmentBytes(),
                tuning.bufferedBytes(),
                notes);
    }

    @Override
    public void replaced(NodeId node) {
        invariants.replaced(node);
    }

    /// The session of a command recognizes a copy of it. The command that opens a session is different: after the end of the
    /// session its copy would open another one (docs/inside/decisions.md).
    @Override
    public boolean mayRepeat(Object request, Object response) {
        return response instanceof Response.Done
                && !(request instanceof Request.Read)
                && ((Request) request).sequence() > 1;
    }

    @Override
    public String describe(Object message) {
        return switch (message) {
            case Message sent ->
                    sent.getClass().getSimpleName() + " of term " + sent.term() + details(sent);
            case Request request -> "a forwarded request";
            case Response response -> "the response to a forwarded request";
            default -> message.toString();
        };
    }

    @Override
    public List<String> explain(NodeId node) {
        return invariants.explain(node);
    }

    private static String details(Message sent) {
        return switch (sent) {
            case Message.RequestPreVote ask -> ", log ends at " + ask.last();
            case Message.PreVote answer -> answer.granted() ? ", granted" : ", refused";
            case Message.RequestVote ask -> ", log ends at " + ask.last();
            case Message.Vote answer -> answer.granted() ? ", granted" : ", refused";
            case Message.AppendEntries append ->
                    " after %s up to index %s, commit index %s"
                            .formatted(append.previous(), append.lastIndex(), append.commit());
            case Message.AppendAccepted answer -> " up to index " + answer.match();
            case Message.AppendRefused answer -> " after index " + answer.previous();
            case Message.InstallSnapshot chunk ->
                    " up to %s, from byte %s".formatted(chunk.last(), chunk.offset());
            case Message.SnapshotReceived answer -> ", has %s bytes".formatted(answer.have());
            case Message.TimeoutNow ask -> "";
            case Message.Candidacy answer -> "";
        };
    }

    @Override
    public boolean isLog(String file) {
        return Disk.isLog(file);
    }

    @Override
    public List<NodeStreams> streams() {
        return memory.streams();
    }

    @Override
    public Map<String, Long> happenings() {
        Map<String, Long> happenings = memory.happenings();
        happenings.putAll(orders.counts());
        long open = processes.values().stream().mapToLong(RaftNode::openRequests).sum();
        if (open > 0) {
            // A few may still wait for an answer from a leader that is gone. Many are a leak.
            happenings.put("requests left open", open);
        }
        return happenings;
    }
}
