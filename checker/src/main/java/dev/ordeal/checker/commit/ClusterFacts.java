package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What is known about the nodes of a run, from their own records or from their logs, and which [rules][NodeRule] that
/// is enough for. Not thread-safe.
public final class ClusterFacts {
    private final History history;
    private final List<NodeStreams> nodes;
    private final boolean isComplete;
    private final long originNanos;
    private final Map<FactKind, Boolean> kinds = new EnumMap<>(FactKind.class);
    private @Nullable LoggedWrites writes;
    private @Nullable Committed log;
    private @Nullable Applied garbled;

    private ClusterFacts(
            History history, List<NodeStreams> nodes, boolean isComplete, long originNanos) {
        this.history = history;
        this.nodes = nodes;
        this.isComplete = isComplete;
        this.originNanos = originNanos;
    }

    public static ClusterFacts recorded(History history, List<NodeStreams> nodes) {
        return new ClusterFacts(history, nodes, true, 0);
    }

    /// The facts from lines of the logs.
    ///
    /// @param originNanos the clock of the facts at time 0 of the history
    public static ClusterFacts logged(History history, List<NodeStreams> nodes, long originNanos) {
        TornLines lines = new TornLines(history, nodes, originNanos);
        ClusterFacts facts = new ClusterFacts(history, lines.wholeFacts(), false, originNanos);
        facts.garbled = lines.garbled().orElse(null);
        return facts;
    }

    /// An entry that was left out because its line ran into other output, although nothing explains that.
    public Optional<Applied> garbled() {
        return Optional.ofNullable(garbled);
    }

    History history() {
        return history;
    }

    public List<NodeStreams> nodes() {
        return nodes;
    }

    /// Whether whatever has no fact did not happen. Lines of a log may be lost, and snapshots have none.
    public boolean isComplete() {
        return isComplete;
    }

    /// The nodes that should keep the log.
    public List<NodeStreams> replicas() {
        return nodes.stream()
                .filter(node -> isComplete || isReplica(node.node(), !node.applied().isEmpty()))
                .toList();
    }

    /// Named services may have other jobs than keeping the log.
    public static boolean isReplica(String node, boolean hasLoggedEntry) {
        return hasLoggedEntry || node.matches("n\\d+");
    }

    public Committed log() {
        if (log == null) {
            log =
                    isComplete
                            ? new Committed(history, nodes)
                            : new Committed(
                                    history, nodes, writes()::idOfOperation, writes()::idOfEntry);
        }
        return log;
    }

    LoggedWrites writes() {
        if (writes == null) {
            writes = new LoggedWrites(history, nodes, originNanos);
        }
        return writes;
    }

    public boolean supports(NodeRule rule) {
        return isComplete || rule.needs.stream().allMatch(this::has);
    }

    private boolean has(FactKind kind) {
        return kinds.computeIfAbsent(kind, this::isLogged);
    }

    private boolean isLogged(FactKind kind) {
        return switch (kind) {
            case ENTRIES -> hasEntry(entry -> true);
            case ENTRY_TERMS -> hasEntry(Applied::hasTerm);
            case WRITES -> hasEntry(entry -> writes().idOfEntry(entry) != null);
            case EFFECTS -> hasEntry(entry -> Applied.NO_DUPLICATE.equals(entry.result()));
            case LEADERS -> hasEvent(ClusterFacts::leads);
            case TERMS -> hasEvent(event -> event.currentTerm() >= 0 && !leads(event));
            case VOTES -> hasEvent(NodeEvent.Vote.class::isInstance);
            case STARTS -> hasEvent(NodeEvent.Started.class::isInstance);
            case COMPLETE -> false;
        };
    }

    public static boolean leads(NodeEvent event) {
        return event instanceof NodeEvent.Role role && role.leads();
    }

    private boolean hasEntry(Predicate<Applied> test) {
        return nodes.stream().anyMatch(node -> node.applied().stream().anyMatch(test));
    }

    private boolean hasEvent(Predicate<NodeEvent> test) {
        return nodes.stream().anyMatch(node -> node.events().stream().anyMatch(test));
    }

    /// Whether the run should have shown such a fact. Many nodes log what they have recovered only after a restart.
    private boolean wasDue(FactKind kind) {
        return kind != FactKind.STARTS
                || history.nemesis(NemesisEvent.FaultInjected.class)
                        .anyMatch(strike -> strike.effects().takesDown());
    }

    /// For each single addition to the description that would give further rules, a sentence that names them.
    public List<String> hints() {
        Map<FactKind, List<String>> rules = new EnumMap<>(FactKind.class);
        for (NodeRule rule : NodeRule.values()) {
            List<FactKind> missing =
                    rule.needs.stream().filter(kind -> !isComplete && !has(kind)).toList();
            if (missing.size() == 1
                    && missing.getFirst().example != null
                    && wasDue(missing.getFirst())) {
                rules.computeIfAbsent(missing.getFirst(), kind -> new ArrayList<>())
                        .add(rule.statement());
            }
        }
        return rules.entrySet().stream()
                .map(hint ->
                        "to check that %s, add to an invariant  %s"
                                .formatted(
                                        String.join(" and ", hint.getValue()),
                                        hint.getKey().example))
                .toList();
    }
}
