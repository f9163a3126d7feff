package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.raft.Change;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Accepted;
import dev.ordeal.node.raft.Effect.Configured;
import dev.ordeal.node.raft.Effect.MembershipChanged;
import dev.ordeal.node.raft.Effect.MembershipRefused;
import dev.ordeal.node.raft.Effect.MembershipUnknown;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Effect.TakeSnapshot;
import dev.ordeal.node.raft.Effect.TransferEnded;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.Message.SnapshotReceived;
import dev.ordeal.node.raft.Message.TimeoutNow;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks that a core does what it must do in time. A core that does not is safe, but its clients wait, or its log grows without
/// limit. That may take long to show, and faults can have the same effect.
///
/// One object observes one process. The cost of a step is small, because most rules concern only ticks of a leader.
final class Duties {
    /// The ticks by which a core may be late, because messages and ticks alternate.
    private static final int LATE = 1;

    /// A leader sends so many heartbeats in more time than a message and its answer ever take.
    private static final int MANY_ANSWERS = 40;

    /// Far more than pass while a node writes a snapshot, even to a slow disk.
    private static final int STEPS_PER_SNAPSHOT = 3_000;

    private final Invariants invariants;
    private final Settings settings;
    private final NodeId node;
    private final dev.ordeal.node.raft.NodeId self;
    private final Raft core;

    /// The requests that have no response, and the tick at which each arrived.
    private final Map<Long, Long> requests = new HashMap<>();

    /// Those of them that ask for a transfer of the leadership, with the next leader.
    private final Map<Long, dev.ordeal.node.raft.NodeId> transfers = new HashMap<>();

    /// Those of them that ask for a change of the members.
    private final Map<Long, Change> changes = new HashMap<>();

    private Membership members;
    private long ticks;
    private long commit;
    private boolean writesSnapshot;

    /// The number of steps that committed something since the node began to write a snapshot.
    private int stepsOfSnapshot;

    /// The last term that it led, and the tick at which it began to.
    private long led = -1;

    private long ledSince;

    /// The configuration for which the next two ticks were determined. Before them, no answer and no message can be overdue.
    private Membership timed = Membership.NONE;

    private long quorumDue;
    private long messagesDue;

    /// The ticks at which it last heard from each server as leader, and at which it last sent something to each.
    private final Map<dev.ordeal.node.raft.NodeId, Long> heard = new HashMap<>();

    private final Map<dev.ordeal.node.raft.NodeId, Long> sent = new HashMap<>();

    /// The snapshot that it last began to send to each server, as long as the server has not confirmed it.
    private final Map<dev.ordeal.node.raft.NodeId, Position> sending = new HashMap<>();

    /// The members that answer without having the whole log, as long as they get nothing but heartbeats.
    private final Map<dev.ordeal.node.raft.NodeId, Answers> behind = new HashMap<>();

    /// The read round in which it last sent entries again to each server that had refused others.
    private final Map<dev.ordeal.node.raft.NodeId, Long> repeated = new HashMap<>();

    /// Answers to heartbeats. Of the messages with entries that follow a lost one, each is refused, all at once.
    ///
    /// @param tick of the last one that was counted
    private record Answers(long tick, int count) {
        static final Answers NONE = new Answers(Long.MIN_VALUE / 2, 0);

        Answers and(long now, int heartbeatTicks) {
            return now - tick < heartbeatTicks ? this : new Answers(now, count + 1);
        }
    }

    Duties(Invariants invariants, Settings settings, NodeId node, Raft core) {
        this.invariants = invariants;
        this.settings = settings;
        this.node = node;
        this.self = new dev.ordeal.node.raft.NodeId(node.name());
        this.core = core;
        this.members = core.members();
        this.commit = core.snapshot().last().index();
    }

    /// Observes a step of the core, before its effects are carried out.
    void stepped(Event event, Effect... effects) {
        boolean leads = core.role() == Role.LEADER;
        if (leads && led != core.term()) {
            led = core.term();
            ledSince = ticks;
            timed = Membership.NONE;
            heard.clear();
            sent.clear();
            sending.clear();
            behind.clear();
            repeated.clear();
        }
        switch (event) {
            case Event.Tick(int passed) -> ticks += passed;
            case Event.Receive(var from, var message) -> {
                if (leads && message.term() == led) {
                    heard.put(from, ticks);
                    if (isBehind(message)) {
                        behind.put(
                                from,
                                behind.getOrDefault(from, Answers.NONE)
                                        .and(ticks, settings.heartbeatTicks()));
                    } else {
                        behind.remove(from);
                    }
                    if (message instanceof AppendAccepted(long term, long match, long round)
                            && match >= sending.getOrDefault(from, Position.START).index()) {
                        sending.remove(from);
                    }
                }
            }
            case Event.Propose(var proposals) ->
                    proposals.forEach(proposal -> requests.put(proposal.requestId(), ticks));
            case Event.Read(var requestIds) -> requestIds.forEach(id -> requests.put(id, ticks));
            case Event.ChangeMembership(long requestId, var change) -> {
                requests.put(requestId, ticks);
                changes.put(requestId, change);
            }
            case Event.TransferLeadership(long requestId, var target) -> {
                requests.put(requestId, ticks);
                transfers.put(requestId, target);
            }
            case Event.SnapshotTaken taken -> writesSnapshot = false;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Send(var to, var message) -> {
                    if (leads) {
                        sent.put(to, ticks);
                        if (!(message instanceof AppendEntries append)
                                || !append.entries().isEmpty()) {
                            behind.remove(to);
                        }
                        if (event instanceof Event.Receive(var from, AppendRefused refusal)
                                && from.equals(to)
                                && message instanceof AppendEntries again
                                && !again.entries().isEmpty()) {
                            repeats(to, refusal.round(), again.round());
                        }
                        if (message instanceof AppendEntries append
                                && append.entries().size() > 1) {
                            fills(to, append);
                        }
                        if (message instanceof TimeoutNow && !transfers.containsValue(to)) {
                            broken(
                                    "a leader hands over when it is asked",
                                    "%s leads term %s and asks %s to take over, which nobody wanted"
                                            .formatted(node, led, to));
                        }
                        if (message instanceof InstallSnapshot chunk) {
                            sendsSnapshot(to, chunk.last());
                            goesOn(event, to, chunk);
                        }
                    }
                }
                case Configured(var entry, var now) -> {
                    // A server that returns begins anew, and a removed one still gets messages.
                    sending.keySet().removeIf(server -> !members.contains(server));
                    behind.keySet().removeIf(server -> !members.contains(server));
                    members = now;
                }
                case TakeSnapshot take -> takesSnapshot();
                case Accepted(long requestId, long index, long term) -> {
                    requests.remove(requestId);
                    acceptsCommand(index);
                }
                case Refused(long requestId, var leader) -> {
                    requests.remove(requestId);
                    transfers.remove(requestId);
                    changes.remove(requestId);
                    if (leads) {
                        refuses(event);
                    }
                }
                case ReadReady(long requestId, long index) -> requests.remove(requestId);
                case MembershipChanged(long requestId, var now) -> {
                    requests.remove(requestId);
                    hasChanged(changes.remove(requestId), now);
                }
                case MembershipRefused(long requestId, var reason) -> {
                    requests.remove(requestId);
                    changes.remove(requestId);
                }
                case MembershipUnknown(long requestId) -> {
                    requests.remove(requestId);
                    isOpen(changes.remove(requestId));
                }
                case TransferEnded(long requestId, boolean done) -> {
                    requests.remove(requestId);
                    hasHandedOver(transfers.remove(requestId), done);
                }
                default -> {}
            }
        }
        // A transfer is answered when the next leader is known.
        if (!leads && requests.size() > transfers.size()) {
            broken(
                    "a leadership ends with responses",
                    "%s does not lead term %s and has not answered %s requests that only a leader can serve"
                            .formatted(node, core.term(), requests.size() - transfers.size()));
        }
        if (leads && !transfers.isEmpty()) {
            handsOver(event, effects);
        }
        if (leads && event instanceof Event.Tick) {
            if (!core.members().equals(timed)) {
                timed = core.members();
                quorumDue = ticks;
                messagesDue = ticks;
            }
            if (ticks >= quorumDue) {
                hearsQuorum();
            }
            if (ticks >= messagesDue) {
                reachesMembers();
            }
            if (!behind.isEmpty()) {
                sendsWhatTheyLack();
            }
            if (!transfers.isEmpty()) {
                endsTransfers();
            } else if (!changes.isEmpty()) {
                beginsChanges();
            }
        }
        if (core.commitIndex() != commit) {
            commit = core.commitIndex();
            compacts();
        }
    }

    private boolean isBehind(Message answer) {
        return answer instanceof AppendRefused
                || (answer instanceof AppendAccepted accepted
                        && accepted.match() < core.log().lastIndex());
    }

    /// Thesis §6.2: a leader that no quorum answers steps down after an election time-out, so that its clients find the next one.
    private void hearsQuorum() {
        var voters = core.members().voters();
        int most = settings.electionTicksMax() + LATE;
        int answering = 0;
        long oldest = ticks;
        for (var voter : voters) {
            long last = voter.equals(self) ? ticks : heard.getOrDefault(voter, ledSince);
            if (ticks - last <= most) {
                answering++;
                oldest = Math.min(oldest, last);
            }
        }
        quorumDue = oldest + most + 1;
        if (2 * answering <= voters.size()) {
            broken(
                    "a leader without a quorum steps down",
                    "%s leads term %s, but in the last %s ticks only %s of %s have answered it"
                            .formatted(
                                    node,
                                    led,
                                    settings.electionTicksMax() + LATE,
                                    answering,
                                    core.members()));
        }
    }

    /// A leader that began again with each newer snapshot might never end: it can take the next one sooner than a server receives one.
    private void sendsSnapshot(dev.ordeal.node.raft.NodeId to, Position last) {
        Position before = sending.putIfAbsent(to, last);
        if (before != null && !before.equals(last)) {
            broken(
                    "a snapshot is sent to its end",
                    "%s leads term %s and sends %s a snapshot up to %s, before that up to %s has arrived"
                            .formatted(node, led, to, last, before));
        }
    }

    /// Receivers reject messages that are much too large, and smaller ones in between keep a slow link free for heartbeats.
    private void fills(dev.ordeal.node.raft.NodeId to, AppendEntries append) {
        long before = 0;
        for (Entry entry : append.entries().subList(0, append.entries().size() - 1)) {
            before += Ruler.bytes(entry);
        }
        if (before >= settings.messageBytes()) {
            broken(
                    "messages keep to their size",
                    "%s leads term %s and sends %s %s entries in a message, which is full at %s bytes and has %s before the last one"
                            .formatted(
                                    node,
                                    led,
                                    to,
                                    append.entries().size(),
                                    settings.messageBytes(),
                                    before));
        }
    }

    /// A server that has restarted has lost the chunks before. If the leader did not begin again, the server would never have the snapshot.
    private void goesOn(Event event, dev.ordeal.node.raft.NodeId to, InstallSnapshot chunk) {
        if (event instanceof Event.Receive(var from, SnapshotReceived answer)
                && from.equals(to)
                && answer.last().equals(chunk.last())
                && answer.have() != chunk.offset()) {
            broken(
                    "a snapshot goes on where the receiver is",
                    "%s leads term %s and sends %s the snapshot up to %s from byte %s, but that has %s bytes of it"
                            .formatted(node, led, to, chunk.last(), chunk.offset(), answer.have()));
        }
    }

    /// A server refuses all messages that follow a lost one. If a leader sent the entries again for each refusal, one loss would cost many
    /// times the work.
    ///
    /// @param refused the read round of the message that was refused
    /// @param now the read round in which the leader sends entries again
    private void repeats(dev.ordeal.node.raft.NodeId to, long refused, long now) {
        Long last = repeated.put(to, now);
        if (last != null && refused < last) {
            broken(
                    "a leader repeats entries once for each loss",
                    "%s leads term %s and sends entries again to %s, because that refused a message from before it last did so"
                            .formatted(node, led, to));
        }
    }

    /// §5.2: a leader sends heartbeats to all servers, so that they start no elections and get its log.
    private void reachesMembers() {
        long oldest = ticks;
        for (var member : core.members().addresses().keySet()) {
            if (member.equals(self)) {
                continue;
            }
            Long last = sent.putIfAbsent(member, ticks);
            if (last == null) {
                continue;
            }
            oldest = Math.min(oldest, last);
            if (ticks - last > settings.heartbeatTicks() + LATE) {
                broken(
                        "a leader reaches all members",
                        "%s leads term %s of %s and has sent nothing to %s for %s ticks"
                                .formatted(node, led, core.members(), member, ticks - last));
            }
        }
        messagesDue = oldest + settings.heartbeatTicks() + LATE + 1;
    }

    /// §5.3: a leader sends entries, or its snapshot, until a member has its whole log. A learner waits until the leader has committed an
    /// entry of its term.
    private void sendsWhatTheyLack() {
        if (Ruler.term(core.log(), core.commitIndex()) != led) {
            behind.keySet().removeIf(member -> !Ruler.isVoter(core.members(), member));
        }
        behind.forEach((member, answers) -> {
            if (answers.count >= MANY_ANSWERS) {
                broken(
                        "a leader sends what a member lacks",
                        "%s leads term %s, and %s has answered its last %s heartbeats without having the whole log, but gets no entries"
                                .formatted(node, led, member, answers.count));
            }
        });
    }

    /// Thesis §3.10: a leader asks the next one to start an election as soon as that server has the whole log.
    private void handsOver(Event event, Effect[] effects) {
        if (event
                        instanceof
                        Event.Receive(var from, AppendAccepted(long term, long match, long round))
                && term == led
                && match == core.log().lastIndex()
                && transfers.containsValue(from)
                && Stream.of(effects)
                        .noneMatch(effect ->
                                effect instanceof Send(var to, var message)
                                        && message instanceof TimeoutNow)) {
            broken(
                    "a leader hands over when it can",
                    "%s leads term %s and is to hand over to %s, which has the whole log up to index %s, and does not ask it to take over"
                            .formatted(node, led, from, match));
        }
    }

    /// Thesis §3.10: a leader accepts no commands during a transfer, so it gives up after an election time-out.
    private void endsTransfers() {
        for (long transfer : transfers.keySet()) {
            long lasts = ticks - requests.getOrDefault(transfer, ticks);
            if (lasts > settings.electionTicksMax() + LATE) {
                broken(
                        "a transfer of the leadership ends",
                        "%s leads term %s and has been handing over for %s ticks"
                                .formatted(node, led, lasts));
            }
        }
    }

    /// Thesis §4.1: changes of the members follow each other. The next one begins when the one before is committed, without another order.
    private void beginsChanges() {
        if (!isSettled() || Ruler.term(core.log(), core.commitIndex()) != led) {
            return;
        }
        for (Change change : changes.values()) {
            if (core.members().contains(change.node()) == change instanceof Change.Remove) {
                broken(
                        "a leader begins changes when it can",
                        "%s leads term %s of %s, all of them committed, and does not begin %s"
                                .formatted(node, led, core.members(), change));
            }
        }
    }

    /// An operator relies on the answer, for example before stopping the old leader.
    private void hasHandedOver(dev.ordeal.node.raft.@Nullable NodeId target, boolean confirmed) {
        if (target == null) {
            return;
        }
        boolean leads = target.equals(core.leader().orElse(null));
        if (confirmed != leads) {
            broken(
                    confirmed
                            ? "what is confirmed to an operator is done"
                            : "what is done is confirmed to an operator",
                    "%s %s that %s leads, and knows %s as the leader of term %s"
                            .formatted(
                                    node,
                                    confirmed ? "confirms" : "does not confirm",
                                    target,
                                    core.leader().map(Object::toString).orElse("nobody"),
                                    core.term()));
        }
    }

    private void hasChanged(@Nullable Change asked, Membership now) {
        if (asked != null && !isDone(asked, now)) {
            broken(
                    "what is confirmed to an operator is done",
                    "%s confirms %s, but the members are %s".formatted(node, asked, now));
        }
    }

    /// Thesis §4.2.2: a leader that removes itself still confirms that. In a later term it may learn of the commit too late.
    private void isOpen(@Nullable Change asked) {
        if (asked != null && core.term() == led && isSettled() && isDone(asked, core.members())) {
            broken(
                    "what is done is confirmed to an operator",
                    "%s has committed %s in term %s, and answers that the outcome is unknown"
                            .formatted(node, asked, led));
        }
    }

    private static boolean isDone(Change asked, Membership now) {
        return switch (asked) {
            case Change.Add(var added, var at) -> Ruler.isVoter(now, added);
            case Change.Remove(var removed) -> !now.contains(removed);
        };
    }

    private boolean isSettled() {
        return core.configuration().entry().index() <= core.commitIndex();
    }

    /// Thesis §3.10: otherwise the next leader might never have the whole log.
    private void acceptsCommand(long index) {
        if (!transfers.isEmpty()) {
            broken(
                    "a leader that hands over accepts no commands",
                    "%s leads term %s, is handing over, and accepts a command at index %s"
                            .formatted(node, led, index));
        }
        long bytes = bytesBetween(core.commitIndex(), index - 1);
        if (bytes >= settings.uncommittedBytes()) {
            broken(
                    "a leader limits what is not committed",
                    "%s leads term %s and accepts a command at index %s, behind %s bytes of uncommitted entries, with a limit of %s"
                            .formatted(node, led, index, bytes, settings.uncommittedBytes()));
        }
    }

    private long bytesBetween(long committed, long last) {
        long bytes = 0;
        for (long index = committed + 1; index <= last; index++) {
            bytes += Ruler.bytes(core.log().entry(index));
        }
        return bytes;
    }

    /// A leader refuses commands while it hands over, or if too much is not committed, and one transfer during another one.
    private void refuses(Event event) {
        boolean handsOver = !transfers.isEmpty();
        switch (event) {
            case Event.Propose propose when !handsOver -> refusesCommand();
            case Event.Read read ->
                    broken(
                            "a leader accepts reads",
                            "%s leads term %s and refuses a read".formatted(node, led));
            case Event.TransferLeadership(long requestId, var target)
                    when !handsOver
                            && !target.equals(self)
                            && Ruler.isVoter(core.members(), target) ->
                    broken(
                            "a leader hands over when it is asked",
                            "%s leads term %s of %s and refuses to hand over to %s"
                                    .formatted(node, led, core.members(), target));
            default -> {}
        }
    }

    private void refusesCommand() {
        long bytes = bytesBetween(commit, core.log().lastIndex());
        if (bytes < settings.uncommittedBytes() / 2) {
            broken(
                    "a leader accepts commands",
                    "%s leads term %s and refuses a command, with %s bytes of uncommitted entries and a limit of %s"
                            .formatted(node, led, bytes, settings.uncommittedBytes()));
        }
    }

    /// §7: snapshots keep the log short, and each takes time.
    private void takesSnapshot() {
        writesSnapshot = true;
        stepsOfSnapshot = 0;
        if (behindSnapshot() < settings.snapshotEntries()) {
            broken(
                    "snapshots are taken when they are due",
                    "%s takes a snapshot %s entries after the last one instead of %s"
                            .formatted(node, behindSnapshot(), settings.snapshotEntries()));
        }
    }

    private void compacts() {
        if (writesSnapshot && ++stepsOfSnapshot > STEPS_PER_SNAPSHOT) {
            broken(
                    "a snapshot is written to its end",
                    "%s began to write a snapshot, has committed entries in %s steps since, and is not done"
                            .formatted(node, stepsOfSnapshot));
        }
        if (!writesSnapshot && behindSnapshot() >= settings.snapshotEntries()) {
            broken(
                    "snapshots are taken when they are due",
                    "%s has committed %s entries since its last snapshot and takes none, although one is due after %s"
                            .formatted(node, behindSnapshot(), settings.snapshotEntries()));
        }
    }

    private long behindSnapshot() {
        return core.commitIndex() - core.snapshot().last().index();
    }

    private void broken(String rule, String sentence) {
        invariants.broken(rule, sentence, node);
    }
}
