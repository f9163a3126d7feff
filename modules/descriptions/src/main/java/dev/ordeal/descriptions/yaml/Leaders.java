package dev.ordeal.descriptions.yaml;

import dev.ordeal.descriptions.yaml.LeaderAnswer.Meaning;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OneLine;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Finds out who leads by asking each node whether it does, and changes the members.
///
/// An isolated leader does not know yet that another was elected. If the answers contain no term, each node that begins to lead gets
/// the next number instead, so that the latest leader counts.
final class Leaders {

    private static final SortedMap<String, Address> NONE = Collections.emptySortedMap();

    /// How long answers may stay unclear before the first leader is recognized.
    private static final Duration FIRST_ELECTION = Duration.ofSeconds(5);

    private final Question question;
    private final LeaderFormat format;
    private final @Nullable MembersSection members;
    private final NodeIdentities identities;
    private final BareOnes bareOnes = new BareOnes();
    private final Map<NodeId, Long> unclearSinceNanos = new ConcurrentHashMap<>();
    private final AtomicLong elections = new AtomicLong();
    private final Map<NodeId, Long> since = new ConcurrentHashMap<>();

    /// Whether a leader has answered with a text. Until then the status or the exit code alone counts as yes.
    private volatile boolean answersWithText;

    /// Whether only one node answered successfully, with a text that we do not understand, such as `PONG`. The status or the exit code
    /// then tells the leader from the others.
    private volatile boolean onlyLeadersSucceed;

    private volatile boolean hasRecognizedLeader;

    /// @param members null: they cannot be changed
    Leaders(
            Question question,
            LeaderFormat format,
            @Nullable MembersSection members,
            NodeIdentities identities) {
        this.question = question;
        this.format = format;
        this.members = members;
        this.identities = identities;
    }

    /// @throws IOException if the node does not answer; it may still lead
    /// @throws ClusterException if the answer does not say who leads, or who the members are
    NodeStatus status(Placement node, Duration timeout) throws IOException {
        NodeId id = node.id();
        LeaderAnswer said = ask(node, timeout);
        if (said.meaning() != Meaning.LEADS) {
            since.remove(id);
            return NodeStatus.of(id, false, said.term(), 0);
        }
        long term =
                said.term() > 0
                        ? said.term()
                        : since.computeIfAbsent(id, it -> elections.incrementAndGet());
        NodeStatus status = NodeStatus.of(id, true, term, 0);
        return members == null ? status : addMembersTo(status, members, node, timeout);
    }

    LeaderAnswer ask(Placement node, Duration timeout) throws IOException {
        Optional<String> answer = Optional.empty();
        try {
            answer = question.ask(node, question.patience(timeout));
        } finally {
            bareOnes.note(node.id(), answer.orElse("").strip(), System.nanoTime());
        }
        if (answer.isEmpty()) {
            unclearSinceNanos.remove(node.id());
        }
        return answer.map(text -> read(text, node, System.nanoTime()))
                .orElse(new LeaderAnswer(Meaning.DOES_NOT_LEAD, 0));
    }

    /// Asks the node, and returns its whole answer without interpreting it.
    ///
    /// @throws IOException with the status or the exit code, if the query fails
    String quoteAnswer(Placement node, Duration timeout) throws IOException {
        return question.run(node, question.patience(timeout));
    }

    /// Reads the text of the answer yes. Without more, the node leads; but a text may also name the leader.
    LeaderAnswer read(String answer, Placement node, long nowNanos) {
        String text = answer.strip();
        if (text.isEmpty()) {
            return new LeaderAnswer(
                    answersWithText || !format.result().isEmpty()
                            ? Meaning.DOES_NOT_LEAD
                            : Meaning.LEADS,
                    0);
        }
        if (text.matches("[01]") && bareOnes.meanYes()) {
            text = Boolean.toString(text.equals("1"));
        }
        LeaderAnswer said = format.read(text, node, identities);
        boolean isMistake = isMistake(said.meaning(), node.id(), nowNanos);
        if (said.meaning() == Meaning.UNCLEAR && isSuccessEnough(isMistake)) {
            hasRecognizedLeader = true;
            return new LeaderAnswer(Meaning.LEADS, said.term());
        }
        if (said.meaning() == Meaning.LEADS) {
            hasRecognizedLeader = true;
            if (!text.startsWith("{")) {
                answersWithText = true;
            }
        }
        if (isMistake) {
            String advice =
                    format.result().isEmpty()
                            ? "it must say who leads, such as {\"leader\": \"%s\"}. If another field does, write  leader: {%s: …, result: /POINTER}"
                                    .formatted(node.id(), question.isUrl() ? "url" : "command")
                            : "%s must be the node's role, or the leader's name, number or address. For another kind of ID, add  id: /POINTER  to the node's own"
                                    .formatted(format.result());
            throw new ClusterException(
                    "%s answered the leader query with %s: %s"
                            .formatted(node.id(), OneLine.quote(text), advice));
        }
        return said;
    }

    /// Whether a successful answer means yes although its text is unclear. It does once a single node has given such answers for long.
    private boolean isSuccessEnough(boolean hasBeenUnclearForLong) {
        if (hasBeenUnclearForLong && unclearSinceNanos.size() == 1 && format.result().isEmpty()) {
            onlyLeadersSucceed = true;
        }
        return onlyLeadersSucceed;
    }

    /// Once the description has found a leader, an odd answer only means that this node does not lead.
    private boolean isMistake(Meaning meaning, NodeId node, long nowNanos) {
        if (hasRecognizedLeader) {
            return false;
        }
        if (meaning == Meaning.UNCLEAR) {
            return nowNanos - unclearSinceNanos.computeIfAbsent(node, first -> nowNanos)
                    > FIRST_ELECTION.toNanos();
        }
        unclearSinceNanos.remove(node);
        return meaning == Meaning.UNRELATED;
    }

    private NodeStatus addMembersTo(
            NodeStatus status, MembersSection keys, Placement leader, Duration timeout)
            throws IOException {
        if (keys.list() == null) {
            return status.withVoters(leader.members());
        }
        SortedSet<NodeId> voters = listMembers(keys.list(), leader, timeout);
        SortedSet<NodeId> learners = listLearners(keys, leader, timeout);
        voters.removeAll(learners);
        return status.withMembers(voters, learners);
    }

    private SortedSet<NodeId> listLearners(MembersSection keys, Placement leader, Duration timeout)
            throws IOException {
        if (keys.learners() == null) {
            return new TreeSet<>();
        }
        Question list = keys.learners().list();
        // A command such as grep fails if it finds none.
        String answer = list.ask(leader, list.patience(timeout)).orElse("");
        return identities.mentionedIn(answer, leader);
    }

    private SortedSet<NodeId> listMembers(Question list, Placement leader, Duration timeout)
            throws IOException {
        String answer =
                list.ask(leader, list.patience(timeout))
                        .filter(text -> text.chars().anyMatch(Character::isLetterOrDigit))
                        .orElseThrow(() -> new IOException("the leader lists no members"));
        SortedSet<NodeId> named = identities.mentionedIn(answer, leader);
        if (named.isEmpty()) {
            throw new ClusterException(
                    "%s listed the members as %s: the list must contain their names, such as %s, or their addresses"
                            .formatted(leader.id(), OneLine.quote(answer), leader.id()));
        }
        return named;
    }

    boolean changeMembers() {
        return members != null;
    }

    MembersSection members() {
        return Objects.requireNonNull(members);
    }

    /// Requests a change once, and returns whether it has succeeded. A learner that is to be added is promoted.
    ///
    /// @param leader as seen from this machine
    boolean change(Placement leader, Change change, Duration timeout) throws IOException {
        return switch (change) {
            case Change.Add(NodeId node, Address address) ->
                    run(selectAddition(leader, node, timeout), leader, node, address, timeout);
            case Change.Remove(NodeId node) -> run(members().remove(), leader, node, null, timeout);
            case Change.Transfer(NodeId to) -> run(members().transfer(), leader, to, null, timeout);
        };
    }

    boolean addLearner(Placement leader, Change.Add addition, Duration timeout) throws IOException {
        return run(members().add(), leader, addition.node(), addition.address(), timeout);
    }

    boolean demote(Placement leader, NodeId voter, Duration timeout) throws IOException {
        MembersSection.Learners learners = members().learners();
        return learners != null && run(learners.demote(), leader, voter, null, timeout);
    }

    private @Nullable MemberOperation selectAddition(
            Placement leader, NodeId node, Duration timeout) throws IOException {
        MembersSection.Learners learners = members().learners();
        return learners != null
                        && learners.promote() != null
                        && listLearners(members(), leader, timeout).contains(node)
                ? learners.promote()
                : members().add();
    }

    private boolean run(
            @Nullable MemberOperation operation,
            Placement leader,
            NodeId node,
            @Nullable Address peer,
            Duration timeout)
            throws IOException {
        return operation != null
                && operation.run(at(question.commands().seen(leader), node, peer), leader, timeout);
    }

    /// The place of a node with its addresses for others.
    ///
    /// @param peer null: as it was
    private Placement at(Placement leader, NodeId node, @Nullable Address peer) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>(leader.addresses());
        SortedMap<String, Address> fromHere = addresses.getOrDefault(node, NONE);
        addresses.putAll(identities.inside());
        SortedMap<String, Address> own = new TreeMap<>(addresses.getOrDefault(node, NONE));
        if (peer != null) {
            own.put(TestedSystem.PEER, peer);
        }
        addresses.put(node, own);
        Path folder = leader.directory().resolveSibling(node.name());
        SortedSet<NodeId> members = leader.members();
        return new Placement(
                node, members, addresses, fromHere, folder, null, false, false, leader.wipes());
    }
}
