package dev.ordeal.node.member;

import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.codec.LogCodec;
import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.codec.SnapshotCodec;
import dev.ordeal.node.machine.KeyValueMachine;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.machine.Value;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Change;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.raft.Snapshot;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs one member of the cluster: passes inputs to the [Raft core][Raft#step] and carries out the resulting effects in order.
/// Owns the disk and the state machine. Not thread-safe, except [#admit].
///
/// Many effects share one disk sync. After entries have been stored, all effects that depend on them wait until [#settle()],
/// which syncs the disk once and then carries them out in order.
///
/// After an [IOException] the member must not be used again, so that nothing is acknowledged after a disk failure.
public final class Member {
    private final NodeId self;
    private final Raft raft;
    private final Hooks hooks;
    private final Disk disk;
    private final KeyValueMachine machine;
    private final Environment around;
    private final Journal journal;
    private final Metrics metrics;
    private final Consumer<String> log;
    private final Consumer<Input> inbox;
    private final Limits limits;
    private final Admission admission;
    private final LeaderClock leaderClock;
    private final LongSupplier leaseClock;

    /// The client requests of the current batch ([#take]). Reused, because most batches have none.
    private final List<Event.Proposal> proposals = new ArrayList<>();

    private final List<Long> reads = new ArrayList<>();

    private final Map<Long, ClientCall> openCalls = new HashMap<>();
    private final Map<Long, Consumer<Response>> administered = new HashMap<>();
    private final Map<Long, PendingCall> waiting = new HashMap<>();
    private final Deque<WaitingEffect> waitingForSync = new ArrayDeque<>();
    private long lastRequestId;
    private long lastApplied;
    private long reportedTerm;

    /// The index up to which this member has confirmed, in the reported term, that it stores the leader's log.
    private long confirmed;

    private @Nullable NodeId reportedLeader;
    private Role reportedRole = Role.FOLLOWER;
    private @Nullable Future<Snapshot> writing;

    /// The services that a member needs.
    ///
    /// @param peers the connections to the other members
    /// @param clock a monotonic clock in nanoseconds that goes on while the process is paused; thread-safe. Clients' deadlines
    ///     and the leader's lease use it
    /// @param wall the wall clock in nanoseconds. Only planted bugs use it
    /// @param reading decodes the payload of a command, like [LogCodec#decode]; it may cache results that several members share
    /// @param log takes the sentences for the operator
    public record Environment(
            Peers peers,
            Journal journal,
            Metrics metrics,
            Background background,
            LongSupplier clock,
            LongSupplier wall,
            Function<Bytes, Logged> reading,
            Consumer<String> log) {
        /// An environment for a cluster with fixed members.
        public Environment(
                Map<NodeId, ? extends Peer> peers,
                Journal journal,
                Metrics metrics,
                Background background,
                LongSupplier clock,
                LongSupplier wall,
                Function<Bytes, Logged> reading,
                Consumer<String> log) {
            this(Peers.of(peers), journal, metrics, background, clock, wall, reading, log);
        }
    }

    /// An effect that waits for the disk, with the receiver of the response if the effect responds to a message.
    private record WaitingEffect(Effect effect, @Nullable Consumer<Message> answer) {}

    /// A client's command in this leader's log.
    private record PendingCall(long term, ClientCall call, PendingCommand<Result> waiting) {}

    /// Starts a member with the usual limits.
    public Member(
            NodeId self,
            Membership members,
            Settings settings,
            SessionLimits sessions,
            Hooks hooks,
            Disk disk,
            RandomGenerator random,
            Environment around,
            Consumer<Input> inbox)
            throws IOException {
        this(self, members, settings, sessions, Limits.DEFAULT, hooks, disk, random, around, inbox);
    }

    /// Starts a member from the state on its disk.
    ///
    /// @param random draws the election time-outs
    /// @param inbox receives other members' responses on any thread; the owner passes them to [#take]
    public Member(
            NodeId self,
            Membership members,
            Settings settings,
            SessionLimits sessions,
            Limits limits,
            Hooks hooks,
            Disk disk,
            RandomGenerator random,
            Environment around,
            Consumer<Input> inbox)
            throws IOException {
        Persisted persisted = hooks.recovered(disk.persisted());
        Snapshot recovered = persisted.snapshot();
        this.self = self;
        this.limits = limits;
        this.admission = new Admission(limits);
        this.hooks = hooks;
        this.disk = disk;
        this.machine = new KeyValueMachine(hooks.declarations(), hooks.retries(), sessions.most());
        this.around = around;
        this.journal = around.journal();
        this.metrics = around.metrics();
        this.log = around.log();
        this.inbox = inbox;
        this.leaderClock = new LeaderClock(around.clock(), sessions.timeout().toMillis());
        this.leaseClock = hooks.clock(around.clock(), around.wall());
        this.raft =
                new Raft(self, members, hooks.settings(settings), hooks.rules(), random, persisted);
        this.reportedTerm = raft.term();
        around.peers().follow(raft.members());
        this.machine.replace(SnapshotCodec.decode(recovered.state()));
        this.lastApplied = recovered.last().index();
        journal.started(persisted);
        if (lastApplied > 0) {
            journal.snapshot(recovered.last(), machine.digest());
        }
        var beginning = raft.configuration();
        journal.configured(beginning.entry(), beginning.members(), lastApplied);
    }

    /// Accepts a client's request, which the owner then passes to [#take], or refuses it if too many are open. Thread-safe.
    ///
    /// @param mayForward whether the member may forward the request to the leader
    /// @param timeoutNanos how long the client waits, in nanoseconds from now
    public Optional<Input.ClientRequest> admit(
            Request request, boolean mayForward, long timeoutNanos, Consumer<Response> answer) {
        Consumer<Response> client = hooks.answers(answer);
        @Nullable ClientCall call =
                admission.admit(
                        request,
                        mayForward,
                        around.clock().getAsLong() + timeoutNanos,
                        client,
                        metrics,
                        around.clock());
        if (call == null) {
            metrics.refused();
            client.accept(
                    new Response.Refused(
                            self + " has too many requests open: try again later", null));
            return Optional.empty();
        }
        return Optional.of(new Input.ClientRequest(call));
    }

    /// Advances the core's time by one tick.
    public void tick() throws IOException {
        tick(1);
    }

    /// Advances the core's time by one tick, or by at most [#quietTicks].
    public void tick(int passed) throws IOException {
        step(new Event.Tick(passed), null);
    }

    /// The number of ticks that can pass now without any effect.
    public int quietTicks() {
        return raft.quietTicks();
    }

    /// Processes inputs in order; clients' requests come last, combined into a few events. Effects that depend on the disk wait
    /// until [#settle()].
    public void take(List<Input> batch) throws IOException {
        int proposalBytes = 0;
        for (Input input : batch) {
            switch (input) {
                case Input.Received(var from, var message, var answer) ->
                        step(new Event.Receive(from, message), answer);
                case Input.Answered(var from, var message) ->
                        step(new Event.Receive(from, message), null);
                case Input.ClientRequest(var call) -> {
                    long requestId = ++lastRequestId;
                    openCalls.put(requestId, call);
                    if (call.request() instanceof Request.Read) {
                        reads.add(requestId);
                    } else {
                        // Not earlier: a request that waits may outlast a leadership, whose time
                        // ends with it.
                        Bytes command =
                                LogCodec.encode(call.request(), leaderClock.in(raft.term()));
                        proposals.add(
                                new Event.Proposal(
                                        requestId, hooks.proposed(command, machine::read)));
                        proposalBytes += command.length();
                    }
                    if (proposalBytes > limits.proposalBytes()) {
                        propose();
                        proposalBytes = 0;
                    }
                }
                case Input.Administered(var request, var answer) -> stepWith(request, answer);
                case Input.WakeUp() -> {}
            }
        }
        if (!proposals.isEmpty()) {
            propose();
        }
        if (!reads.isEmpty()) {
            Event read = new Event.Read(reads);
            reads.clear();
            step(read, null);
        }
    }

    private void propose() throws IOException {
        Event propose = new Event.Propose(proposals);
        proposals.clear();
        step(propose, null);
    }

    /// Processes a snapshot that has been written, syncs the disk if necessary, and carries out all effects that waited for it.
    public void settle() throws IOException, InterruptedException {
        stepWithSnapshotTaken();
        sync();
    }

    private void stepWith(AdminRequest request, Consumer<Response> answer) throws IOException {
        long requestId = ++lastRequestId;
        NodeId member = new NodeId(request.member());
        if (request instanceof AdminRequest.TransferLeadership
                && (member.equals(self) || !raft.members().isVoter(member))) {
            answer.accept(
                    new Response.Refused("no other voter has the name '" + member + "'", null));
            return;
        }
        administered.put(requestId, answer);
        step(
                switch (request) {
                    case AdminRequest.TransferLeadership transfer ->
                            new Event.TransferLeadership(requestId, member);
                    case AdminRequest.AddMember(String name, var at) ->
                            new Event.ChangeMembership(requestId, new Change.Add(member, at));
                    case AdminRequest.RemoveMember remove ->
                            new Event.ChangeMembership(requestId, new Change.Remove(member));
                },
                null);
    }

    private void step(Event event, @Nullable Consumer<Message> answer) throws IOException {
        long now = leaseClock.getAsLong();
        List<Effect> effects = hooks.effects(event, raft.step(event, now));
        journal.stepped(raft, event, effects);
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Send send -> whenDurable(send, answer);
                case Effect.Apply apply -> whenDurable(apply, null);
                case Effect.SaveVote save -> {
                    disk.saveVote(save.term(), save.vote());
                    whenDurable(save, null);
                }
                case Effect.SaveNeeded(long index) -> disk.saveNeeded(index);
                case Effect.StoreEntries store -> {
                    journal.stored(store);
                    disk.store(store);
                }
                case Effect.CompactLog compact -> disk.compact(compact.last());
                case Effect.Install(var snapshot) -> install(snapshot);
                case Effect.Configured configured -> {
                    around.peers().follow(configured.members());
                    whenDurable(configured, null);
                }
                case Effect.MembershipChanged changed -> whenDurable(changed, null);
                case Effect.MembershipRefused refused -> whenDurable(refused, null);
                case Effect.MembershipUnknown unknown -> whenDurable(unknown, null);
                case Effect.TakeSnapshot take -> whenDurable(take, null);
                case Effect.Accepted accepted -> whenDurable(accepted, null);
                case Effect.Refused refused -> whenDurable(refused, null);
                case Effect.ReadReady ready -> whenDurable(ready, null);
                case Effect.TransferEnded ended -> whenDurable(ended, null);
                case Effect.RoleChanged changed -> whenDurable(changed, null);
            }
        }
    }

    /// Carries out the effect now, or after the next sync if effects before it are waiting.
    private void whenDurable(Effect effect, @Nullable Consumer<Message> answer) throws IOException {
        if (disk.isDirty() || !waitingForSync.isEmpty()) {
            waitingForSync.add(new WaitingEffect(effect, answer));
        } else {
            carryOut(effect, answer);
        }
    }

    /// Syncs all stored entries at once, then carries out the effects that waited.
    private void sync() throws IOException {
        if (disk.isDirty()) {
            long start = around.clock().getAsLong();
            disk.sync();
            metrics.synced(around.clock().getAsLong() - start);
        }
        for (WaitingEffect next = waitingForSync.poll();
                next != null;
                next = waitingForSync.poll()) {
            carryOut(next.effect, next.answer);
        }
    }

    private void carryOut(Effect effect, @Nullable Consumer<Message> answer) throws IOException {
        switch (effect) {
            case Effect.Send(var to, var message) -> send(to, message, answer);
            case Effect.Apply(var entry) -> apply(entry);
            case Effect.Accepted(long requestId, long index, long term) ->
                    accepted(requestId, index, term);
            case Effect.Refused(long requestId, var leader) -> {
                @Nullable Consumer<Response> operator =
                        administered.isEmpty() ? null : administered.remove(requestId);
                if (operator == null) {
                    refused(take(requestId), leader);
                } else {
                    operator.accept(notAdministered(leader));
                }
            }
            case Effect.TransferEnded(long requestId, boolean done) ->
                    transferEnded(requestId, done);
            case Effect.ReadReady(long requestId, long index) -> read(take(requestId));
            case Effect.RoleChanged(var role, long term, var leader) ->
                    roleChanged(role, term, leader);
            case Effect.TakeSnapshot(var last, var members) -> takeSnapshot(last, members);
            case Effect.MembershipChanged(long requestId, var members) ->
                    administered(requestId, new Response.Done(null, null, lastApplied));
            case Effect.MembershipRefused(long requestId, String reason) ->
                    administered(requestId, new Response.Refused(reason, self.name()));
            case Effect.MembershipUnknown(long requestId) ->
                    administered(requestId, unknown(self + " no longer leads"));
            case Effect.SaveVote(long term, var vote) -> voteSaved(term, vote);
            case Effect.Configured(var entry, var members) ->
                    journal.configured(entry, members, lastApplied);
            case Effect.SaveNeeded done -> throw alreadyCarriedOut(done);
            case Effect.StoreEntries done -> throw alreadyCarriedOut(done);
            case Effect.CompactLog done -> throw alreadyCarriedOut(done);
            case Effect.Install done -> throw alreadyCarriedOut(done);
        }
    }

    private static IllegalStateException alreadyCarriedOut(Effect effect) {
        return new IllegalStateException("already carried out: " + effect);
    }

    /// Records the term and the vote. This waits for earlier effects, so that the journal keeps their order.
    private void voteSaved(long term, @Nullable NodeId vote) throws IOException {
        if (term != reportedTerm) {
            journal.term(term, confirmed);
            reportedTerm = term;
            confirmed = 0;
        }
        if (vote != null) {
            journal.vote(term, vote);
        }
        journal.flush();
    }

    private void send(NodeId to, Message message, @Nullable Consumer<Message> answer) {
        switch (message) {
            case Message.RequestPreVote request -> ask(to, request);
            case Message.RequestVote request -> ask(to, request);
            case Message.AppendEntries request -> ask(to, request);
            case Message.InstallSnapshot request -> ask(to, request);
            case Message.TimeoutNow request -> ask(to, request);
            case Message.Candidacy reply -> answer(reply, answer);
            case Message.SnapshotReceived reply -> answer(reply, answer);
            case Message.PreVote reply -> answer(reply, answer);
            case Message.Vote reply -> answer(reply, answer);
            case Message.AppendAccepted reply -> {
                confirmed = Math.max(confirmed, reply.match());
                answer(reply, answer);
            }
            case Message.AppendRefused reply -> answer(reply, answer);
        }
    }

    private void ask(NodeId to, Message request) {
        @Nullable Peer peer = around.peers().to(to);
        if (peer != null) {
            peer.send(request, reply -> inbox.accept(new Input.Answered(to, reply)));
        }
    }

    private static void answer(Message reply, @Nullable Consumer<Message> answer) {
        if (answer == null) {
            throw new IllegalStateException("a response without a request: " + reply);
        }
        answer.accept(reply);
    }

    private void roleChanged(Role role, long term, @Nullable NodeId leader) throws IOException {
        journal.role(role, term, leader);
        journal.flush();
        metrics.roleChanged(role);
        reportedRole = role;
        reportedLeader = leader;
        // This node will not learn the outcome of the commands that it accepted in an earlier
        // leadership.
        waiting.values()
                .removeIf(pending -> {
                    boolean over = role != Role.LEADER || pending.term != term;
                    if (over) {
                        pending.call.lost(
                                self + " no longer leads; the command may have been replicated");
                    }
                    return over;
                });
    }

    // --- Snapshots

    /// Captures the state now and writes it on another thread, which may take long. Flushes the journal first: for every entry in
    /// a snapshot, some node must have recorded that it applied the entry.
    private void takeSnapshot(Position last, Membership members) throws IOException {
        journal.flush();
        MachineState captured = hooks.captured(machine.state());
        writing =
                around.background()
                        .submit(() -> {
                            Snapshot snapshot =
                                    new Snapshot(last, members, SnapshotCodec.encode(captured));
                            disk.writeSnapshot(snapshot);
                            return snapshot;
                        });
    }

    private void stepWithSnapshotTaken() throws IOException, InterruptedException {
        if (writing != null && writing.isDone()) {
            Snapshot taken = written(writing);
            writing = null;
            step(new Event.SnapshotTaken(taken), null);
        }
    }

    private static Snapshot written(Future<Snapshot> writing) throws IOException {
        try {
            return writing.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while a snapshot was written", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw failed;
            }
            throw new IllegalStateException("writing a snapshot", e.getCause());
        }
    }

    private void install(Snapshot snapshot) throws IOException {
        sync();
        if (writing != null) {
            // An older snapshot is being written; it must not replace the new one.
            written(writing);
        }
        // Decode before writing: a snapshot that cannot be decoded must not reach the disk.
        MachineState state = SnapshotCodec.decode(snapshot.state());
        disk.install(snapshot);
        machine.replace(hooks.installed(machine.state(), state));
        lastApplied = snapshot.last().index();
        journal.snapshot(snapshot.last(), machine.digest());
        metrics.installed();
        log.accept("installed a snapshot of the log up to index " + lastApplied);
    }

    // --- Clients

    private void accepted(long requestId, long index, long term) {
        ClientCall call = take(requestId);
        PendingCommand<Result> observer = hooks.pending(call, onlyAnswer(call.request()));
        waiting.put(index, new PendingCall(term, call, observer));
        observer.accepted(index);
    }

    /// The result that a command will have, if it does not depend on the state. An append to a key with a text would be rejected;
    /// this method ignores that case.
    private static Optional<Result> onlyAnswer(Request request) {
        return switch (request) {
            case Request.Write write -> Optional.of(new Result.Done());
            case Request.Append append -> Optional.of(new Result.Done());
            case Request.Delete delete -> Optional.of(new Result.Done());
            case Request.Cas cas -> Optional.empty();
            case Request.Declare declare -> Optional.empty();
            case Request.Increment increment -> Optional.empty();
            case Request.Read read -> Optional.empty();
        };
    }

    private void apply(Entry entry) throws IOException {
        if (entry.index() != lastApplied + 1) {
            throw new IllegalStateException(
                    "asked to apply entry " + entry.index() + " after entry " + lastApplied);
        }
        lastApplied = entry.index();
        if (reportedRole == Role.LEADER && entry.term() == reportedTerm) {
            leaderClock.begin(entry.term(), machine.time());
        }
        switch (entry.kind()) {
            case NOOP, CONFIGURATION -> journal.applied(entry, machine.digest());
            case COMMAND -> {
                Logged logged = around.reading().apply(entry.payload());
                machine.advance(logged.time());
                Result result = machine.apply(entry.index(), logged.id(), logged.command());
                metrics.applied();
                journal.applied(entry, logged.id(), logged.command(), result, machine.digest());
                @Nullable PendingCall pending =
                        waiting.isEmpty() ? null : waiting.remove(entry.index());
                if (pending != null && pending.term == entry.term()) {
                    pending.waiting.applied(entry.index(), result);
                    pending.call.settled();
                } else if (pending != null) {
                    pending.call.lost("another leader's entry replaced the command");
                }
            }
        }
    }

    private void read(ClientCall call) {
        @Nullable Value value = machine.read(call.request().key());
        metrics.read();
        call.answer(
                switch (value) {
                    case null -> new Response.Done(null, null, lastApplied);
                    case Value.Text(String text) -> new Response.Done(text, null, lastApplied);
                    case Value.Declared(var names) -> new Response.Done(null, names, lastApplied);
                    case Value.Elements(var elements) ->
                            new Response.Done(null, elements, lastApplied);
                });
    }

    private void refused(ClientCall call, @Nullable NodeId leader) {
        @Nullable Peer peer = leader == null ? null : around.peers().to(leader);
        long timeLeft = call.deadlineNanos() - around.clock().getAsLong();
        if (self.equals(leader)) {
            call.refuse(
                    self
                            + " accepts no commands now (it is transferring its leadership, or has too many uncommitted entries): try again",
                    leader);
        } else if (peer == null || leader == null) {
            call.refuse(self + " does not lead and knows of no leader", null);
        } else if (!call.mayForward()) {
            call.refuse(self + " does not lead, " + leader + " does", leader);
        } else if (timeLeft <= 0) {
            call.refuse(
                    "the time-out passed before "
                            + self
                            + " could forward the request to "
                            + leader,
                    leader);
        } else {
            metrics.forwarded();
            peer.forward(
                    call.request(),
                    timeLeft,
                    response ->
                            call.answer(
                                    response instanceof Response.Broken broken && broken.neverSent()
                                            ? new Response.Refused(
                                                    self + " cannot reach the leader " + leader,
                                                    leader.name())
                                            : response));
        }
    }

    private Response.Refused notAdministered(@Nullable NodeId leader) {
        if (leader == null) {
            return new Response.Refused(self + " does not lead and knows of no leader", null);
        }
        return new Response.Refused(
                leader.equals(self)
                        ? self + " is already transferring its leadership"
                        : self + " does not lead, " + leader + " does",
                leader.name());
    }

    private void transferEnded(long requestId, boolean done) {
        administered(
                requestId,
                done
                        ? new Response.Done(null, null, lastApplied)
                        : unknown("the member was not elected in time, " + whoLeads()));
    }

    private String whoLeads() {
        return reportedLeader == null
                ? "and no leader is known"
                : reportedLeader + (reportedLeader.equals(self) ? " still leads" : " leads now");
    }

    private void administered(long requestId, Response response) {
        @Nullable Consumer<Response> answer = administered.remove(requestId);
        if (answer == null) {
            throw new IllegalStateException(
                    "a response to request " + requestId + ", which does not exist: " + response);
        }
        answer.accept(response);
    }

    private static Response unknown(String why) {
        return new Response.Broken("ABORTED", "outcome unknown: " + why, false);
    }

    private ClientCall take(long requestId) {
        @Nullable ClientCall call = openCalls.remove(requestId);
        if (call == null) {
            throw new IllegalStateException(
                    "a response to request " + requestId + ", which does not exist");
        }
        return call;
    }

    /// The role that the member last reported. Call on the member's thread.
    public Role role() {
        return reportedRole;
    }

    /// The index up to which the member has confirmed, in its term, that it stores the leader's log. Call on the member's thread.
    public long confirmed() {
        return confirmed;
    }

    /// The number of client requests whose outcome is not settled, or for which the member still keeps something. Too many of them
    /// make it refuse new ones, or fill its memory. Call on the member's thread.
    public int openRequests() {
        return Math.max(admission.open(), openCalls.size() + waiting.size());
    }

    /// The size of the open requests, as it counts for the limit. Call on the member's thread.
    public long openBytes() {
        return admission.openBytes();
    }

    /// The state of the state machine. Takes time in proportion to its size. Call on the member's thread.
    public MachineState state() {
        return machine.state();
    }

    /// The current status. Call on the member's thread.
    public NodeStatus status() {
        return new NodeStatus(
                self.name(),
                disk.incarnation(),
                reportedRole,
                reportedTerm,
                reportedLeader == null ? null : reportedLeader.name(),
                raft.commitIndex(),
                lastApplied,
                raft.log().lastIndex(),
                raft.snapshot().last().index(),
                machine.digest(),
                raft.members());
    }
}
