package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.Breaches;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.machine.Command;
import dev.ordeal.node.machine.CommandId;
import dev.ordeal.node.machine.KeyValueMachine;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.member.Journal;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.store.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Observes all nodes, and checks each step against the properties in Figure 3 of the Raft paper, against what a node must
/// remember, and against the responses to clients. Clients may see the effect of a broken rule much later, or never.
///
/// It compares only new data, so the cost of a step is proportional to its changes.
final class Invariants {
    private static final String WOULD_RESTART =
            "would restart, after a loss of power at this moment,";

    private final Breaches breaches;
    private final Map<Long, NodeId> leaders = new HashMap<>();

    /// The entries that any node has stored, by index - 1.
    private final List<@Nullable Stored> stored = new ArrayList<>();

    /// The entries that any node has applied, by index - 1.
    private final List<Applied> applied = new ArrayList<>();

    private final Map<NodeId, Memory> memories = new TreeMap<>();
    private final CoreInvariants cores;

    /// As [Candidacy] uses them.
    private final Map<dev.ordeal.node.raft.NodeId, Map<dev.ordeal.node.raft.NodeId, Long>>
            preVotes = new HashMap<>();

    private final Settings settings;
    private final SessionLimits limits;
    private final LongSupplier clock;

    /// The own clock of each node.
    private final Map<NodeId, LongSupplier> clocks = new HashMap<>();

    private final Map<NodeId, Explanation> explanations = new HashMap<>();
    private final Map<NodeId, List<String>> explained = new HashMap<>();
    private final Sessions sessions;
    private final Function<Bytes, Logged> reading;
    private final Function<NodeId, Optional<MachineState>> states;
    private final int maxSessions;
    private long known;

    /// An entry, and the term of the entry before it.
    ///
    /// @param another a different entry with the same index
    private record Stored(Entry entry, long previousTerm, @Nullable Stored another) {}

    /// @param digest of the state machine after it
    /// @param byTerm the term in which it was first applied, so that it was committed by then
    /// @param millis the newest time in the log up to it
    private record Applied(Entry entry, long digest, long byTerm, long millis) {}

    /// What a node must remember, and the state of its log.
    private static final class Memory {
        private final NodeId node;
        private long term;
        private @Nullable String vote;
        private boolean leads;
        private long appliedEver;
        private long appliedNow;

        /// The index up to which it has confirmed to leaders that it stores their logs.
        private long confirmed;

        private Position base = Position.START;

        /// The terms of the entries after the base, and their number.
        private long[] log = new long[64];

        private int length;

        Memory(NodeId node) {
            this.node = node;
        }

        /// The term at the base, for questions about it or earlier entries.
        long termAt(long index) {
            return index <= base.index() ? base.term() : log[(int) (index - base.index()) - 1];
        }

        long lastIndex() {
            return base.index() + length;
        }

        boolean holds(Position position) {
            return position.index() <= base.index()
                    || (position.index() <= lastIndex()
                            && termAt(position.index()) == position.term());
        }

        void cutOffAfter(long index) {
            confirmed = Math.min(confirmed, index);
            length = (int) Math.max(0, Math.min(index - base.index(), length));
        }

        void add(long entryTerm) {
            if (length == log.length) {
                log = Arrays.copyOf(log, 2 * length);
            }
            log[length++] = entryTerm;
        }

        /// Starts the log again, after a snapshot.
        void beginBehind(Position position) {
            confirmed = Math.min(confirmed, position.index());
            base = position;
            length = 0;
        }
    }

    /// @param members the initial ones
    /// @param settings of the nodes
    /// @param limits of clients' sessions
    /// @param reading decodes the payload of a command
    /// @param clock the time in nanoseconds
    /// @param states the current state of a node's machine; empty while it starts
    Invariants(
            Breaches breaches,
            List<NodeId> members,
            Settings settings,
            SessionLimits limits,
            Function<Bytes, Logged> reading,
            LongSupplier clock,
            Function<NodeId, Optional<MachineState>> states) {
        this.breaches = breaches;
        this.settings = settings;
        this.cores = new CoreInvariants(this, members, settings, clock);
        this.limits = limits;
        this.clock = clock;
        this.sessions = new Sessions(limits);
        this.reading = reading;
        this.states = states;
        this.maxSessions = limits.most();
    }

    void broken(String rule, String sentence, NodeId... nodes) {
        if (!breaches.any()) {
            // As they are now: what comes later explains nothing.
            for (NodeId node : nodes) {
                Explanation explanation = explanations.get(node);
                if (explanation != null) {
                    explained.put(node, explanation.lines());
                }
            }
        }
        breaches.broken(rule, sentence, nodes);
    }

    /// What explains the first broken rule, for a node that its sentence names.
    List<String> explain(NodeId node) {
        return explained.getOrDefault(node, List.of());
    }

    /// Learns the own clock of a node, in nanoseconds.
    void clock(NodeId node, LongSupplier nanos) {
        clocks.put(node, nanos);
    }

    /// Begins to count what a new process of a node holds in memory.
    Weighing weighing(NodeId node) {
        Memory memory = memories.computeIfAbsent(node, Memory::new);
        return new Weighing(this, node, limits, () -> memory.appliedNow, () -> memory.length);
    }

    /// The newest index that any client knows.
    long known() {
        return known;
    }

    /// The last index that any node has applied.
    long lastApplied() {
        return applied.size();
    }

    /// The term of the entry that was applied at this index.
    long termApplied(long index) {
        return index == 0 ? 0 : applied.get((int) index - 1).entry.term();
    }

    /// Observes a response to a client.
    ///
    /// @param knownBefore the newest index that any client knew when the request arrived
    void answers(NodeId node, boolean read, long knownBefore, Response response) {
        if (!(response instanceof Response.Done(var value, var elements, long index))) {
            return;
        }
        if (index > applied.size()) {
            broken(
                    "acknowledged entries are committed",
                    "%s answers a client at index %s, but no node has applied more than %s"
                            .formatted(node, index, applied.size()),
                    node);
        }
        if (read && index < knownBefore) {
            broken(
                    "reads see acknowledged writes",
                    "%s serves a read at index %s that began when a client knew of %s"
                            .formatted(node, index, knownBefore),
                    node);
        }
        known = Math.max(known, index);
    }

    /// Observes a node's response to another node when it leaves the node. The log must be durable by then, but only a loss of power
    /// at that moment would show that it is not.
    void responds(NodeId node, Message response, SimulatedDisk disk) {
        if (!(response instanceof Message.AppendAccepted accepted)) {
            return;
        }
        Memory memory = memories.computeIfAbsent(node, Memory::new);
        // A newer leader may have replaced the end of the log while the response waited for the
        // sync.
        long stored = Math.min(accepted.match(), memory.lastIndex());
        if (stored <= memory.confirmed) {
            return;
        }
        memory.confirmed = stored;
        int files = 0;
        boolean isSynced = true;
        for (String name : disk.names()) {
            if (Disk.isLog(name)) {
                files++;
                isSynced &= disk.isSynced(name);
            }
        }
        cores.keeps(node, files);
        if (!isSynced) {
            broken(
                    "persistence",
                    "%s confirms to a leader that it stores index %s, but its log is not synced"
                            .formatted(node, stored),
                    node);
        }
    }

    /// Observes that a node does something on its disk for nothing. Its answers are right, but late.
    void wastes(NodeId node, String what) {
        broken("a node does nothing on its disk in vain", node + " " + what, node);
    }

    /// Wraps journals in order to observe them.
    Journals over(Journals journals) {
        return (node, incarnation) -> new Watched(node, journals.open(node, incarnation));
    }

    /// Observes what a node would find on its disk if it lost its power now.
    void wouldStart(NodeId node, Persisted recovered) {
        remembers(memories.computeIfAbsent(node, Memory::new), recovered, WOULD_RESTART);
    }

    /// Observes what a node would find after a start and another loss of power.
    ///
    /// @param had the end of its log before that loss
    void wouldStartAgain(NodeId node, Position had, Position last) {
        if (!last.equals(had)) {
            broken(
                    "persistence",
                    "%s would start now with a log that ends at %s, and after another loss of power with one that ends at %s"
                            .formatted(node, had, last),
                    node);
        }
    }

    /// Observes that a node has another machine. It remembers nothing.
    void replaced(NodeId node) {
        memories.remove(node);
        cores.replaced(node);
    }

    /// @param restarts says when the node found this
    private void remembers(Memory memory, Persisted recovered, String restarts) {
        NodeId node = memory.node;
        String vote = vote(recovered);
        if (recovered.term() < memory.term) {
            broken(
                    "persistence",
                    "%s %s in term %s, but it was in term %s"
                            .formatted(node, restarts, recovered.term(), memory.term),
                    node);
        }
        if (recovered.term() == memory.term && memory.vote != null && !memory.vote.equals(vote)) {
            broken(
                    "persistence",
                    "%s %s with a vote in term %s for %s, but it had voted for %s"
                            .formatted(node, restarts, memory.term, vote, memory.vote),
                    node);
        }
        if (recovered.last().index() < memory.appliedEver) {
            broken(
                    "persistence",
                    "%s %s with a log that ends at index %s, but it had applied index %s"
                            .formatted(
                                    node, restarts, recovered.last().index(), memory.appliedEver),
                    node);
        }
        // A snapshot beyond what it had applied is a newer leader's, which has replaced the log.
        boolean installed = recovered.snapshot().last().index() > memory.appliedEver;
        if (!installed && recovered.last().index() < memory.confirmed) {
            broken(
                    "persistence",
                    "%s %s with a log that ends at index %s, but it had confirmed to a leader that it stores index %s"
                            .formatted(node, restarts, recovered.last().index(), memory.confirmed),
                    node);
        }
        long previousTerm = recovered.snapshot().last().term();
        for (Entry entry : recovered.entries()) {
            if (!mayHold(memory, previousTerm, entry)) {
                broken(
                        "persistence",
                        "%s %s with an entry of term %s at index %s, after one of term %s, which it never had there"
                                .formatted(
                                        node, restarts, entry.term(), entry.index(), previousTerm),
                        node);
                return;
            }
            previousTerm = entry.term();
        }
    }

    /// Whether a node may find this entry on its disk: up to what it has confirmed to a leader the last one that it stored there,
    /// and behind that also an earlier one.
    private boolean mayHold(Memory memory, long previousTerm, Entry found) {
        Stored known = stored(found.index(), found.term());
        return known != null
                && known.entry.equals(found)
                && known.previousTerm == previousTerm
                && (found.index() > memory.confirmed
                        || memory.termAt(found.index()) == found.term());
    }

    private static @Nullable String vote(Persisted recovered) {
        return recovered.vote() == null ? null : recovered.vote().name();
    }

    private void starts(Memory memory, Persisted recovered) {
        remembers(memory, recovered, "restarts");
        memory.leads = false;
        memory.appliedNow = recovered.snapshot().last().index();
        memory.beginBehind(recovered.snapshot().last());
        holds(memory, recovered.entries());
        in(memory, recovered.term());
        memory.vote = vote(recovered);
    }

    private static void in(Memory memory, long term) {
        if (term != memory.term) {
            memory.term = term;
            memory.vote = null;
        }
    }

    private void stores(Memory memory, StoreEntries store) {
        if (store.afterIndex() > memory.lastIndex()) {
            return; // The node's own checks report it.
        }
        memory.cutOffAfter(store.afterIndex());
        holds(memory, store.entries());
    }

    /// Log Matching: if two logs contain the same entry, all earlier entries are the same too.
    private void holds(Memory memory, List<Entry> entries) {
        NodeId node = memory.node;
        for (Entry entry : entries) {
            long previousTerm = memory.termAt(entry.index() - 1);
            Stored elsewhere = stored(entry.index(), entry.term());
            if (elsewhere == null) {
                int place = place(entry.index());
                stored.set(place, new Stored(entry, previousTerm, stored.get(place)));
            } else if (elsewhere.previousTerm != previousTerm || !elsewhere.entry.equals(entry)) {
                broken(
                        "log matching",
                        "%s stores an entry of term %s at index %s that %s"
                                .formatted(
                                        node,
                                        entry.term(),
                                        entry.index(),
                                        elsewhere.entry.equals(entry)
                                                ? "follows one of term %s, and elsewhere it follows one of term %s"
                                                        .formatted(
                                                                previousTerm,
                                                                elsewhere.previousTerm)
                                                : "is not the one that stands there elsewhere"),
                        node);
            }
            memory.add(entry.term());
        }
    }

    private @Nullable Stored stored(long index, long term) {
        Stored there = index > stored.size() ? null : stored.get((int) index - 1);
        while (there != null && there.entry.term() != term) {
            there = there.another;
        }
        return there;
    }

    /// Creates the record of an entry, if there is none yet.
    private int place(long index) {
        while (stored.size() < index) {
            stored.add(null);
        }
        return (int) index - 1;
    }

    /// Election Safety and Leader Completeness.
    private void leads(Memory memory, long term) {
        NodeId node = memory.node;
        NodeId other = leaders.putIfAbsent(term, node);
        if (other != null && !other.equals(node)) {
            broken(
                    "election safety",
                    "%s and %s both lead term %s".formatted(other, node, term),
                    other,
                    node);
        }
        for (long index = memory.base.index() + 1; index <= applied.size(); index++) {
            Applied committed = applied.get((int) index - 1);
            if (committed.byTerm < term && !memory.holds(committed.entry.position())) {
                broken(
                        "leader completeness",
                        "%s leads term %s without %s, which was committed in term %s"
                                .formatted(
                                        node, term, committed.entry.position(), committed.byTerm),
                        node);
                return;
            }
        }
    }

    private void votes(Memory memory, long term, String candidate) {
        NodeId node = memory.node;
        in(memory, term);
        if (memory.vote != null && !memory.vote.equals(candidate)) {
            broken(
                    "one vote a term",
                    "%s votes for %s and for %s in term %s"
                            .formatted(node, memory.vote, candidate, term),
                    node);
        }
        memory.vote = candidate;
    }

    /// State Machine Safety.
    private void applies(Memory memory, Entry entry, long digest) {
        NodeId node = memory.node;
        memory.appliedNow = entry.index();
        memory.appliedEver = Math.max(memory.appliedEver, entry.index());
        int place = (int) entry.index() - 1;
        if (place > applied.size()) {
            broken(
                    "state machine safety",
                    "%s applies index %s, and nobody has applied index %s"
                            .formatted(node, entry.index(), place),
                    node);
        } else if (place == applied.size()) {
            applied.add(new Applied(entry, digest, memory.term, sessions.time()));
            cores.applied(entry);
        } else if (!applied.get(place).entry.equals(entry)) {
            broken(
                    "state machine safety",
                    "%s applies an entry of term %s at index %s, where one of term %s was applied before"
                            .formatted(
                                    node,
                                    entry.term(),
                                    entry.index(),
                                    applied.get(place).entry.term()),
                    node);
        } else {
            sameState(node, entry.position(), digest);
        }
    }

    private void goesOnFrom(Memory memory, Position last, long digest) {
        NodeId node = memory.node;
        if (last.index() < memory.appliedNow) {
            broken(
                    "state machine safety",
                    "%s goes back from index %s to a snapshot up to index %s"
                            .formatted(node, memory.appliedNow, last.index()),
                    node);
        }
        if (last.index() > applied.size()
                || applied.get((int) last.index() - 1).entry.term() != last.term()) {
            broken(
                    "state machine safety",
                    "%s goes on from a snapshot up to %s, which nobody has applied"
                            .formatted(node, last),
                    node);
        } else {
            sameState(node, last, digest);
        }
        memory.appliedNow = last.index();
        memory.appliedEver = Math.max(memory.appliedEver, last.index());
        if (!last.equals(memory.base)) {
            memory.beginBehind(last);
        }
    }

    private void sameState(NodeId node, Position position, long digest) {
        if (applied.get((int) position.index() - 1).digest != digest) {
            String difference =
                    states.apply(node)
                            .flatMap(found ->
                                    StateDifference.of(stateAfter(position.index()), found))
                            .map(what -> ": " + what)
                            .orElse("");
            broken(
                    "state machine safety",
                    "%s has another state after index %s than the first node that applied it%s"
                            .formatted(node, position.index(), difference),
                    node);
        }
    }

    /// The state that a correct machine has after these entries.
    private MachineState stateAfter(long index) {
        KeyValueMachine machine = new KeyValueMachine(maxSessions);
        for (Applied it : applied.subList(0, (int) index)) {
            if (it.entry.kind() == Entry.Kind.COMMAND) {
                Logged logged = reading.apply(it.entry.payload());
                machine.advance(logged.time());
                machine.apply(it.entry.index(), logged.id(), logged.command());
            }
        }
        return machine.state();
    }

    /// The journal of a node's process.
    private final class Watched implements Journal {
        private final NodeId node;
        private final Memory memory;
        private CoreInvariants.@Nullable Life life;
        private @Nullable Duties duties;
        private @Nullable Candidacy candidacy;
        private Persisted found = Persisted.NOTHING;
        private @Nullable Explanation explanation;
        private @Nullable TimeOfLog time;
        private @Nullable StepRules rules;
        private final Journal journal;

        Watched(NodeId node, Journal journal) {
            this.node = node;
            this.memory = memories.computeIfAbsent(node, Memory::new);
            this.journal = journal;
        }

        @Override
        public void started(Persisted recovered) throws IOException {
            starts(memory, recovered);
            found = recovered;
            explanation = new Explanation(clock.getAsLong(), recovered);
            explanations.put(node, explanation);
            journal.started(recovered);
        }

        @Override
        public void stepped(Raft core, Event event, List<Effect> effects) {
            // The consequences of a broken rule can look like anything.
            if (!breaches.any()) {
                if (explanation != null) {
                    explanation.stepped(core, event, clock);
                }
                if (life == null) {
                    life = cores.begins(node, core);
                }
                if (duties == null) {
                    duties = new Duties(Invariants.this, settings, node, core);
                }
                if (candidacy == null) {
                    candidacy =
                            new Candidacy(
                                    Invariants.this,
                                    settings,
                                    node,
                                    core,
                                    found.needed(),
                                    preVotes);
                }
                Effect[] inOrder = effects.toArray(new Effect[effects.size()]);
                candidacy.stepped(event, inOrder);
                cores.stepped(life, event, inOrder);
                duties.stepped(event, inOrder);
                if (rules == null) {
                    rules = rules(new Server(Invariants.this, settings, node, core, found));
                }
                rules.stepped(event, inOrder);
            }
            journal.stepped(core, event, effects);
        }

        private StepRules rules(Server server) {
            time =
                    new TimeOfLog(
                            server,
                            limits,
                            entry -> reading.apply(entry.payload()),
                            clocks.getOrDefault(node, clock));
            return new StepRules(server, time, clock);
        }

        @Override
        public void stored(StoreEntries store) {
            stores(memory, store);
            journal.stored(store);
        }

        @Override
        public void applied(Entry entry, long digest) throws IOException {
            applies(memory, entry, digest);
            if (time != null
                    && memory.leads
                    && entry.term() == memory.term
                    && entry.index() <= applied.size()) {
                time.begins(entry.term(), applied.get((int) entry.index() - 1).millis);
            }
            journal.applied(entry, digest);
        }

        @Override
        public void applied(Entry entry, CommandId id, Command command, Result result, long digest)
                throws IOException {
            if (entry.index() > applied.size()) {
                sessions.applied(reading.apply(entry.payload()), result)
                        .ifPresent(why ->
                                broken(
                                        "sessions last until they are idle",
                                        "%s on %s %s".formatted(id, node, why),
                                        node));
            }
            applies(memory, entry, digest);
            journal.applied(entry, id, command, result, digest);
        }

        @Override
        public void snapshot(Position last, long digest) throws IOException {
            goesOnFrom(memory, last, digest);
            journal.snapshot(last, digest);
        }

        @Override
        public void configured(Position entry, Membership members, long applied)
                throws IOException {
            journal.configured(entry, members, applied);
        }

        @Override
        public void role(Role role, long term, dev.ordeal.node.raft.@Nullable NodeId leader)
                throws IOException {
            in(memory, term);
            memory.leads = role == Role.LEADER;
            if (memory.leads) {
                leads(memory, term);
            }
            journal.role(role, term, leader);
        }

        @Override
        public void term(long term, long confirmed) throws IOException {
            in(memory, term);
            journal.term(term, confirmed);
        }

        @Override
        public void vote(long term, dev.ordeal.node.raft.NodeId vote) throws IOException {
            votes(memory, term, vote.name());
            journal.vote(term, vote);
        }

        @Override
        public void flush() throws IOException {
            journal.flush();
        }

        @Override
        public void close() throws IOException {
            journal.close();
        }
    }
}
