package dev.ordeal.checker.progress;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeRule;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The part of progress that clients cannot see: after healing, every running node catches up with the log.
final class Followers {
    /// Entries that were applied this shortly before the end may still be on their way to other nodes.
    private static final long GRACE_NANOS = 1_000_000_000L;

    /// A node that has installed a snapshot logs nothing until the next write, and some of its lines may be lost.
    private static final int FURTHER_WRITES = 10;

    /// If output is buffered, another node must have filled its buffer this often.
    private static final int FURTHER_FLUSHES = 5;

    final List<Evidence> violated = new ArrayList<>();
    final List<String> open = new ArrayList<>();

    /// The nodes that are behind, but had too little time or too few writes to show whether they catch up.
    private final List<String> doubts = new ArrayList<>();

    private final History history;
    private final Expectations expectations;
    private final ClusterFacts facts;
    private final long healedNanos;
    private final boolean applies;

    Followers(RunRecord run, long healedNanos) {
        this.history = run.history();
        this.expectations = run.expectations();
        this.facts = run.facts();
        this.healedNanos = healedNanos;
        this.applies =
                facts.supports(NodeRule.CATCH_UP)
                        && (facts.isComplete() || facts.nodes().size() > 1);
        if (applies) {
            check();
        }
    }

    /// The end of the sentence of a valid finding.
    String agreement() {
        return applies ? ", and its nodes agree" : "";
    }

    /// Makes a valid finding undecided if it is unknown whether a node catches up.
    Finding review(Finding finding) {
        return doubts.isEmpty() ? finding : finding.withDoubt(doubts.getFirst());
    }

    private void check() {
        long endNanos =
                history.hasEnded() ? history.enteredNanos(RunPhase.END) : history.endNanos();
        Applied due = furthestAt(facts.isComplete() ? endNanos - GRACE_NANOS : healedNanos);
        Set<String> down = down();
        List<String> silent = new ArrayList<>();
        // If only one service has entries, any of the others may be a replica.
        for (NodeStreams node : facts.replicas().size() > 1 ? facts.replicas() : facts.nodes()) {
            if (down.contains(node.node())) {
                continue;
            }
            if (facts.isComplete()) {
                if (due != null && lastIndex(node) < due.index()) {
                    addBehind(node, due, "more than 1 s before the end");
                }
            } else if (node.applied().isEmpty()) {
                silent.add(node.node());
            } else {
                checkFurtherWrites(node, due);
            }
        }
        if (!silent.isEmpty()) {
            open.add(
                    "%s logged no applied entry, and may never have joined the cluster: check the join step, the pattern of applied, and that output is not buffered"
                            .formatted(String.join(", ", silent)));
        }
    }

    /// A log may lack lines, so a node is only behind if it stays silent during many writes that others apply.
    private void checkFurtherWrites(NodeStreams node, @Nullable Applied due) {
        Applied last = node.applied().getLast();
        long silentSince = Math.max(healedNanos, last.nanos() - expectations.originNanos());
        if (hadTimeAndWrites(last, silentSince)) {
            addBehind(
                    node,
                    Objects.requireNonNull(furthestAt(Long.MAX_VALUE)),
                    "after %s further writes in the healed cluster"
                            .formatted(writesSince(silentSince).getCount()));
        } else if (due != null && last.index() < due.index()) {
            String lag =
                    "the log of %s ends at index %s, although %s had applied index %s before healing"
                            .formatted(node.node(), last.index(), due.node(), due.index());
            if (hadTimeAndWrites(last, healedNanos)) {
                open.add(lag + ": it was still catching up");
            } else {
                doubts.add(
                        lag
                                + ": too few entries followed to tell whether it catches up. Read its log, and let it log each entry unbuffered");
            }
        }
    }

    private boolean hadTimeAndWrites(Applied last, long sinceNanos) {
        LongSummaryStatistics writes = writesSince(sinceNanos);
        return writes.getCount() >= FURTHER_WRITES
                && writes.getMax() - sinceNanos >= expectations.progressNanos() / 2
                && facts.nodes().stream()
                        .anyMatch(other ->
                                flushes(other, last.index(), sinceNanos) >= FURTHER_FLUSHES);
    }

    /// The times at which acknowledged writes began.
    private LongSummaryStatistics writesSince(long nanos) {
        return IntStream.range(0, history.size())
                .filter(i -> history.invokedNanos(i) >= nanos && history.outcome(i) == Outcome.OK)
                .filter(i -> !Operation.reads(history.f(i), history.argument(i)))
                .mapToLong(history::invokedNanos)
                .summaryStatistics();
    }

    private long flushes(NodeStreams node, long afterIndex, long sinceNanos) {
        return node.applied().stream()
                .filter(entry -> entry.index() > afterIndex)
                .mapToLong(entry -> entry.nanos() - expectations.originNanos())
                .filter(nanos -> nanos > sinceNanos)
                .distinct()
                .count();
    }

    private @Nullable Applied furthestAt(long nanos) {
        return facts.nodes().stream()
                .flatMap(node -> node.applied().stream())
                .filter(entry -> entry.nanos() - expectations.originNanos() <= nanos)
                .max(Comparator.comparingLong(Applied::index))
                .orElse(null);
    }

    /// The records are in the order of writing, and a node never goes back while it runs.
    private static long lastIndex(NodeStreams node) {
        return node.applied().isEmpty() ? 0 : node.applied().getLast().index();
    }

    private void addBehind(NodeStreams node, Applied furthest, String when) {
        String nothing = "applied nothing after index " + lastIndex(node);
        NodeFact last =
                node.applied().isEmpty()
                        ? new NodeFact(node.node(), 0, 0, 0, nothing)
                        : NodeFact.of(node.applied().getLast(), nothing);
        violated.add(
                new Evidence(
                        "%s ended at index %s, but %s had applied index %s %s%s"
                                .formatted(
                                        node.node(),
                                        last.index(),
                                        furthest.node(),
                                        furthest.index(),
                                        when,
                                        explainRemoval(node.node())),
                        List.of(),
                        List.of(last, NodeFact.of(furthest, "applied index " + furthest.index()))));
    }

    /// Returns the end of the sentence for a node that is behind because it has not returned from its removal; otherwise nothing.
    private String explainRemoval(String node) {
        boolean wasRemoved =
                MemberRequest.allIn(history).stream()
                        .anyMatch(request ->
                                request.node().equals(node) && request.role() == Role.REMOVED);
        boolean isUnlisted =
                history.nemesis().reversed().stream()
                        .flatMap(event -> MembersSeen.of(event).stream())
                        .filter(seen -> seen.leader() != null)
                        .limit(1)
                        .anyMatch(seen -> seen.roleOf(node) == Role.REMOVED);
        return wasRemoved && isUnlisted
                ? "; it was removed, and could not be added again. If a removed node must be wiped first, add rejoins_with_data: false under members"
                : "";
    }

    /// The nodes that have not recovered from every strike that hit them.
    private Set<String> down() {
        Map<Object, List<String>> byStrike = new HashMap<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected injected) {
                byStrike.put(injected.fault().strike(), new ArrayList<>(injected.nodes()));
            } else if (event instanceof NemesisEvent.FaultLifted lifted) {
                byStrike.getOrDefault(lifted.fault().strike(), new ArrayList<>())
                        .removeAll(lifted.nodes());
            }
        }
        return byStrike.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }
}
