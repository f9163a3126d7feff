package dev.ordeal.checker.commit;

import static java.util.Comparator.comparingLong;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Committed.Command;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Checks that the nodes applied one log, and that this log agrees with the responses to clients (Raft §5.4.3, State Machine
/// Safety). All nodes and restarts have one entry for each index, terms that never decrease, no gaps, and equal digests. The log
/// contains every acknowledged write exactly once and no failed write, in an order that respects the clients' real time. A
/// restarted node still has what it had applied, because its stored copy made the entry committed. [MembershipRules] and
/// [QuorumRules] check how leaders change the members and commit, because mistakes there rarely cause damage within one run.
///
/// If the state of a node comes from a snapshot, it records an entry of kind `snapshot` with the index and term of the last
/// included entry and the digest of the state (§7). It represents all entries up to there, and must equal the state of nodes that
/// applied them. Until its next restart, a node may only move forward by a snapshot.
///
/// Each rule applies only if the run has [the facts that it needs][NodeRule].
public final class CommitRules {
    /// The rule that is broken if an acknowledged write is gone.
    public static final String ACKNOWLEDGED = "every acknowledged write is committed";

    /// The rule that is broken if a leader counted a node that had not stored an entry. It needs the records of all nodes.
    public static final String STORED = "a majority stores what a leader commits";

    public static final String ONCE = "a command takes effect once";
    private static final String REAL_TIME = "commit order keeps real time";
    public static final String FAILED = "no failed write is committed";
    public static final String AS_ASKED = "what is committed is what was asked";

    /// The rules that compare the log with what clients asked and were told.
    public static final Set<String> ABOUT_CLIENTS =
            Set.of(ACKNOWLEDGED, ONCE, REAL_TIME, FAILED, AS_ASKED);

    private static final int BYTES_AN_ENTRY = 250;

    private final ClusterFacts facts;
    private final History history;
    private final Committed log;
    private final Budget budget;
    private final Breaches breaches;

    /// Those that were met so far, in the order of nodes and restarts.
    private final List<Applied> snapshots = new ArrayList<>();

    private CommitRules(ClusterFacts facts, Budget budget, Breaches breaches) {
        this.facts = facts;
        this.history = facts.history();
        this.log = facts.log();
        this.budget = budget;
        this.breaches = breaches;
    }

    /// Adds the violations to `breaches`, under a bound.
    ///
    /// @throws Exhausted when the bound is reached; earlier violations have been added
    public static void check(ClusterFacts facts, Budget budget, Breaches breaches) {
        CommitRules rules = new CommitRules(facts, budget, breaches);
        List<NodeStreams> nodes = Machines.of(facts.nodes());
        for (NodeStreams node : nodes) {
            rules.lives(node);
            if (facts.supports(NodeRule.NO_GAP)) {
                rules.recoveries(node);
            }
            if (facts.supports(NodeRule.QUORUMS)) {
                rules.leaderships(node);
            }
        }
        rules.snapshotsAreWhatTheLogMade();
        if (facts.supports(NodeRule.ORDERED_TERMS)) {
            rules.termsNeverFall();
        }
        // Parts of logs that contradict each other do not add up to one log in which to look for
        // writes.
        if (facts.supports(NodeRule.ACKNOWLEDGED)
                && (facts.isComplete() || breaches.first().isEmpty())) {
            rules.clients();
        }
        // These come last: they explain how damage is caused, and the rules before them show the
        // damage.
        if (facts.supports(NodeRule.QUORUMS)) {
            nodes.forEach(node -> MembershipRules.check(node, budget, breaches));
            QuorumRules.check(nodes, budget, breaches);
        }
    }

    static NodeFact fact(Applied entry) {
        String how = entry.isSnapshot() ? "went on from a " : "applied ";
        return NodeFact.of(entry, how + entry.entry().words());
    }

    private void lives(NodeStreams node) {
        int life = 0;
        long last = 0;
        long highest = 0;
        boolean seesGaps = facts.supports(NodeRule.NO_GAP);
        for (Applied entry : node.applied()) {
            budget.step();
            boolean snapshot = entry.isSnapshot();
            if (entry.incarnation() != life) {
                if (entry.index() > highest + 1 && !snapshot && seesGaps) {
                    String when = life == 0 ? "" : " after its restart";
                    breaches.add(
                            "no gap: %s began to apply at index %s%s, but index %s was never applied by it",
                            node.node(), entry.index(), when, highest + 1, fact(entry));
                }
                life = entry.incarnation();
            } else if (entry.index() != last + 1 && !snapshot && seesGaps) {
                breaches.add(
                        "no gap: %s applied index %s after index %s",
                        node.node(), entry.index(), last, fact(entry));
            } else if (entry.index() <= last && snapshot) {
                breaches.add(
                        "a snapshot never takes a node back: %s had applied index %s when it installed a snapshot that ends at index %s",
                        node.node(), last, entry.index(), fact(entry));
            }
            last = entry.index();
            highest = Math.max(highest, last);
            if (snapshot) {
                snapshots.add(entry);
            } else {
                compare(entry);
            }
        }
    }

    /// Before a node applies an entry, the entry is on its disk. So after a restart the node finds it, in its log or in a snapshot.
    private void recoveries(NodeStreams node) {
        BinaryOperator<Applied> further = BinaryOperator.maxBy(comparingLong(Applied::index));
        NavigableMap<Integer, Applied> furthestByLife = new TreeMap<>();
        budget.steps(node.applied().size());
        node.applied().forEach(entry -> furthestByLife.merge(entry.incarnation(), entry, further));
        for (NodeEvent event : node.events()) {
            if (!(event instanceof NodeEvent.Started started)
                    || started.lastIndex() == NodeEvent.Started.UNKNOWN) {
                continue;
            }
            budget.steps(furthestByLife.size());
            Applied furthest =
                    furthestByLife.headMap(started.incarnation()).values().stream()
                            .reduce(further)
                            .orElse(null);
            if (furthest != null && started.lastIndex() < furthest.index()) {
                int life = started.incarnation();
                long end = started.lastIndex();
                String found = "started with a log that ends at index " + end;
                breaches.add(
                        "what was applied outlives a restart: %s had applied index %s in its life %s, but its life %s found a log that ends at index %s",
                        node.node(),
                        furthest.index(),
                        furthest.incarnation(),
                        life,
                        end,
                        evidence(furthest),
                        new NodeFact(
                                node.node(),
                                life,
                                end,
                                started.lastTerm(),
                                found,
                                started.nanos()));
            }
        }
    }

    /// A leader commits older entries only together with one of its own term (Raft §5.4.2), and a node applies committed entries
    /// before it does anything else. So the last entry that a node applied while it was leader is of that term. This uses the
    /// node's own clock, and only if it separates the entries before the end of the leadership from later ones.
    private void leaderships(NodeStreams node) {
        for (int i = 0; i + 1 < node.events().size(); i++) {
            NodeEvent end = node.events().get(i + 1);
            if (!(node.events().get(i) instanceof NodeEvent.Role leads)
                    || !leads.leads()
                    || end.incarnation() != leads.incarnation()) {
                continue;
            }
            budget.step();
            Applied last = node.lastApplied(leads, end.nanos());
            boolean blurred = !Objects.equals(last, node.lastApplied(leads, end.nanos() + 1));
            if (last != null && !blurred && last.term() != leads.term()) {
                breaches.add(
                        "a leader commits by an entry of its own term: %s led term %s and applied up to index %s, of term %s, but nothing of its own term",
                        node.node(), leads.term(), last.index(), last.term(), evidence(last));
            }
        }
    }

    /// If no node recorded the entry itself, the snapshots that end there are compared.
    private void snapshotsAreWhatTheLogMade() {
        Map<Long, Applied> firstAt = new HashMap<>();
        for (Applied snapshot : snapshots) {
            budget.step();
            Applied entry = log.at(snapshot.index());
            Applied known = entry != null ? entry : firstAt.putIfAbsent(snapshot.index(), snapshot);
            if (known != null) {
                Divergence.of(known, snapshot).ifPresent(this::add);
            }
        }
    }

    private void compare(Applied entry) {
        Applied known = log.at(entry.index());
        if (known == null || known.equals(entry)) {
            budget.take(BYTES_AN_ENTRY);
            return;
        }
        Divergence.of(known, entry).ifPresent(this::add);
    }

    private void add(Divergence divergence) {
        breaches.add(
                divergence.rule() + ": %s",
                divergence.sentence(),
                evidence(divergence.one(), divergence.other()));
    }

    /// The breach at the lowest index where the nodes' records differ. [#check] goes node by node and keeps only a few cases, so it may
    /// lack this one.
    public static Optional<Breaches.Breach> firstDivergence(ClusterFacts facts, Budget budget) {
        CommitRules rules = new CommitRules(facts, budget, new Breaches(facts.history()));
        Divergence.first(facts.nodes()).ifPresent(rules::add);
        return rules.breaches.first().stream().findFirst();
    }

    /// The records of entries, and the operations that asked for them.
    private List<Object> evidence(Applied... entries) {
        List<Object> evidence = new ArrayList<>();
        for (Applied entry : entries) {
            evidence.add(fact(entry));
            Command command = log.in(entry);
            if (command != null && command.operation >= 0) {
                evidence.add(breaches.the(command.operation));
            }
        }
        return evidence;
    }

    private void termsNeverFall() {
        Applied before = null;
        for (Applied entry : log.entries()) {
            budget.step();
            if (!entry.hasTerm()) {
                continue;
            }
            if (before != null && entry.term() < before.term()) {
                breaches.add(
                        "terms never fall along the index: index %s has term %s, but index %s before it has term %s",
                        entry.index(),
                        entry.term(),
                        before.index(),
                        before.term(),
                        evidence(before, entry));
            }
            before = entry;
        }
    }

    private void clients() {
        WriteSearch search = facts.isComplete() ? null : new WriteSearch(facts, budget);
        if (facts.supports(NodeRule.ONCE)) {
            commandsOfLog(search);
        }
        commandsOfClients(search);
    }

    /// @param search null if the log is complete
    private void commandsOfLog(@Nullable WriteSearch search) {
        boolean knowsRequests = facts.supports(NodeRule.AS_REQUESTED);
        int latest = -1;
        Applied latestEntry = null;
        for (int place = 0; place < log.entries().size(); place++) {
            budget.step();
            Applied entry = log.entries().get(place);
            Command command = log.ofEntry(place);
            if (command == null) {
                continue;
            }
            int operation = command.operation;
            if (entry.applied()) {
                if (command.effect <= place
                        && (search == null || search.isRepeatedBy(operation, entry))) {
                    Applied former = Objects.requireNonNull(command.effective);
                    breaches.add(
                            ONCE + ": %s took effect at index %s and again at index %s",
                            entry.entry().words(),
                            former.index(),
                            entry.index(),
                            evidence(former, entry));
                    continue;
                }
                if (operation >= 0 && knowsRequests) {
                    reported(entry, operation);
                }
            }
            boolean first = entry.equals(command.first);
            if (operation < 0 || !first || !knowsRequests) {
                continue;
            }
            if (latestEntry != null && history.returnRank(operation) < history.invokeRank(latest)) {
                breaches.add(
                        REAL_TIME
                                + ": %s was acknowledged before %s was invoked, but was committed behind it, at index %s after index %s",
                        breaches.the(operation),
                        breaches.the(latest),
                        entry.index(),
                        latestEntry.index(),
                        fact(latestEntry),
                        fact(entry));
            }
            if (latestEntry == null || history.invokeRank(operation) > history.invokeRank(latest)) {
                latest = operation;
                latestEntry = entry;
            }
        }
    }

    /// @param search null if the log is complete
    private void commandsOfClients(@Nullable WriteSearch search) {
        boolean knowsRequests = facts.supports(NodeRule.AS_REQUESTED);
        for (int i = 0; i < history.size(); i++) {
            budget.step();
            Command command = log.ofOperation(i);
            if (command == null) {
                continue;
            }
            Object client = breaches.the(i);
            Applied entry = command.effective;
            Applied any = command.first;
            if (history.outcome(i) == Outcome.FAILED && entry != null && knowsRequests) {
                breaches.add(
                        FAILED + ": %s failed (%s), but it took effect at index %s",
                        client,
                        history.error(i),
                        entry.index(),
                        fact(entry));
            } else if (history.outcome(i) == Outcome.OK && any == null) {
                if (search == null) {
                    missing(i);
                } else {
                    missing(i, search);
                }
            } else if (history.outcome(i) == Outcome.OK && any != null && entry == null) {
                String had =
                        "index %s had no effect on %s: %s"
                                .formatted(any.index(), any.node(), any.entry().result());
                breaches.add(
                        ACKNOWLEDGED + ": %s was acknowledged as done, but %s",
                        client,
                        had,
                        fact(any));
            }
        }
    }

    /// An acknowledged operation is not in the log. If the nodes disagree, some of them may still have applied it.
    private void missing(int operation) {
        List<Applied> records = log.displaced(history.command(operation));
        if (records.isEmpty()) {
            breaches.add(
                    ACKNOWLEDGED + ": %s was acknowledged, but no node ever applied it",
                    breaches.the(operation));
            return;
        }
        Applied kept = records.getFirst();
        Applied instead = Objects.requireNonNull(log.at(kept.index()));
        breaches.add(
                ACKNOWLEDGED + ": %s was acknowledged; %s",
                breaches.the(operation),
                new Divergence(kept, instead).sentence(),
                fact(kept),
                fact(instead));
    }

    private void missing(int operation, WriteSearch search) {
        search.proveAbsent(operation)
                .ifPresent(window ->
                        breaches.add(
                                ACKNOWLEDGED
                                        + ": %s was acknowledged, but is in no node's log: it belongs between the indexes %s and %s, and the logs have no gap there",
                                breaches.the(operation),
                                window.before().index(),
                                window.after().index(),
                                fact(window.before()),
                                fact(window.after())));
    }

    /// A committed command must equal the client's request.
    private void reported(Applied applied, int operation) {
        Applied.Entry entry = applied.entry();
        boolean plain =
                Set.of("write", "append", "declare", "increment").contains(history.f(operation));
        Object key = history.key(operation);
        boolean sameKey =
                entry.key() == null || key == null || String.valueOf(key).equals(entry.key());
        String asked = String.valueOf(history.argument(operation));
        boolean sameValue =
                entry.value() == null
                        || entry.value() instanceof List<?>
                        || asked.equals(String.valueOf(entry.value()));
        if (!sameKey || (plain && !sameValue)) {
            breaches.add(
                    AS_ASKED + ": %s was committed as %s at index %s",
                    breaches.the(operation),
                    entry.words(),
                    entry.index(),
                    fact(applied));
        }
    }
}
