package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.Input;
import dev.ordeal.node.member.Journal;
import dev.ordeal.node.member.Limits;
import dev.ordeal.node.member.Member;
import dev.ordeal.node.member.Metrics;
import dev.ordeal.node.member.Peer;
import dev.ordeal.node.member.Streams;
import dev.ordeal.node.member.Timeouts;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Snapshot;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A member of our service as a simulated node.
final class RaftNode implements SimulatedNode {
    private final Host host;
    private final Members members;
    private final Invariants invariants;
    private final Orders orders;
    private final WireFormat format;
    private final Disk disk;

    private final Timeouts timeouts;
    private final Journal journal;
    private final Member member;
    private final OpenRequests open;
    private final Weighing weighing;
    private final long tickNanos;

    /// The input since the member's last step. It is a separate list, because the member keeps none of it.
    private final List<Input> inputs = new ArrayList<>();

    /// The reading of its wall clock: the ticks that it has processed, with the length from the settings.
    private long livedNanos;

    private Named named = Named.of(Membership.NONE);

    private boolean closed;

    /// Whether it led when it last sent a message.
    private boolean ledBefore;

    RaftNode(Host host, RaftDeployment around, Hooks planted) throws IOException {
        this.host = host;
        this.members = around.members();
        this.invariants = around.invariants();
        this.orders = around.orders();
        this.format = around.format();
        this.tickNanos = around.tuning().settings().tickNanos();
        this.disk =
                Disk.open(
                        planted.directory(
                                new DiskDirectory(
                                        host.id().name(),
                                        host.disk(),
                                        around.tuning().segmentBytes(),
                                        around.memory()::logFileBegun,
                                        host::reach,
                                        what -> invariants.wastes(host.id(), what))),
                        planted.recoveryRules(),
                        around.tuning().segmentBytes(),
                        around.tuning().bufferedBytes(),
                        note -> {});
        this.timeouts = new Timeouts(host.random());
        timeouts.storm(host.storm());
        this.open = new OpenRequests(invariants, host.id(), around.tuning().limits());
        this.journal = around.journals().open(host.id(), disk.incarnation());
        this.weighing = invariants.weighing(host.id());
        this.member =
                new Member(
                        members.of(host.id()),
                        around.founders(),
                        around.tuning().settings(),
                        around.tuning().sessions(),
                        around.tuning().limits(),
                        planted,
                        disk,
                        timeouts,
                        new Member.Environment(
                                peers(around.tuning().limits().openMessages()),
                                journal,
                                new Metrics(),
                                this::write,
                                host.clock(),
                                () -> livedNanos,
                                around.reading(),
                                host::log),
                        inputs::add);
    }

    private Map<dev.ordeal.node.raft.NodeId, Peer> peers(int openMessages) {
        Map<dev.ordeal.node.raft.NodeId, Peer> peers = new TreeMap<>();
        for (Host.Peer other : host.peers()) {
            peers.put(members.of(other.node()), new Connection(other, openMessages));
        }
        return peers;
    }

    /// A link to another member.
    private final class Connection implements Peer {
        private final Host.Peer peer;

        /// Null for the usual limit, which no run reaches.
        private final @Nullable OpenMessages open;

        Connection(Host.Peer peer, int openMessages) {
            this.peer = peer;
            this.open =
                    openMessages == Limits.DEFAULT.openMessages()
                            ? null
                            : new OpenMessages(openMessages);
        }

        @Override
        public void send(Message message, Consumer<Message> onAnswer) {
            boolean leads = leads();
            if (leads && !ledBefore) {
                host.reach(Moment.ELECTED);
            }
            ledBefore = leads;
            if (open == null) {
                carry(message, takingObjects(onAnswer));
            } else if (!open.isFull(host.clock().getAsLong())) {
                OpenMessages.Slot slot = open.open(host.clock().getAsLong());
                Consumer<Object> answered = takingObjects(onAnswer);
                carry(
                        message,
                        answer -> {
                            slot.close();
                            answered.accept(answer);
                        });
            }
        }

        private void carry(Message message, Consumer<Object> onAnswer) {
            format.sends(host.id(), message);
            peer.send(message, onAnswer);
        }

        @Override
        public void forward(Request request, long timeoutNanos, Consumer<Response> onResponse) {
            peer.call(request, timeoutNanos, takingObjects(onResponse));
        }
    }

    /// Members send each other only messages and responses.
    @SuppressWarnings("unchecked")
    private static <T> Consumer<Object> takingObjects(Consumer<T> consumer) {
        return (Consumer<Object>) (Consumer<?>) consumer;
    }

    /// Snapshots are written outside the member's steps, or while it waits for them.
    private FutureTask<Snapshot> write(Callable<Snapshot> task) {
        FutureTask<Snapshot> writing =
                new FutureTask<>(task) {
                    @Override
                    public Snapshot get() throws InterruptedException, ExecutionException {
                        run();
                        return super.get();
                    }
                };
        host.inBackground(writing);
        return writing;
    }

    @Override
    public void receive(NodeId from, Object message, Consumer<Object> reply) {
        inputs.add(
                new Input.Received(
                        members.of(from),
                        (Message) message,
                        response -> {
                            invariants.responds(host.id(), response, host.disk());
                            format.sends(host.id(), response);
                            reply.accept(response);
                        }));
    }

    @Override
    public @Nullable Object admit(
            Object request, boolean fromClient, long timeoutNanos, Consumer<Object> onResponse) {
        Request asked = (Request) request;
        format.asks(host.id(), asked);
        boolean fits = open.fits(asked);
        Consumer<Response> answering =
                open.arrives(
                        asked,
                        response -> {
                            format.answers(host.id(), response);
                            onResponse.accept(response);
                        });
        Input admitted = member.admit(asked, fromClient, timeoutNanos, answering).orElse(null);
        open.admitted(admitted != null, fits);
        return admitted;
    }

    @Override
    public void request(Object admitted, Consumer<Object> onResponse) {
        inputs.add((Input) admitted);
    }

    @Override
    public void administer(Change change, Consumer<Boolean> onAnswer) {
        AdminRequest request =
                switch (change) {
                    case Change.Add(var added, var address) ->
                            new AdminRequest.AddMember(
                                    added.name(), new Addresses(address.toString(), ""));
                    case Change.Remove(var removed) ->
                            new AdminRequest.RemoveMember(removed.name());
                    case Change.Transfer(var to) -> new AdminRequest.TransferLeadership(to.name());
                };
        inputs.add(
                new Input.Administered(
                        request,
                        response -> {
                            boolean done = response instanceof Response.Done;
                            orders.answered(change, done);
                            onAnswer.accept(done);
                        }));
    }

    @Override
    public void taken() throws IOException {
        member.take(inputs);
        inputs.clear();
    }

    @Override
    public void tick(int passed) throws IOException {
        member.tick(passed);
        livedNanos += passed * tickNanos;
    }

    @Override
    public int quietTicks() {
        return member.quietTicks();
    }

    @Override
    public boolean awaitsSync() {
        return disk.isDirty();
    }

    @Override
    public void settle() throws IOException, InterruptedException {
        member.settle();
        journal.flush();
        open.counts(member.openRequests(), member.openBytes());
        weighing.stepped(member);
    }

    @Override
    public boolean leads() {
        return member.role() == Role.LEADER;
    }

    @Override
    public NodeStatus status() {
        var status = member.status();
        Named configuration = named(status.members());
        return new NodeStatus(
                host.id(),
                status.incarnation(),
                Streams.name(status.role()),
                status.term(),
                Optional.ofNullable(status.leader()).map(NodeId::new),
                status.commitIndex(),
                status.appliedIndex(),
                status.lastIndex(),
                Long.toHexString(status.digest()),
                configuration.voters,
                configuration.learners,
                timeouts.isStorm());
    }

    /// A configuration with the names of the simulated nodes.
    private record Named(Membership members, SortedSet<NodeId> voters, SortedSet<NodeId> learners) {
        static Named of(Membership members) {
            return new Named(members, ids(members.voters()), ids(members.learners()));
        }

        private static SortedSet<NodeId> ids(List<dev.ordeal.node.raft.NodeId> members) {
            SortedSet<NodeId> ids = new TreeSet<>();
            members.forEach(member -> ids.add(new NodeId(member.name())));
            return ids;
        }
    }

    /// The converted names are kept until the configuration changes. Configurations are compared by identity, because a process
    /// reads an equal one from its disk, and comparing names each time is slow.
    private Named named(Membership configuration) {
        named =
                named.members.equals(configuration)
                        ? new Named(configuration, named.voters, named.learners)
                        : Named.of(configuration);
        return named;
    }

    @Override
    public void storm(boolean on) {
        timeouts.storm(on);
    }

    @Override
    public boolean storms() {
        return timeouts.isStorm();
    }

    /// The state of its machine; empty after its end.
    Optional<MachineState> state() {
        return closed ? Optional.empty() : Optional.of(member.state());
    }

    /// The number of clients' requests that it has not settled; none after its end.
    int openRequests() {
        return closed ? 0 : member.openRequests();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        journal.close();
    }
}
