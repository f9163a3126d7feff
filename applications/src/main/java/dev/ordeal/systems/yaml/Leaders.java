package dev.ordeal.systems.yaml;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out who leads by asking each node whether it does, and changes the members by commands.
///
/// An isolated leader does not know yet that another was elected. If the answers contain no term, each node that begins to lead gets
/// the next number instead, so that the latest leader counts.
final class Leaders {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SortedMap<String, Address> NONE = Collections.emptySortedMap();

    /// The answers no.
    private static final Pattern NO =
            Pattern.compile(
                    "(?i)\\b(false|no|not|none|null|unknown|follower|candidate|learner|observer|replica|secondary"
                            + "|standby|slave|backup)\\b");

    /// An empty value as programs print it: `""`, `[]`, `-`, `<nil>`.
    private static final Pattern EMPTY =
            Pattern.compile("[\\p{Punct}\\s]*(nil|undefined)?\\p{Punct}*");

    private static final Pattern ADDRESS = Pattern.compile("[\\w.-]+:\\d+|\\[[0-9a-f:]+]:\\d+");

    /// The fields of a JSON object that say who leads, by their names without dashes and in small letters.
    private static final List<String> FIELDS = List.of("leader", "isleader", "role", "state");

    private final Question question;
    private final @Nullable Members members;
    private final Map<NodeId, SortedMap<String, Address>> inside = new ConcurrentHashMap<>();
    private final AtomicLong elections = new AtomicLong();
    private final Map<NodeId, Long> since = new ConcurrentHashMap<>();

    /// Whether a leader has answered with a text. Until then the status or the exit code alone counts as yes.
    private volatile boolean answersWithText;

    /// @param list asks the leader; its answer contains the names or the addresses of all members
    /// @param transfer the command that makes a member the leader; empty: there is none
    record Members(
            Question list, List<Template> add, List<Template> remove, List<Template> transfer) {}

    /// @param members null: they cannot be changed
    Leaders(Question question, @Nullable Members members) {
        this.question = question;
        this.members = members;
    }

    /// Notes the addresses of a node as it knows them, which may be others than from this machine.
    void launched(Placement node) {
        SortedMap<String, Address> own = node.addresses().get(node.id());
        if (own != null) {
            inside.put(node.id(), own);
        }
    }

    /// @throws IOException if the node does not answer; it may still lead
    /// @throws ClusterException if the answer does not say who leads, or who the members are
    NodeStatus status(Placement node, Duration timeout) throws IOException {
        NodeId id = node.id();
        NodeStatus said =
                question.ask(node, question.patience(timeout))
                        .map(answer -> read(answer, node))
                        .orElse(NodeStatus.of(id, false, 0, 0));
        if (!said.leads()) {
            since.remove(id);
            return said;
        }
        long term =
                said.term() > 0
                        ? said.term()
                        : since.computeIfAbsent(id, it -> elections.incrementAndGet());
        NodeStatus status = NodeStatus.of(id, true, term, 0);
        return members == null ? status : status.withVoters(voters(members.list, node, timeout));
    }

    /// Reads the text of the answer yes. Without more, the node leads; but a text may also name the leader.
    NodeStatus read(String answer, Placement node) {
        String text = answer.strip();
        if (text.isEmpty()) {
            return NodeStatus.of(node.id(), !answersWithText, 0, 0);
        }
        if (!text.startsWith("{")) {
            boolean leads = leads(text, node);
            if (leads) {
                answersWithText = true;
            }
            return NodeStatus.of(node.id(), leads, 0, 0);
        }
        try {
            JsonNode json = JSON.readTree(text);
            for (String name : FIELDS) {
                JsonNode value = field(json, name);
                if (!value.isMissingNode()) {
                    String said = value.isValueNode() ? value.asText() : value.toString();
                    boolean leads = leads(said, node);
                    return NodeStatus.of(node.id(), leads, field(json, "term").asLong(), 0);
                }
            }
        } catch (JsonProcessingException e) {
            // The message below covers it.
        }
        throw new ClusterException(
                "%s answered the leader query with %s: it must say who leads, such as {\"leader\": \"%s\"}"
                        .formatted(node.id(), shortened(text), node.id()));
    }

    private static String shortened(String answer) {
        String text = answer.strip();
        return text.length() > 80 ? text.substring(0, 80) + "…" : text;
    }

    private static JsonNode field(JsonNode json, String name) {
        return json.properties().stream()
                .filter(field -> field.getKey().replaceAll("[_-]", "").equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private boolean leads(String text, Placement node) {
        Set<NodeId> named = named(text, node);
        if (!named.isEmpty()) {
            return named.contains(node.id());
        }
        // Followers may know the leader's address only through a proxy.
        return !ADDRESS.matcher(text).find()
                && !EMPTY.matcher(text).matches()
                && !NO.matcher(text).find();
    }

    /// The nodes whose names or addresses are in a text.
    private SortedSet<NodeId> named(String text, Placement node) {
        SortedSet<NodeId> named = new TreeSet<>();
        node.addresses()
                .forEach((id, ports) -> {
                    Stream<Address> addresses =
                            Stream.concat(
                                    ports.values().stream(),
                                    inside.getOrDefault(id, NONE).values().stream());
                    if (contains(text, id.name())
                            || addresses.anyMatch(address -> contains(text, address.toString()))) {
                        named.add(id);
                    }
                });
        return named;
    }

    /// Whether the word is there, and not only as a part of a longer one.
    private static boolean contains(String text, String word) {
        String alone = "(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w-]|\\.\\w)";
        return Pattern.compile(alone).matcher(text).find();
    }

    private SortedSet<NodeId> voters(Question list, Placement leader, Duration timeout)
            throws IOException {
        String answer =
                list.ask(leader, list.patience(timeout))
                        .filter(text -> text.chars().anyMatch(Character::isLetterOrDigit))
                        .orElseThrow(() -> new IOException("the leader lists no members"));
        SortedSet<NodeId> named = named(answer, leader);
        if (named.isEmpty()) {
            throw new ClusterException(
                    "%s listed the members as %s: the list must contain their names, such as %s, or their addresses"
                            .formatted(leader.id(), shortened(answer), leader.id()));
        }
        return named;
    }

    boolean changeMembers() {
        return members != null;
    }

    boolean transfers() {
        return members != null && !members.transfer.isEmpty();
    }

    boolean change(Placement leader, Change change, Duration timeout) throws IOException {
        Members commands = Objects.requireNonNull(members);
        return switch (change) {
            case Change.Add(NodeId node, Address address) ->
                    run(commands.add, leader, at(leader, node, address), timeout);
            case Change.Remove(NodeId node) ->
                    run(commands.remove, leader, at(leader, node, null), timeout);
            case Change.Transfer(NodeId to) ->
                    transfers() && run(commands.transfer, leader, at(leader, to, null), timeout);
        };
    }

    private boolean run(List<Template> command, Placement leader, Placement node, Duration timeout)
            throws IOException {
        List<String> words = command.stream().map(word -> word.fill(node, leader)).toList();
        return Question.answer(words, question.commands().asClient(words, Map.of(), timeout))
                .isPresent();
    }

    /// The place of a node with its addresses for others.
    ///
    /// @param peer null: as it was
    private Placement at(Placement leader, NodeId node, @Nullable Address peer) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>(leader.addresses());
        SortedMap<String, Address> fromHere = addresses.getOrDefault(node, NONE);
        addresses.putAll(inside);
        SortedMap<String, Address> own = new TreeMap<>(addresses.getOrDefault(node, NONE));
        if (peer != null) {
            own.put(TestedSystem.PEER, peer);
        }
        addresses.put(node, own);
        Path folder = leader.directory().resolveSibling(node.name());
        SortedSet<NodeId> members = leader.members();
        return new Placement(node, members, addresses, fromHere, folder, null, false, false);
    }
}
