package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.raft.Bytes;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.CompactLog;
import dev.ordeal.node.raft.Effect.Install;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Effect.TakeSnapshot;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.Message.RequestVote;
import dev.ordeal.node.raft.Message.SnapshotReceived;
import dev.ordeal.node.raft.Message.TimeoutNow;
import dev.ordeal.node.raft.Message.Vote;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.raft.Snapshot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Checks every decision of a core in the step that makes it. Votes go to up-to-date logs (§5.4.1). Leaders have the votes of a
/// quorum (§5.2) and only append to their logs (§5.3). Committed entries are stored by a quorum, together with an entry of the
/// leader's own term (§5.4.2). The newest configuration in a log is in force, and changes by single, settled steps (thesis §4.1).
///
/// [Invariants] finds only the consequences of a wrong decision, which may need a second fault and may never come. These checks use
/// the logs of all servers, including those that are down: an entry that a quorum stored in its leader's term is never lost by one
/// of them (Leader Completeness).
///
/// The cost of a step is proportional to its changes; a leader's commit reads every log.
final class CoreInvariants {
    /// More files than a node has that begin with entries which a leader has replaced since.
    private static final int REPLACED_FILES = 150;

    private final Invariants invariants;
    private final Settings settings;
    private final LongSupplier clock;

    /// The committed configurations, by the index of their entries; the first is the initial one.
    private final NavigableMap<Long, Membership> settled = new TreeMap<>();

    /// The newest process of each node, running or not.
    private final Map<dev.ordeal.node.raft.NodeId, Life> lives = new HashMap<>();

    /// The votes, by term.
    private final Map<Long, Map<dev.ordeal.node.raft.NodeId, dev.ordeal.node.raft.NodeId>> votes =
            new HashMap<>();

    /// The ends of the candidates' logs, by term.
    private final Map<Long, Map<dev.ordeal.node.raft.NodeId, Position>> candidates =
            new HashMap<>();

    /// What each node has answered to the leader of each term, by all its processes.
    private final Map<dev.ordeal.node.raft.NodeId, Map<Long, Answers>> answers = new HashMap<>();

    /// The terms whose leaders have asked another server to start an election. That ends their leases.
    private final NavigableSet<Long> handedOver = new TreeSet<>();

    /// The newest term with a leader.
    private long newestLed;

    /// The newest read round that a node has answered to the leader of a term.
    private static final class Answers {
        private static final Answers NONE = new Answers(-1, null);

        private final long term;
        private final dev.ordeal.node.raft.@Nullable NodeId leader;
        private long round;

        private Answers(long term, dev.ordeal.node.raft.@Nullable NodeId leader) {
            this.term = term;
            this.leader = leader;
        }
    }

    /// The decoded entries of configurations. Several nodes store each one, and every new process reads them again.
    private final Map<Bytes, Membership> read = new HashMap<>();

    private record ReceivedVote(dev.ordeal.node.raft.NodeId from, long term) {
        @Override
        public String toString() {
            return from + " in term " + term;
        }
    }

    /// A read round, and when the leader first sent it.
    private record Asked(long round, long nanos) {}

    /// The state of a core after its last step.
    static final class Life {
        private final NodeId node;
        private final dev.ordeal.node.raft.NodeId self;
        private final Raft core;

        /// The configurations in its log, by index, and the one before the log's beginning.
        private final NavigableMap<Long, Membership> configurations = new TreeMap<>();

        /// The newest of them: the same object that the core uses, so that names need no comparison.
        private Membership newest;

        private long newestIndex;

        private long term;
        private long commit;
        private long lastIndex;

        /// The votes that it has received since it last became a candidate.
        private final List<ReceivedVote> received = new ArrayList<>();

        /// The last term that it led.
        private long leads = -1;

        /// The index of its first entry in that term.
        private long firstOwn;

        /// Whether the node has a newer process.
        private boolean over;

        /// The leader to which it last confirmed entries.
        private @Nullable Life leader;

        /// The index and term of its last correct confirmation to a leader. Their logs agree up to that index until it truncates
        /// its own; a check of the leader shows that the leader never does.
        private dev.ordeal.node.raft.@Nullable NodeId matchedBy;

        private long matchedTerm;
        private long matched;

        /// Those in the term in which it answered last.
        private Answers answers = Answers.NONE;

        /// Its ticks since then, or since its start, because it does not know when it answered before.
        private long ticksSinceAnswer;

        /// The newest term in which a leader has sent it a part of a snapshot, and how far those parts reach.
        private long chunksTerm;

        private long chunksEnd;

        /// The newest read round that it has sent as leader, and its term.
        private long askedTerm;

        private long asked;

        /// With leases: its last read rounds, and when it sent each first.
        private final Deque<Asked> rounds = new ArrayDeque<>();

        /// The reads that it accepted as leader, by their request ids, with the newest round that it had sent before.
        private final Map<Long, Long> reads = new HashMap<>();

        private Life(
                NodeId node, dev.ordeal.node.raft.NodeId self, Raft core, Membership beginning) {
            this.node = node;
            this.self = self;
            this.core = core;
            newestIndex = core.log().base().index();
            newest = beginning;
            configurations.put(newestIndex, newest);
            lastIndex = core.log().lastIndex();
        }

        private void configure(long index, Membership members) {
            configurations.put(index, members);
            newestIndex = index;
            newest = members;
        }

        private void cutOffAfter(long index) {
            configurations.tailMap(index, false).clear();
            var last = configurations.lastEntry();
            newestIndex = last.getKey();
            newest = last.getValue();
        }

        Membership configuration(long index) {
            return index >= newestIndex ? newest : configurations.floorEntry(index).getValue();
        }

        /// The configuration at an index, and the later ones.
        Collection<Membership> inForceSince(long index) {
            return index >= newestIndex
                    ? List.of(newest)
                    : configurations.tailMap(configurations.floorKey(index), true).values();
        }

        boolean leadsOn() {
            return core.role() == Role.LEADER && leads == core.term();
        }

        boolean holds(Position position) {
            return Ruler.holds(core.log(), position);
        }
    }

    /// @param invariants receives broken rules
    /// @param members the initial ones
    /// @param settings of the cores
    /// @param clock the time in nanoseconds
    CoreInvariants(
            Invariants invariants, List<NodeId> members, Settings settings, LongSupplier clock) {
        this.invariants = invariants;
        this.settings = settings;
        this.clock = clock;
        settled.put(
                0L,
                new Membership(
                        members.stream()
                                .map(node -> new dev.ordeal.node.raft.NodeId(node.name()))
                                .toList()));
    }

    /// Observes an entry that is applied for the first time.
    void applied(Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            settled.put(entry.index(), members(entry));
        }
    }

    private Membership members(Entry configuration) {
        return read.computeIfAbsent(configuration.payload(), this::members);
    }

    /// The members and addresses that an entry names, each node must find there again.
    private Membership members(Bytes payload) {
        Membership members = Membership.of(payload);
        String written = new String(payload.array(), StandardCharsets.UTF_8);
        if (!Ruler.text(members).equals(written)) {
            broken(
                    "a configuration is read as it was written",
                    "the members \"%s\" are read as \"%s\""
                            .formatted(written.strip(), Ruler.text(members).strip()));
        }
        return members;
    }

    /// Observes the first step of a process. The log already contains what that step stored.
    Life begins(NodeId node, Raft core) {
        var self = new dev.ordeal.node.raft.NodeId(node.name());
        Life life = new Life(node, self, core, settled(core.snapshot().last().index()));
        Log log = core.log();
        for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
            Entry entry = log.entry(index);
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                life.configure(index, members(entry));
            }
        }
        Life before = lives.put(self, life);
        if (before != null) {
            before.over = true;
            life.answers = before.answers;
        }
        return life;
    }

    /// Observes that a node has another machine, whose log is empty.
    void replaced(NodeId node) {
        Life before = lives.remove(new dev.ordeal.node.raft.NodeId(node.name()));
        if (before != null) {
            before.over = true;
        }
    }

    /// Observes a step of a core, before its effects are carried out.
    void stepped(Life life, Event event, Effect[] effects) {
        NodeId node = life.node;
        Raft core = life.core;
        if (event instanceof Event.Receive(var from, var message) && message.term() > core.term()) {
            hears(life, from, message);
        }
        if (event instanceof Event.Read(var requestIds) && core.role() == Role.LEADER) {
            long before = life.askedTerm == core.term() ? life.asked : 0;
            requestIds.forEach(id -> life.reads.put(id, before));
        }
        if (event instanceof Event.Receive(var from, Vote(long term, boolean granted)) && granted) {
            life.received.add(new ReceivedVote(from, term));
        }
        if (event instanceof Event.Tick(int passed)) {
            life.ticksSinceAnswer += passed;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case SaveVote(long term, var vote) -> {
                    if (vote != null) {
                        votes(life, term, vote);
                    }
                }
                case StoreEntries store -> stores(life, store);
                case Install(var snapshot) -> {
                    installs(life, snapshot);
                    forgets(life);
                }
                case TakeSnapshot(var last, var members) ->
                        takes(node, last, members, life.configuration(last.index()));
                case CompactLog compact -> forgets(life);
                case Send(var to, Vote(long term, boolean granted)) -> {
                    if (granted) {
                        grants(life, term, to);
                    }
                }
                case Send(var to, AppendAccepted(long term, long match, long round)) -> {
                    answers(life, event);
                    accepts(life, to, term, match);
                    commitsWhatIsKnown(life, event, match);
                }
                case Send(var to, AppendRefused refused) -> answers(life, event);
                case Send(var to, SnapshotReceived received) -> {
                    answers(life, event);
                    collects(life, event, received.have());
                }
                case Send(var to, TimeoutNow(long term)) -> {
                    handedOver.add(term);
                    handsOver(life, to);
                }
                case Send(var to, RequestVote(long term, var last, boolean transfer)) -> {
                    if (transfer) {
                        standsEarly(life, term);
                    }
                }
                case Send(var to, AppendEntries append) ->
                        asks(life, append.term(), append.round());
                case Send(var to, InstallSnapshot install) ->
                        asks(life, install.term(), install.round());
                case ReadReady(long requestId, long index) -> reads(life, requestId);
                default -> {}
            }
        }
        if (core.term() < life.term) {
            broken(
                    "terms never go back",
                    "%s was in term %s and is now in term %s"
                            .formatted(node, life.term, core.term()),
                    node);
        }
        if (core.role() == Role.LEADER && !life.leadsOn()) {
            leads(life);
        }
        if (core.commitIndex() != life.commit) {
            commits(life);
        }
        configures(life);
        life.term = core.term();
    }

    /// §5.1: whoever hears of a later term is in it. Only pre-votes change no term, and candidates while there may be a lease.
    private void hears(Life life, dev.ordeal.node.raft.NodeId from, Message message) {
        boolean mayIgnore =
                message instanceof Message.RequestPreVote
                        || (message instanceof RequestVote && settings.leases());
        if (!mayIgnore) {
            broken(
                    "whoever hears of a later term is in it",
                    "%s is in term %s after a message of term %s from %s"
                            .formatted(life.node, life.core.term(), message.term(), from),
                    life.node);
        }
    }

    private Membership settled(long index) {
        return settled.floorEntry(index).getValue();
    }

    /// §5.4.1: a candidate whose log may lack committed entries gets no vote.
    private void votes(Life life, long term, dev.ordeal.node.raft.NodeId candidate) {
        NodeId node = life.node;
        var self = life.self;
        Position last = life.core.log().last();
        votes.computeIfAbsent(term, t -> new HashMap<>()).put(self, candidate);
        Map<dev.ordeal.node.raft.NodeId, Position> standing =
                candidates.computeIfAbsent(term, t -> new HashMap<>());
        if (candidate.equals(self)) {
            stands(life, term);
            life.received.clear();
            standing.put(self, last);
        }
        keepsToLease(life, term, candidate);
        if (candidate.equals(self)) {
            return;
        }
        Position theirs = standing.get(candidate);
        if (theirs == null) {
            broken(
                    "votes go to candidates",
                    "%s votes in term %s for %s, which is not a candidate"
                            .formatted(node, term, candidate),
                    node);
        } else if (!Ruler.isUpToDate(theirs, last)) {
            broken(
                    "votes go to logs that are up-to-date",
                    "%s, whose log ends at %s, votes in term %s for %s, whose log ended at %s"
                            .formatted(node, last, term, candidate, theirs),
                    node);
        }
    }

    /// Thesis §4.2.2: only voters start elections. A server that is being removed may, too, until it knows the removal to be
    /// committed.
    private void stands(Life life, long term) {
        Membership inForce = life.core.members();
        var before = life.configurations.lowerEntry(life.newestIndex);
        boolean removedBySettledChange = life.newestIndex <= life.commit || before == null;
        if (!Ruler.isVoter(inForce, life.self)
                && (removedBySettledChange || !Ruler.isVoter(before.getValue(), life.self))) {
            broken(
                    "only voters start elections",
                    "%s starts the election of term %s and is no voter of %s"
                            .formatted(life.node, term, inForce),
                    life.node);
        }
    }

    /// Thesis §3.10: a leader asks a server to take over when that server has its whole log. Otherwise the server may lose the election,
    /// and nobody leads meanwhile.
    private void handsOver(Life life, dev.ordeal.node.raft.NodeId to) {
        Life theirs = lives.get(to);
        Position last = life.core.log().last();
        if (theirs != null && theirs.core.term() == life.core.term() && !theirs.holds(last)) {
            broken(
                    "a leader hands over to a server with its log",
                    "%s, whose log ends at %s, hands over to %s, whose log ends at %s"
                            .formatted(life.node, last, to, theirs.core.log().last()),
                    life.node);
        }
    }

    /// Thesis §3.10: a server skips its election time-out only if the leader of the term has just asked for it. Voters then ignore the
    /// leader's lease.
    private void standsEarly(Life life, long term) {
        if (!handedOver.contains(term - 1)) {
            broken(
                    "a leader hands over only its own term",
                    "%s starts the election of term %s at the request of a leader, but none asked for it in term %s"
                            .formatted(life.node, term, term - 1),
                    life.node);
        }
    }

    /// Figure 2: a vote is stored before it is sent.
    private void grants(Life life, long term, dev.ordeal.node.raft.NodeId candidate) {
        NodeId node = life.node;
        var kept = votes.getOrDefault(term, Map.of()).get(life.self);
        if (!candidate.equals(kept)) {
            broken(
                    "votes are stored before they are sent",
                    "%s sends %s its vote in term %s, but has stored %s"
                            .formatted(
                                    node,
                                    candidate,
                                    term,
                                    kept == null ? "none" : "one for " + kept),
                    node);
        }
    }

    /// §5.3: a follower's log agrees with the leader's up to the index that the follower confirms. A leader never truncates its
    /// log.
    private void accepts(Life life, dev.ordeal.node.raft.NodeId leader, long term, long match) {
        if (match <= life.matched && term == life.matchedTerm && leader.equals(life.matchedBy)) {
            return;
        }
        NodeId node = life.node;
        Log log = life.core.log();
        Life theirs = leading(life, leader, term);
        boolean same =
                match <= life.lastIndex
                        && (theirs == null
                                || match < log.base().index()
                                || theirs.holds(log.position(match)));
        if (!same) {
            broken(
                    "followers accept what the leader has",
                    "%s, whose log ends at index %s, confirms to %s, the leader of term %s, that the logs agree up to index %s"
                            .formatted(node, life.lastIndex, leader, term, match),
                    node);
        } else if (theirs != null) {
            life.matchedBy = leader;
            life.matchedTerm = term;
            life.matched = match;
        }
    }

    /// Figure 2, AppendEntries 5: a follower commits what its leader has committed, as far as their logs agree. Heartbeats say so, too.
    private void commitsWhatIsKnown(Life life, Event event, long match) {
        if (event instanceof Event.Receive(var leader, AppendEntries append)
                && life.core.commitIndex() < Math.min(append.commit(), match)) {
            broken(
                    "followers commit what the leader has committed",
                    "%s agrees with the log of %s up to index %s and hears that index %s is committed, but commits only index %s"
                            .formatted(
                                    life.node,
                                    leader,
                                    match,
                                    append.commit(),
                                    life.core.commitIndex()),
                    life.node);
        }
    }

    /// Two leaders may encode the same state differently, so a snapshot consists of chunks from one leader.
    private void collects(Life life, Event event, long bytes) {
        if (!(event instanceof Event.Receive(var leader, InstallSnapshot chunk))
                || chunk.term() != life.core.term()) {
            return;
        }
        if (life.chunksTerm != chunk.term()) {
            life.chunksTerm = chunk.term();
            life.chunksEnd = 0;
        }
        life.chunksEnd = Math.max(life.chunksEnd, chunk.offset() + chunk.data().length());
        if (bytes > life.chunksEnd) {
            broken(
                    "a snapshot comes from one leader",
                    "%s goes on from byte %s of the snapshot of %s in term %s, which has sent it %s bytes"
                            .formatted(life.node, bytes, leader, chunk.term(), life.chunksEnd),
                    life.node);
        }
    }

    private void asks(Life life, long term, long round) {
        if (life.askedTerm != term) {
            life.rounds.clear();
        } else if (round <= life.asked) {
            return;
        }
        life.asked = round;
        life.askedTerm = term;
        if (settings.leases()) {
            life.rounds.add(new Asked(round, clock.getAsLong()));
        }
    }

    /// The round is that of the leader's message: the answer may name a wrong one.
    private void answers(Life life, Event event) {
        if (!(event instanceof Event.Receive(var leader, var message))
                || message.term() != life.core.term()) {
            return;
        }
        long round =
                switch (message) {
                    case AppendEntries append -> append.round();
                    case InstallSnapshot install -> install.round();
                    default -> 0;
                };
        if (life.answers.term != message.term()) {
            life.answers =
                    answers.computeIfAbsent(life.self, node -> new HashMap<>())
                            .computeIfAbsent(message.term(), term -> new Answers(term, leader));
        }
        life.answers.round = Math.max(life.answers.round, round);
        life.ticksSinceAnswer = 0;
    }

    /// Thesis §6.4.1: a leader's lease relies on the voters that have answered it. For the shortest election time-out they vote for
    /// no other candidate, unless that leader or a later one has asked for the election.
    private void keepsToLease(Life life, long term, dev.ordeal.node.raft.NodeId candidate) {
        Answers last = life.answers;
        if (!settings.leases()
                || last.term < 0
                || life.ticksSinceAnswer >= settings.electionTicksMin()
                || candidate.equals(last.leader)
                || !handedOver.subSet(last.term, term).isEmpty()) {
            return;
        }
        broken(
                "voters wait for the end of a lease",
                "%s votes in term %s for %s, %s ticks after its last answer to %s, the leader of term %s, or its own start; a lease relies on %s ticks"
                        .formatted(
                                life.node,
                                term,
                                candidate,
                                life.ticksSinceAnswer,
                                last.leader,
                                last.term,
                                settings.electionTicksMin()),
                life.node);
    }

    /// Thesis §6.4: a leader serves a read when a quorum has answered a message that it sent after the read had arrived. Under a
    /// lease it need not wait, but the lease ends before there is another leader. A leader that breaks this rule serves a wrong value
    /// only if it was deposed just then.
    private void reads(Life life, long requestId) {
        Long before = life.reads.remove(requestId);
        boolean handsOver = handedOver.contains(life.core.term());
        boolean mayHaveLease = settings.leases() && newestLed <= life.core.term() && !handsOver;
        if (mayHaveLease && isUnderLease(life)) {
            return;
        }
        if (before == null
                || !(isAnswered(life, life.newest, before)
                        || isAnswered(life, life.core.members(), before))) {
            String why =
                    "%s serves a read in term %s, and no quorum of %s has answered it in this term since the read arrived"
                            .formatted(life.node, life.core.term(), life.newest);
            if (mayHaveLease) {
                broken(
                        "a lease ends in time",
                        why
                                + ", nor any message of the last %s ms, which a lease lasts"
                                        .formatted(leaseNanos() / 1_000_000),
                        life.node);
            } else if (settings.leases() && handsOver) {
                broken(
                        "no lease after handing over",
                        why + "; it has asked another server to take over",
                        life.node);
            } else if (settings.leases()) {
                broken(
                        "a lease ends before there is another leader",
                        why + "; term %s has a leader already".formatted(newestLed),
                        life.node);
            } else {
                broken("reads wait for a quorum", why, life.node);
            }
        }
    }

    /// Thesis §6.4.1: a lease begins when the leader sends a message that a quorum answers, not when the answers arrive.
    private boolean isUnderLease(Life life) {
        while (!life.rounds.isEmpty()
                && clock.getAsLong() - life.rounds.getFirst().nanos > leaseNanos()) {
            life.rounds.removeFirst();
        }
        if (life.rounds.isEmpty()) {
            return false;
        }
        long before = life.rounds.getFirst().round - 1;
        // The lease may be older than the newest configuration.
        return life.configurations.values().stream()
                .anyMatch(members -> isAnswered(life, members, before));
    }

    /// The longest lease on a slow clock.
    private long leaseNanos() {
        return (long) Math.ceil(Ruler.leaseNanos(settings) * (1 + settings.clockDrift()));
    }

    /// Whether a quorum has answered a later read round of the leader.
    private boolean isAnswered(Life life, Membership members, long roundBefore) {
        return Ruler.isQuorum(
                members,
                voter ->
                        voter.equals(life.self) || hasAnswered(voter, life.askedTerm, roundBefore));
    }

    private boolean hasAnswered(dev.ordeal.node.raft.NodeId voter, long term, long roundBefore) {
        Answers inTerm = answers.getOrDefault(voter, Map.of()).get(term);
        return inTerm != null && inTerm.round > roundBefore;
    }

    /// Empty if it does not lead this term now. A follower mostly answers the same leader again, so that one is remembered.
    private @Nullable Life leading(Life answers, dev.ordeal.node.raft.NodeId node, long term) {
        Life leader = answers.leader;
        if (leader == null || leader.over || !leader.self.equals(node)) {
            leader = lives.get(node);
            answers.leader = leader;
        }
        return leader != null && leader.core.role() == Role.LEADER && leader.core.term() == term
                ? leader
                : null;
    }

    /// §5.2: a leader has the votes of a quorum.
    private void leads(Life life) {
        NodeId node = life.node;
        Raft core = life.core;
        var self = life.self;
        var given = votes.getOrDefault(core.term(), Map.of());
        if (!Ruler.isQuorum(core.members(), voter -> self.equals(given.get(voter)))) {
            broken(
                    "leaders have a quorum's votes",
                    "%s leads term %s of %s with the votes of %s; it has received votes of %s"
                            .formatted(
                                    node,
                                    core.term(),
                                    core.members(),
                                    core.members().voters().stream()
                                            .filter(voter -> self.equals(given.get(voter)))
                                            .toList(),
                                    life.received),
                    node);
        }
        life.leads = core.term();
        newestLed = Math.max(newestLed, core.term());
        Log log = core.log();
        life.firstOwn = log.lastIndex() + 1;
        while (life.firstOwn > log.firstIndex()
                && Ruler.term(log, life.firstOwn - 1) == core.term()) {
            life.firstOwn--;
        }
    }

    private void stores(Life life, StoreEntries store) {
        NodeId node = life.node;
        Raft core = life.core;
        if (life.leadsOn() && store.afterIndex() < life.lastIndex) {
            broken(
                    "leader append-only",
                    "%s leads term %s and cuts off its log, which ends at index %s, behind index %s"
                            .formatted(node, core.term(), life.lastIndex, store.afterIndex()),
                    node);
        }
        if (store.afterIndex() < life.commit) {
            broken(
                    "what is committed stays",
                    "%s has committed index %s and cuts off its log behind index %s"
                            .formatted(node, life.commit, store.afterIndex()),
                    node);
        }
        if (life.lastIndex > store.afterIndex()) {
            keepsConfirmed(life, store.lastIndex());
            life.matchedBy = null;
            life.cutOffAfter(store.afterIndex());
        }
        for (Entry entry : store.entries()) {
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                Membership members = members(entry);
                if (life.leadsOn()) {
                    begins(life, entry.index(), members);
                }
                life.configure(entry.index(), members);
            }
        }
        life.lastIndex = store.lastIndex();
    }

    /// §5.3, §7: a leader counts what a follower has confirmed until its term ends, so the follower must keep it.
    ///
    /// @param lastIndex the end of the follower's log after it has replaced its entries
    private void keepsConfirmed(Life life, long lastIndex) {
        if (life.matchedBy != null
                && life.matchedTerm == life.core.term()
                && life.matched > lastIndex) {
            broken(
                    "followers keep what they have confirmed",
                    "%s has confirmed its log up to index %s to %s, the leader of term %s, and now drops it behind index %s"
                            .formatted(
                                    life.node,
                                    life.matched,
                                    life.matchedBy,
                                    life.matchedTerm,
                                    lastIndex),
                    life.node);
        }
    }

    /// Thesis §4.1, with its correction (Ongaro, raft-dev, 2015): a change may begin only when the previous one and an entry of the
    /// leader's own term are committed, and it adds or removes one voter. Otherwise two configurations without a common majority
    /// could be in force.
    private void begins(Life life, long index, Membership changed) {
        NodeId node = life.node;
        Raft core = life.core;
        var before = life.configurations.lastEntry();
        if (Math.max(before.getKey(), life.firstOwn) > core.commitIndex()) {
            broken(
                    "changes are settled one by one",
                    "%s changes the membership at index %s and has committed up to index %s; the previous change is at index %s, and its term %s began at index %s"
                            .formatted(
                                    node,
                                    index,
                                    core.commitIndex(),
                                    before.getKey(),
                                    core.term(),
                                    life.firstOwn),
                    node);
        }
        Set<dev.ordeal.node.raft.NodeId> differ = new HashSet<>(changed.voters());
        Set<dev.ordeal.node.raft.NodeId> stay = new HashSet<>(before.getValue().voters());
        stay.retainAll(differ);
        differ.addAll(before.getValue().voters());
        differ.removeAll(stay);
        if (differ.size() == 1) {
            hasCaughtUp(life, differ.iterator().next(), changed);
        }
        if (differ.size() > 1) {
            broken(
                    "changes are settled one by one",
                    "%s changes the membership from %s to %s in one step"
                            .formatted(node, before.getValue(), changed),
                    node);
        }
    }

    /// Thesis §4.2.1: a new server has the log up to its own addition before it becomes a voter. Otherwise the next commits may have
    /// to wait until it has everything.
    private void hasCaughtUp(Life life, dev.ordeal.node.raft.NodeId voter, Membership changed) {
        if (!Ruler.isVoter(changed, voter)) {
            return;
        }
        long added = life.newestIndex;
        for (var earlier : life.configurations.descendingMap().entrySet()) {
            if (!earlier.getValue().contains(voter)) {
                break;
            }
            added = earlier.getKey();
        }
        Life theirs = lives.get(voter);
        if (theirs != null && theirs.core.term() > life.core.term()) {
            return; // A later leader may have cut off its log since.
        }
        long last = theirs == null ? 0 : theirs.core.log().lastIndex();
        if (last < added) {
            broken(
                    "a new voter has caught up",
                    "%s makes %s a voter, whose log ends at index %s, and which was added at index %s"
                            .formatted(life.node, voter, last, added),
                    life.node);
        }
    }

    private void installs(Life life, Snapshot snapshot) {
        NodeId node = life.node;
        if (snapshot.last().index() < life.commit) {
            broken(
                    "what is committed stays",
                    "%s has committed index %s and installs a snapshot up to index %s"
                            .formatted(node, life.commit, snapshot.last().index()),
                    node);
        }
        keepsConfirmed(life, snapshot.last().index());
        life.matchedBy = null;
        life.configurations.clear();
        life.configure(snapshot.last().index(), settled(snapshot.last().index()));
        life.lastIndex = snapshot.last().index();
    }

    /// §7: a snapshot contains the configuration at its end.
    private void takes(NodeId node, Position last, Membership members, Membership there) {
        if (!members.equals(there)) {
            broken(
                    "snapshots keep the configuration",
                    "%s takes a snapshot up to %s with %s as members, who are %s"
                            .formatted(
                                    node, last, besides(members, there), besides(there, members)),
                    node);
        }
    }

    private void forgets(Life life) {
        NodeId node = life.node;
        Position base = life.core.log().base();
        Position last = life.core.snapshot().last();
        if (base.index() > last.index()) {
            broken(
                    "a log forgets what a snapshot holds",
                    "the log of %s begins behind %s, and its snapshot ends at %s"
                            .formatted(node, base, last),
                    node);
        }
        if (base.index() < last.index()) {
            broken(
                    "a snapshot replaces the log before it",
                    "the snapshot of %s ends at %s, and its log still begins behind %s"
                            .formatted(node, last, base),
                    node);
        }
    }

    /// §7: log files whose entries a snapshot contains are deleted. Every other file begins with an entry that the log still has, or
    /// had before a leader replaced it.
    ///
    /// @param files the number of the node's log files
    void keeps(NodeId node, int files) {
        Life life = lives.get(new dev.ordeal.node.raft.NodeId(node.name()));
        if (life == null || files <= REPLACED_FILES) {
            return;
        }
        Log log = life.core.log();
        long entries = log.lastIndex() - log.base().index();
        if (files - REPLACED_FILES > entries) {
            broken(
                    "a snapshot replaces log files",
                    "%s has %s log files for %s entries after its snapshot"
                            .formatted(node, files, entries),
                    node);
        }
    }

    private void commits(Life life) {
        NodeId node = life.node;
        Raft core = life.core;
        long commit = core.commitIndex();
        if (commit < life.commit) {
            broken(
                    "what is committed stays",
                    "%s had committed index %s and now knows of index %s"
                            .formatted(node, life.commit, commit),
                    node);
            return;
        }
        // A leader that commits its own removal is no longer leader after the step.
        boolean leads = life.leads == core.term();
        if (leads) {
            commitsAsLeader(life);
        }
        // A leader applies committed entries before it sends the commit index.
        long term = Ruler.term(core.log(), commit);
        boolean known = commit <= invariants.lastApplied();
        if (known ? invariants.termApplied(commit) != term : !leads) {
            broken(
                    "what is committed is the same everywhere",
                    "%s commits index %s of term %s, and %s"
                            .formatted(
                                    node,
                                    commit,
                                    term,
                                    known
                                            ? "that of term %s was committed there"
                                                    .formatted(invariants.termApplied(commit))
                                            : "nobody has committed more than index %s"
                                                    .formatted(invariants.lastApplied())),
                    node);
        }
        life.commit = commit;
        leadsOn(life);
    }

    /// Thesis §4.2.2: a leader steps down when its own removal is committed.
    private void leadsOn(Life life) {
        Raft core = life.core;
        if (core.role() == Role.LEADER
                && life.newestIndex <= life.commit
                && !Ruler.isVoter(core.members(), life.self)) {
            broken(
                    "removed leaders step down",
                    "%s leads term %s after the commit of index %s, by which only %s are members"
                            .formatted(life.node, core.term(), life.newestIndex, core.members()),
                    life.node);
        }
    }

    /// §5.4.2, Figure 8: an entry is committed when a quorum stores it, if it is of the leader's own term; otherwise with the first
    /// such entry. The quorum is that of any configuration that has been in force in the leader's log since.
    private void commitsAsLeader(Life life) {
        NodeId node = life.node;
        Raft core = life.core;
        long commit = core.commitIndex();
        Position stored = new Position(Math.max(commit, life.firstOwn), core.term());
        if (!life.holds(stored) || !isStoredByQuorum(stored, life.inForceSince(commit))) {
            broken(
                    "a quorum stores what is committed",
                    "%s leads term %s and commits index %s, of term %s, before a quorum stores index %s, of term %s"
                            .formatted(
                                    node,
                                    core.term(),
                                    commit,
                                    Ruler.term(core.log(), commit),
                                    stored.index(),
                                    stored.term()),
                    node);
        }
    }

    /// Whether a quorum of one of these configurations stores it.
    private boolean isStoredByQuorum(Position stored, Collection<Membership> configurations) {
        for (Membership members : configurations) {
            if (Ruler.isQuorum(members, voter -> holds(voter, stored))) {
                return true;
            }
        }
        return false;
    }

    private boolean holds(dev.ordeal.node.raft.NodeId node, Position position) {
        Life life = lives.get(node);
        return life != null && life.holds(position);
    }

    /// Thesis §4.1: the newest configuration in the log is in force, committed or not, while it is in the log.
    private void configures(Life life) {
        NodeId node = life.node;
        Membership inForce = life.core.members();
        if (!inForce.equals(life.newest)) {
            broken(
                    "the newest configuration in the log is in force",
                    "%s uses %s, but the newest configuration in its log, at index %s, is %s"
                            .formatted(
                                    node,
                                    besides(inForce, life.newest),
                                    life.newestIndex,
                                    besides(life.newest, inForce)),
                    node);
            return;
        }
        // The same object from now on, so that the next comparison costs nothing.
        life.newest = inForce;
    }

    /// The members in words that differ from those of the other membership: with addresses if the names are the same.
    private static String besides(Membership members, Membership other) {
        return members.toString().equals(other.toString())
                ? members + " at " + members.addresses()
                : members.toString();
    }

    private void broken(String rule, String sentence, NodeId... nodes) {
        invariants.broken(rule, sentence, nodes);
    }
}
