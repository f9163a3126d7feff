package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.simulated.SimulatedNode;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.mutants.PromisingStore.Numbered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A node of the [MutantStore]: a plain Raft, whose reads go through the log.
final class RaftNode implements SimulatedNode {
    private static final long HEARTBEAT_NANOS = 50_000_000L;

    /// A node has missed the others after this time, or after an election timeout if that is longer.
    private static final long LONELY_NANOS = 500_000_000L;

    /// A follower that lacks more committed entries than this gets a snapshot.
    private static final int KEPT_ENTRIES = 50;

    /// A node that has stored a snapshot replaces it by one of its own after so many further entries.
    private static final int CHECKPOINT_ENTRIES = 20;

    /// @param operation null for the first entry of a leader
    /// @param result what the client gets in place of the outcome; null: the outcome
    /// @param id the number of the operation; null if it has none
    /// @param change null unless it changes the members, in place of an operation
    private record Entry(
            long term,
            @Nullable Operation operation,
            long nanos,
            @Nullable Completion result,
            @Nullable OperationId id,
            @Nullable Change change) {}

    /// Asks a follower to begin an election at once.
    private record TimeoutNow() {}

    private record Vote(long term, @Nullable NodeId candidate) {}

    private record Stored(int after, List<Entry> entries) {}

    /// The state after so many entries, from which a node restarts. Only a [SnapshotLoss] on disk stores it.
    private record Checkpoint(int length, StoreData data) {}

    private record RequestVote(long term, int length, long lastTerm) {}

    /// @param snapshot the leader's state at `commit`; null unless the receiver is far behind. It still gets the entries, because this
    ///     store never compacts its log
    private record Append(
            long term,
            int after,
            long afterTerm,
            List<Entry> entries,
            int commit,
            @Nullable Snapshot snapshot) {}

    private record Snapshot(StoreData data, SessionTable sessions) {}

    /// @param index how much of the log matches, or from where the leader should try again
    private record Reply(long term, boolean isYes, int index) {}

    private record Waiting(Entry entry, Consumer<Object> client) {}

    private final Host host;
    private final MutantStore.Variant variant;
    private final boolean mayLead;

    /// False for a permanent learner.
    private final Predicate<NodeId> isVoter;

    private final Mutant mutant;

    /// Null unless this node is a generated mutant.
    private final @Nullable Shortcut shortcut;

    private final Journal journal;
    private final StoreData data;
    private final Amnesia amnesia;
    private final SessionTable sessions;
    private final MemberList members;

    /// The length of the log that the node found when it started.
    private final int replayed;

    private final RandomGenerator random;
    private final List<Entry> log = new ArrayList<>();
    private final Map<Integer, Waiting> waiting = new HashMap<>();
    private final Map<NodeId, Integer> matched = new HashMap<>();
    private final Map<NodeId, Integer> next = new HashMap<>();
    private final Map<NodeId, Long> repliedNanos = new HashMap<>();

    /// When the latest message was sent that each follower has answered in the sender's term.
    private final Map<NodeId, Long> confirmedNanos = new HashMap<>();

    private final Set<NodeId> votes = new HashSet<>();

    /// What must wait until the journal is synced.
    private final List<Runnable> outbox = new ArrayList<>();

    private Vote vote = new Vote(0, null);
    private @Nullable NodeId leader;
    private int commit;

    /// Whether the journal has a record that must be on disk before the node sends anything.
    private boolean mustSync;

    /// The length of the log at which the node stores its next [Checkpoint].
    private int checkpointDue = Integer.MAX_VALUE;

    /// Whether the node has applied its own removal since it started.
    private boolean wasRemoved;

    private long heardNanos;
    private long dueNanos;
    private long blockedUntilNanos = Long.MIN_VALUE;

    /// A leader continues the time of the last entry, because the monotonic clocks of two machines cannot be compared.
    private long logTimeOffset;

    RaftNode(
            Host host,
            MutantStore.Variant variant,
            boolean mayLead,
            Predicate<NodeId> isVoter,
            List<Object> records)
            throws IOException {
        this.host = host;
        this.variant = variant;
        this.mayLead = mayLead;
        this.isVoter = isVoter;
        this.mutant = variant.flaw() instanceof Mutant written ? written : Mutant.NONE;
        this.shortcut =
                variant.flaw() instanceof Shortcut generated && generated.isAt(host.id())
                        ? generated
                        : null;
        this.data = new StoreData(mutant);
        this.amnesia = variant.flaw() instanceof Amnesia forgetful ? forgetful : Amnesia.NONE;
        this.sessions = new SessionTable(amnesia);
        this.members = new MemberList(host, amnesia);
        this.random = host.random();
        this.journal = new Journal(host.disk(), records);
        journal.records().forEach(this::replay);
        replayed = log.size();
        members.noteRestarted(log.size() - KEPT_ENTRIES);
        heardNanos = now();
        resetTimer();
    }

    private long now() {
        return host.clock().getAsLong();
    }

    private void replay(Object record) {
        if (record instanceof Checkpoint(int length, StoreData stored)) {
            data.restore(stored);
            commit = length;
            return;
        }
        if (record instanceof Stored(int after, List<Entry> entries)) {
            log.subList(after, log.size()).clear();
            // The entries up to the commit are the same as before, or a snapshot stands for them.
            members.truncate(Math.max(after, commit));
            for (Entry entry : entries) {
                if (entry.change != null && log.size() >= commit) {
                    members.add(log.size(), entry.change);
                }
                log.add(entry);
            }
        } else {
            vote = (Vote) record;
        }
    }

    private void store(Object record) {
        journal.add(record);
        mustSync |= !isPersistedLate(record);
        replay(record);
    }

    /// Whether a mutant leaves this record to the next one that it persists.
    private boolean isPersistedLate(Object record) {
        if (variant.flaw() instanceof LateCopy late) {
            return record instanceof Stored && leads() == late.isOfLeader();
        }
        return shortcut != null
                && !shortcut.isOfLeader()
                && !shortcut.isOfFollower()
                && record instanceof Stored stored
                && stored.entries.stream()
                        .allMatch(entry ->
                                entry.operation != null
                                        && !entry.operation.reads()
                                        && entry.operation.f().equals(shortcut.request().f));
    }

    private void resetTimer() {
        dueNanos = now() + random.nextLong(variant.electionNanos(), 2 * variant.electionNanos());
    }

    @Override
    public boolean leads() {
        return host.id().equals(leader);
    }

    private long termAt(int length) {
        return length == 0 ? 0 : log.get(length - 1).term;
    }

    private void observe(long term) {
        if (term > vote.term) {
            store(new Vote(term, null));
            if (leads()) {
                resetTimer();
            }
            leader = null;
        }
    }

    @Override
    public void tick(int passed) {
        if (now() < dueNanos) {
            return;
        }
        if (leads() && mustStepDown()) {
            leader = null;
            resetTimer();
            return;
        }
        if (leads()) {
            dueNanos = now() + HEARTBEAT_NANOS;
            host.peers().forEach(this::replicate);
            return;
        }
        campaign();
    }

    private boolean mustStepDown() {
        return variant.flaw() instanceof Standstill standstill
                && standstill.checksQuorum()
                && measureIsolation() > 2 * variant.electionNanos();
    }

    private boolean has(Standstill.Cause cause) {
        return variant.flaw() instanceof Standstill standstill && standstill.cause() == cause;
    }

    /// Whether a mutant drops this message, because a candidate has recently contested its leader.
    private boolean isBlockedBy(Object message) {
        if (!has(Standstill.Cause.CONTEST_BLOCKS_FOLLOWER) || leader == null || leads()) {
            return false;
        }
        if (message instanceof RequestVote && now() - heardNanos < 2 * HEARTBEAT_NANOS) {
            blockedUntilNanos = now() + 3 * variant.electionNanos();
        } else if (message instanceof Append) {
            heardNanos = now();
            resetTimer();
        }
        return now() < blockedUntilNanos;
    }

    /// Whether this is a mutant whose removed nodes campaign, and that node is one of them.
    private boolean isRestless(NodeId node) {
        return has(Standstill.Cause.REMOVED_NODE_CAMPAIGNS) && !members.listVoters().contains(node);
    }

    private void campaign() {
        if (isRestless(host.id())) {
            store(new Vote(vote.term + 1, host.id()));
            leader = null;
            dueNanos = now() + HEARTBEAT_NANOS;
            RequestVote request = new RequestVote(vote.term, log.size(), termAt(log.size()));
            host.peers().forEach(peer -> send(peer, request, refusal -> {}));
            return;
        }
        if (!mayLead
                || (wasRemoved && variant.flaw() == RoleFlaw.READDED_NEVER_STANDS)
                || !members.listVoters().contains(host.id())) {
            resetTimer();
            return;
        }
        store(new Vote(vote.term + 1, host.id()));
        leader = null;
        resetTimer();
        votes.clear();
        RequestVote request = new RequestVote(vote.term, log.size(), termAt(log.size()));
        host.peers().forEach(peer -> send(peer, request, reply -> countVote(peer.node(), reply)));
        countVote(host.id(), new Reply(vote.term, true, 0));
    }

    private void send(Host.Peer peer, Object message, Consumer<Reply> onReply) {
        long term = vote.term;
        long sentNanos = now();
        outbox.add(() ->
                peer.send(
                        message,
                        answer -> {
                            Reply reply = (Reply) answer;
                            observe(reply.term);
                            repliedNanos.put(peer.node(), now());
                            if (vote.term == term) {
                                if (message instanceof Append) {
                                    confirmedNanos.merge(peer.node(), sentNanos, Math::max);
                                }
                                onReply.accept(reply);
                            }
                        }));
    }

    private void countVote(NodeId voter, Reply reply) {
        boolean needsAll = has(Standstill.Cause.ELECTION_NEEDS_ALL) && !log.isEmpty();
        int neededVotes = needsAll ? host.peers().size() + 1 : countQuorum();
        if (reply.isYes
                && isVoter.test(voter)
                && votes.add(voter)
                && leader == null
                && votes.size() >= neededVotes) {
            leader = host.id();
            matched.clear();
            host.peers().forEach(peer -> next.put(peer.node(), log.size()));
            dueNanos = now() + HEARTBEAT_NANOS;
            logTimeOffset = (log.isEmpty() ? 0 : log.getLast().nanos) - now();
            propose(new Entry(vote.term, null, now() + logTimeOffset, null, null, null));
            sessions.noteElected();
        }
    }

    private int countQuorum() {
        int nodes = 1 + (int) host.peers().stream().map(Host.Peer::node).filter(isVoter).count();
        return variant.flaw() instanceof HalfQuorum ? nodes / 2 : nodes / 2 + 1;
    }

    private void propose(Entry entry) {
        store(new Stored(log.size(), List.of(entry)));
        host.peers().forEach(this::replicate);
        outbox.add(this::advanceCommit);
    }

    private void replicate(Host.Peer peer) {
        int after = next.getOrDefault(peer.node(), 0);
        List<Entry> entries = List.copyOf(log.subList(after, log.size()));
        next.put(peer.node(), log.size());
        Snapshot snapshot =
                commit - after > KEPT_ENTRIES ? new Snapshot(data.copy(), sessions.copy()) : null;
        send(
                peer,
                new Append(vote.term, after, termAt(after), entries, commit, snapshot),
                reply -> {
                    if (reply.isYes) {
                        matched.merge(peer.node(), reply.index, Math::max);
                        outbox.add(this::advanceCommit);
                    } else {
                        next.put(peer.node(), Math.min(reply.index, log.size()));
                    }
                });
    }

    private void advanceCommit() {
        List<Integer> lengths = new ArrayList<>(List.of(log.size()));
        host.peers().stream()
                .map(Host.Peer::node)
                .filter(peer ->
                        isVoter.test(peer) || variant.flaw() == RoleFlaw.LEARNER_ACKNOWLEDGES)
                .forEach(peer -> lengths.add(matched.getOrDefault(peer, 0)));
        lengths.sort(null);
        int stored = lengths.get(lengths.size() - countQuorum());
        if (leads() && termAt(stored) == vote.term) {
            applyUpTo(stored);
        }
    }

    private void applyUpTo(int length) {
        while (commit < length) {
            Entry entry = log.get(commit++);
            wasRemoved |= commit > replayed && new Change.Remove(host.id()).equals(entry.change);
            Optional<Completion> outcome = apply(entry);
            Waiting client = waiting.remove(commit);
            if (client != null && client.entry.equals(entry) && outcome.isPresent()) {
                client.client.accept(entry.result == null ? outcome.get() : entry.result);
            }
        }
    }

    /// Applies the entry before `commit`, and returns the answer; empty if its client gets none.
    private Optional<Completion> apply(Entry entry) {
        Operation operation = entry.operation;
        if (operation == null) {
            return Optional.of(Completion.done());
        }
        return entry.id == null
                ? Optional.of(data.apply(operation, entry.nanos))
                : sessions.applyOnce(
                        operation,
                        entry.id,
                        commit <= replayed,
                        () -> data.apply(operation, entry.nanos));
    }

    @Override
    public void receive(NodeId from, Object message, Consumer<Object> onReply) {
        if (isBlockedBy(message)) {
            return;
        }
        if (message instanceof TimeoutNow) {
            campaign();
            return;
        }
        Reply reply =
                message instanceof Append append
                        ? append(from, append)
                        : vote(from, (RequestVote) message);
        outbox.add(() -> onReply.accept(reply));
    }

    private Reply vote(NodeId candidate, RequestVote request) {
        boolean isLoyal =
                mutant == Mutant.READS_BY_LEASE
                        || has(Standstill.Cause.LOYAL_FOLLOWER_REFUSES_VOTES);
        if (isLoyal && now() - heardNanos < variant.electionNanos()) {
            return new Reply(vote.term, false, 0);
        }
        observe(request.term);
        if (isRestless(candidate)) {
            resetTimer();
            return new Reply(vote.term, false, 0);
        }
        long lastTerm = termAt(log.size());
        boolean grants =
                request.term == vote.term
                        && (vote.candidate == null || vote.candidate.equals(candidate))
                        && (request.lastTerm > lastTerm
                                || (request.lastTerm == lastTerm && request.length >= log.size()));
        if (grants) {
            store(new Vote(vote.term, candidate));
            resetTimer();
        }
        return new Reply(vote.term, grants, 0);
    }

    private void keepDamaged(StoreData snapshot, boolean isOnDisk) {
        if (isOnDisk) {
            storeCheckpoint(snapshot);
            checkpointDue = commit + CHECKPOINT_ENTRIES;
        } else {
            data.restore(snapshot);
        }
    }

    private void storeCheckpoint(StoreData state) {
        journal.add(new Checkpoint(commit, state));
        mustSync = true;
    }

    private Reply append(NodeId sender, Append append) {
        observe(append.term);
        if (append.term < vote.term) {
            return new Reply(vote.term, false, commit);
        }
        leader = sender;
        heardNanos = now();
        if (!isRestless(host.id())) {
            resetTimer();
        }
        if (append.after > log.size() || termAt(append.after) != append.afterTerm) {
            return new Reply(vote.term, false, commit);
        }
        int end = append.after + append.entries.size();
        if (end > log.size()
                || termAt(end)
                        != (append.entries.isEmpty()
                                ? append.afterTerm
                                : append.entries.getLast().term)) {
            store(new Stored(append.after, append.entries));
        }
        if (append.snapshot != null && append.commit > commit) {
            StoreData old = data.copy();
            install(append.snapshot, append.commit);
            if (variant.flaw() instanceof SnapshotLoss loss) {
                keepDamaged(loss.damage(data, old), loss.isOnDisk());
            }
        }
        applyUpTo(Math.min(append.commit, end));
        return new Reply(vote.term, true, end);
    }

    private void install(Snapshot snapshot, int length) {
        members.noteSnapshot(commit, length);
        sessions.install(snapshot.sessions);
        commit = length;
        if (mutant != Mutant.CATCH_UP_SKIPS_ENTRIES) {
            data.install(snapshot.data);
            host.log("installed a snapshot");
        }
    }

    @Override
    public void request(Object request, Consumer<Object> client) {
        Operation operation =
                request instanceof Numbered numbered ? numbered.operation() : (Operation) request;
        OperationId id = request instanceof Numbered numbered ? numbered.id() : null;
        if (answersAlone(operation)) {
            client.accept(data.apply(operation, now()));
        } else if (variant.flaw() instanceof Fallback fallback && fallsBack(fallback, operation)) {
            client.accept(predict(operation));
        } else if (shortcut != null && takesShortcut(shortcut, operation)) {
            answerAlone(shortcut, operation, client);
        } else if (variant.flaw() instanceof Hang hang && hangs(hang, operation)) {
            if (hang.reply() == Hang.Reply.DECLINES) {
                client.accept(new Completion.Failed("no quorum"));
            }
        } else if (leads()) {
            lead(operation, id, client);
        } else if (leader == null || variant.followersRefuse()) {
            client.accept(new Completion.Failed("not the leader"));
        } else {
            boolean losesCondition =
                    mutant == Mutant.FORWARDED_CAS_LOSES_CONDITION
                            && operation.f().equals(Operation.CAS);
            boolean losesNumber = amnesia.has(Amnesia.Loss.FORWARDS_WITHOUT_NUMBER, operation.f());
            Object kept = losesNumber ? operation : request;
            Object forwarded =
                    losesCondition
                            ? Operation.write(operation.requiredKey(), operation.replacement())
                            : kept;
            host.peers().stream()
                    .filter(peer -> peer.node().equals(leader))
                    .forEach(peer -> peer.call(forwarded, variant.timeoutNanos(), client));
        }
    }

    /// Whether this node leads, and holds an operation back because it misses a follower.
    private boolean hangs(Hang hang, Operation operation) {
        return leads()
                && hang.affects(operation.reads(), vote.term)
                && host.peers().stream()
                        .anyMatch(peer ->
                                now() - repliedNanos.getOrDefault(peer.node(), 0L)
                                        > 3 * HEARTBEAT_NANOS);
    }

    /// Whether a mutant answers from its own state. A new leader has to commit an entry first.
    private boolean answersAlone(Operation operation) {
        return switch (mutant) {
            case FOLLOWER_READS_LOCALLY -> operation.reads() && !leads() && commit > 0;
            case PAUSED_LEADER_READS_LOCALLY ->
                    operation.reads() && leads() && termAt(commit) == vote.term;
            case READS_BY_LEASE ->
                    operation.reads() && leads() && termAt(commit) == vote.term && holdsLease();
            default -> false;
        };
    }

    /// Whether a majority will refuse its votes for a while yet, because it has heard from this leader.
    private boolean holdsLease() {
        long sinceNanos = now() - variant.electionNanos() / 10 * 9;
        return 1 + confirmedNanos.values().stream().filter(sent -> sent > sinceNanos).count()
                >= countQuorum();
    }

    private boolean fallsBack(Fallback fallback, Operation operation) {
        long lonelyNanos = Math.max(LONELY_NANOS, variant.electionNanos());
        long reached =
                repliedNanos.values().stream().filter(at -> now() - at < lonelyNanos).count();
        return (leads() ? termAt(commit) == vote.term : commit > 0)
                && measureIsolation() > lonelyNanos
                && fallback.applies(operation, leads(), measureIsolation(), reached);
    }

    private void lead(Operation operation, @Nullable OperationId id, Consumer<Object> client) {
        Optional<Completion> known =
                id == null ? Optional.empty() : sessions.findOnArrival(operation, id);
        if (known.isPresent()) {
            client.accept(known.get());
            return;
        }
        if (id != null && sessions.mistakesForDuplicate(operation, id, () -> isInLog(id))) {
            client.accept(predict(operation));
            return;
        }
        boolean readsEarly =
                mutant == Mutant.TRANSACTION_READS_ON_ARRIVAL
                        && !operation.reads()
                        && termAt(commit) == vote.term;
        Entry entry =
                new Entry(
                        vote.term,
                        operation,
                        now() + logTimeOffset,
                        readsEarly ? data.copy().apply(operation, now()) : null,
                        id,
                        null);
        propose(entry);
        waiting.put(log.size(), new Waiting(entry, client));
        heardNanos = now();
    }

    private boolean isInLog(OperationId id) {
        return log.stream().anyMatch(entry -> id.equals(entry.id));
    }

    /// Whether a generated mutant is in the role and the state in which it answers this operation alone. A leader that does not wait
    /// does so all the time, and the others only when they are isolated.
    private boolean takesShortcut(Shortcut taken, Operation operation) {
        boolean isInRole =
                taken.isOfLeader()
                        ? leads() && termAt(commit) == vote.term
                        : taken.isOfFollower() && !leads() && commit > 0;
        return isInRole
                && (measureIsolation() > Math.max(LONELY_NANOS, variant.electionNanos())
                        || (leads() && taken.delay() != Shortcut.Delay.SINCE_ISOLATION))
                && taken.request().matches(operation, predict(operation));
    }

    /// Returns how long ago the node has heard from its leader or, if it leads, from a majority.
    private long measureIsolation() {
        if (!leads()) {
            return now() - heardNanos;
        }
        return now()
                - host.peers().stream()
                        .map(peer -> repliedNanos.getOrDefault(peer.node(), 0L))
                        .sorted()
                        .toList()
                        .get(host.peers().size() / 2);
    }

    /// Returns the outcome that an operation has after the entries that the node takes for committed. A leader is sure of its own.
    private Completion predict(Operation operation) {
        StoreData ahead = data.copy();
        if (leads() && !operation.reads()) {
            log.subList(commit, log.size()).stream()
                    .filter(entry -> entry.operation != null)
                    .forEach(entry ->
                            ahead.apply(Objects.requireNonNull(entry.operation), entry.nanos));
        }
        return ahead.apply(operation, now());
    }

    /// Answers from the node's own state, unless the operation is committed within the mutant's delay.
    private void answerAlone(Shortcut taken, Operation operation, Consumer<Object> client) {
        long delayNanos = taken.delay().of(variant.timeoutNanos());
        if (taken.delay() == Shortcut.Delay.SINCE_ISOLATION) {
            client.accept(
                    measureIsolation() > delayNanos
                            ? predict(operation)
                            : new Completion.Failed("not the leader"));
            return;
        }
        Completion outcome = predict(operation);
        CompletableFuture<Object> answer = new CompletableFuture<>();
        var _ = answer.thenAccept(client);
        if (leads() && (delayNanos > 0 || taken.request().changes())) {
            lead(operation, null, answer::complete);
        }
        long term = vote.term;
        long heardBefore = heardNanos;
        host.after(
                delayNanos,
                () -> {
                    boolean isStillAlone =
                            taken.isOfLeader() ? vote.term == term : heardNanos == heardBefore;
                    if (isStillAlone) {
                        answer.complete(outcome);
                    }
                });
    }

    @Override
    public void administer(Change change, Consumer<Boolean> onAnswer) {
        boolean isChanging =
                log.subList(commit, log.size()).stream().anyMatch(entry -> entry.change != null);
        if (!leads()
                || isChanging
                || (change instanceof Change.Remove
                        && 2 * (members.listVoters().size() - 1) <= host.peers().size() + 1)) {
            onAnswer.accept(false);
        } else if (change instanceof Change.Transfer(NodeId target)) {
            host.peers().stream()
                    .filter(peer -> peer.node().equals(target))
                    .forEach(peer -> peer.send(new TimeoutNow()));
            onAnswer.accept(true);
        } else {
            Entry entry = new Entry(vote.term, null, now() + logTimeOffset, null, null, change);
            propose(entry);
            waiting.put(log.size(), new Waiting(entry, done -> onAnswer.accept(true)));
        }
    }

    @Override
    public boolean awaitsSync() {
        return mustSync && mutant != Mutant.WRITES_LATE && mutant != Mutant.NEVER_SYNCS;
    }

    @Override
    public void settle() throws IOException {
        if (commit >= checkpointDue) {
            checkpointDue = Integer.MAX_VALUE;
            storeCheckpoint(data.copy());
        }
        int count = journal.records().size();
        if (awaitsSync()) {
            journal.write(count);
            journal.sync();
            mustSync = false;
        } else if (!journal.isSynced()) {
            persistLate(count);
        }
        List<Runnable> due = List.copyOf(outbox);
        outbox.clear();
        due.forEach(Runnable::run);
    }

    /// Leaves the last records unwritten, or all records unsynced.
    private void persistLate(int count) throws IOException {
        if (mutant == Mutant.NONE && variant.flaw().mistake() == Mistake.UNWRITTEN_WRITE) {
            return;
        }
        journal.write(mutant == Mutant.WRITES_LATE ? Math.max(0, count - 50) : count);
        if (mutant == Mutant.WRITES_LATE) {
            journal.sync();
        }
    }

    @Override
    public NodeStatus status() {
        SortedSet<NodeId> voters = members.listVoters();
        SortedSet<NodeId> learners = new TreeSet<>(voters);
        learners.removeIf(isVoter);
        voters.removeAll(learners);
        return new NodeStatus(
                host.id(),
                1,
                leads() ? "leader" : "follower",
                vote.term,
                Optional.ofNullable(leader),
                commit,
                commit,
                log.size(),
                "",
                voters,
                learners,
                false);
    }

    @Override
    public void close() {}
}
