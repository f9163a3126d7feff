package dev.ordeal.checker.nodes;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Damage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Severity;
import dev.ordeal.checker.Titles;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.commit.Breaches.Breach;
import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeRule;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.commit.WriteCounts;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The checks of the facts about nodes: `commit` and `election`.
public final class NodeChecks {
    public static final String COMMIT = "commit";
    public static final String ELECTION = "election";

    private static final String NO_LINE = "no line in the nodes' logs matched the pattern of ";

    /// The operations of the built-in workloads that every replicated log must contain.
    private static final Set<String> WRITES =
            Set.of("write", "cas", "append", "add", "enqueue", "increment", "transfer");

    /// A system may batch writes into one entry. So many entries are a comparison however many writes each of them holds.
    private static final int ENOUGH_ENTRIES = 100;

    private static final int MAX_WRITES_PER_ENTRY = 10;

    private NodeChecks() {}

    public static Finding commit(RunRecord run, ClusterFacts facts, Budget budget) {
        if (!facts.nodes().isEmpty() && !facts.supports(NodeRule.ONE_LOG)) {
            return Finding.undecided(COMMIT, NO_LINE + "applied");
        }
        Overlap overlap = overlap(facts);
        Compared compared =
                Compared.of(overlap.indexes, Unit.INDEX).and(overlap.nodes.size(), Unit.NODE);
        String kept =
                facts.isComplete()
                        ? "%s applied the same log of %s, which agrees with the clients' results"
                        : "the logs of %s agree on the %s that several of them name";
        Finding finding =
                nodes(
                        COMMIT,
                        run.history(),
                        facts.nodes(),
                        found -> CommitRules.check(facts, budget, found),
                        () -> CommitRules.firstDivergence(facts, budget),
                        kept.formatted(compared.words(Unit.NODE), compared.words(Unit.INDEX)),
                        compared);
        if (facts.isComplete()) {
            return finding;
        }
        if (finding.isNotExercised()) {
            return finding.with(
                    new Verdict.Undecided(
                            "no two nodes logged an entry for the same index, so nothing was compared: let every node log the entries that it applies"));
        }
        // A named service that shares no entry may keep a log of its own.
        List<String> leftOut =
                facts.nodes().stream()
                        .map(NodeStreams::node)
                        .filter(name ->
                                ClusterFacts.isReplica(name, /* hasLoggedEntry= */ false)
                                        && !overlap.nodes.contains(name))
                        .toList();
        Finding ofAllNodes =
                partial(
                        withTornLines(withWriteCounts(finding, facts), run, facts),
                        leftOut,
                        "no entry of %s was compared with that of another node: check the pattern of applied");
        return requireEnoughEntries(ofAllNodes, overlap.indexes, run.history(), facts);
    }

    /// Makes a valid finding undecided if the compared entries are far fewer than the acknowledged writes, as when the pattern matches
    /// only a new leader's empty entry. A digest of the state covers all earlier entries, so a few of those are enough.
    private static Finding requireEnoughEntries(
            Finding finding, long indexes, History history, ClusterFacts facts) {
        if (!(finding.verdict() instanceof Verdict.Valid) || indexes >= ENOUGH_ENTRIES) {
            return finding;
        }
        long writes =
                IntStream.range(0, history.size())
                        .filter(i ->
                                history.outcome(i) == Outcome.OK && WRITES.contains(history.f(i)))
                        .count();
        boolean hasDigests =
                facts.nodes().stream()
                        .flatMap(node -> node.applied().stream())
                        .anyMatch(applied -> applied.entry().digest() != null);
        if (hasDigests || writes <= MAX_WRITES_PER_ENTRY * indexes) {
            return finding;
        }
        String sentence =
                "the nodes' logs were compared at only %s, although %s writes were acknowledged: let the pattern of applied match every entry"
                        .formatted(indexes == 1 ? "1 index" : indexes + " indexes", writes);
        return finding.with(new Verdict.Undecided(sentence))
                .because(UndecidedReason.NOTHING_TO_CHECK);
    }

    /// The indexes at which entries were compared, and the nodes whose entries those were.
    private record Overlap(long indexes, Set<String> nodes) {}

    private static Overlap overlap(ClusterFacts facts) {
        Stream<Applied> entries = facts.nodes().stream().flatMap(node -> node.applied().stream());
        if (facts.isComplete()) {
            return new Overlap(
                    entries.mapToLong(Applied::index).max().orElse(0),
                    facts.nodes().stream()
                            .filter(node -> !node.applied().isEmpty())
                            .map(NodeStreams::node)
                            .collect(Collectors.toSet()));
        }
        Map<Long, Set<String>> nodesByIndex =
                entries.filter(NodeChecks::hasContent)
                        .collect(
                                groupingBy(
                                        Applied::index,
                                        Collectors.mapping(Applied::node, Collectors.toSet())));
        List<Set<String>> shared =
                nodesByIndex.values().stream().filter(names -> names.size() > 1).toList();
        return new Overlap(
                shared.size(), shared.stream().flatMap(Set::stream).collect(Collectors.toSet()));
    }

    private static Finding withTornLines(Finding finding, RunRecord run, ClusterFacts facts) {
        Applied garbled = facts.garbled().orElse(null);
        if (garbled != null) {
            return finding.isViolated()
                    ? finding
                    : finding.with(
                            new Verdict.Undecided(
                                    "the line of %s for index %s has more words than that of another node, so it is a wrong entry or mixed with other output: write each line with one call, unbuffered"
                                            .formatted(garbled.node(), garbled.index())));
        }
        int torn = entryCount(run.logged()) - entryCount(facts.nodes());
        String sentence =
                "commit left out %s that other nodes logged differently, because %s"
                        .formatted(
                                torn == 1 ? "1 entry" : torn + " entries",
                                Excuse.TORN_LINE.words());
        return torn == 0 ? finding : finding.withBound(Bound.Kind.INCOMPLETE_LOG, sentence);
    }

    private static int entryCount(List<NodeStreams> nodes) {
        return nodes.stream().mapToInt(node -> node.applied().size()).sum();
    }

    /// Says how much of the clients' work an incomplete log has shown.
    private static Finding withWriteCounts(Finding finding, ClusterFacts facts) {
        if (!(finding.verdict() instanceof Verdict.Valid)
                || !facts.supports(NodeRule.ACKNOWLEDGED)) {
            return finding;
        }
        WriteCounts writes = WriteCounts.of(facts);
        int all = writes.found() + writes.notFound();
        String sentence =
                "%s, and have %s of %s acknowledged writes"
                        .formatted(finding.verdict().sentence(), writes.found(), all);
        if (writes.repeated() > 0) {
            sentence +=
                    " (note: %s at two indexes or more, as after a retry)"
                            .formatted(writes.repeated());
        }
        String notFound =
                "%s of %s acknowledged writes were not found in the nodes' logs, which are too incomplete to prove a loss: log every index, also of entries without a write"
                        .formatted(writes.notFound(), all);
        return finding.withSentence(sentence)
                .withFigure("writes found", writes.found())
                .withFigure("writes not found", writes.notFound())
                .withFigure("writes at several indexes", writes.repeated())
                .withBounds(
                        writes.notFound() == 0
                                ? List.of()
                                : List.of(new Bound(Bound.Kind.INCOMPLETE_LOG, notFound)));
    }

    /// An index alone is the same on all nodes.
    private static boolean hasContent(Applied applied) {
        Applied.Entry entry = applied.entry();
        return entry.term() != 0
                || Stream.of(entry.op(), entry.key(), entry.value(), entry.digest())
                        .anyMatch(part -> part != null && !part.toString().isBlank());
    }

    /// The same finding, but undecided if it is valid without these nodes.
    private static Finding partial(Finding finding, List<String> leftOut, String why) {
        return leftOut.isEmpty() || !(finding.verdict() instanceof Verdict.Valid)
                ? finding
                : finding.with(new Verdict.Undecided(why.formatted(String.join(", ", leftOut))))
                        .because(UndecidedReason.NOTHING_TO_CHECK);
    }

    public static Finding election(RunRecord run, ClusterFacts facts, Budget budget) {
        boolean isLogged = !facts.isComplete();
        List<NodeStreams> nodes = facts.nodes();
        List<String> recording =
                nodes.stream()
                        .filter(node -> !node.events().isEmpty())
                        .map(NodeStreams::node)
                        .toList();
        if (isLogged && recording.isEmpty() && !nodes.isEmpty()) {
            return Finding.undecided(ELECTION, NO_LINE + "leads, term, votes or starts");
        }
        long terms =
                nodes.stream()
                        .flatMap(node -> node.events().stream())
                        .mapToLong(NodeEvent::currentTerm)
                        .filter(term -> term >= (isLogged ? 0 : 1))
                        .distinct()
                        .count();
        Compared compared = Compared.of(terms, Unit.TERM).and(recording.size(), Unit.NODE);
        String kept =
                isLogged
                        ? "the logs of %s name %s: " + statements(facts)
                        : "%s had at most one leader in each of %s, and voted at most once in a term";
        LoggedDurability ofLogs = new LoggedDurability(run);
        Finding finding =
                nodes(
                                ELECTION,
                                run.history(),
                                nodes,
                                found ->
                                        ElectionRules.check(
                                                facts,
                                                isLogged
                                                        ? ofLogs
                                                        : ElectionRules.Durability.RECORDED,
                                                budget,
                                                found),
                                Optional::empty,
                                kept.formatted(
                                        compared.words(Unit.NODE), compared.words(Unit.TERM)),
                                compared)
                        .withExcuses(ofLogs.quoteExcuses());
        List<String> leaders =
                nodes.stream()
                        .filter(node -> node.events().stream().anyMatch(ClusterFacts::leads))
                        .map(NodeStreams::node)
                        .toList();
        if (!isLogged || leaders.size() != 1) {
            return requireSeveralTerms(finding, nodes);
        }
        List<String> unlogged =
                run.history()
                        .nemesis(LeaderSeen.class)
                        .map(LeaderSeen::leader)
                        .filter(leader -> leader != null && !leaders.contains(leader))
                        .distinct()
                        .toList();
        return requireSeveralTerms(
                partial(
                        finding,
                        unlogged,
                        "the pattern of leads matched the lines of only one node, although the system also named %s as its leader"),
                nodes);
    }

    /// Marks a valid finding as not exercised if there was only one election, whose leader could not be compared with another.
    private static Finding requireSeveralTerms(Finding finding, List<NodeStreams> nodes) {
        List<NodeEvent> events = nodes.stream().flatMap(node -> node.events().stream()).toList();
        boolean namesLeaders = events.stream().anyMatch(ClusterFacts::leads);
        long terms =
                events.stream()
                        .filter(event ->
                                namesLeaders ? ClusterFacts.leads(event) : event.currentTerm() > 0)
                        .mapToLong(NodeEvent::currentTerm)
                        .distinct()
                        .count();
        Compared compared = finding.details().compared();
        if (terms != 1 || compared == null || !(finding.verdict() instanceof Verdict.Valid)) {
            return finding;
        }
        // The other counts stay, because scripts may read them in the JSON of the verdict.
        return finding.withSentence("there was only one election")
                .comparing(compared.and(0, Unit.PAIR));
    }

    private static String statements(ClusterFacts facts) {
        return Stream.of(
                        NodeRule.ONE_LEADER,
                        NodeRule.TERM_KEPT,
                        NodeRule.ONE_VOTE,
                        NodeRule.VOTE_KEPT)
                .filter(facts::supports)
                .map(NodeRule::statement)
                .collect(Collectors.joining(", "));
    }

    private static Finding nodes(
            String check,
            History history,
            List<NodeStreams> nodes,
            Consumer<Breaches> rules,
            Supplier<Optional<Breach>> firstDivergence,
            String kept,
            Compared compared) {
        long applied = 0;
        long events = 0;
        List<String> notes = new ArrayList<>();
        for (NodeStreams node : nodes) {
            applied += node.applied().size();
            events += node.events().size();
            node.notes().forEach(note -> notes.add(node.node() + ": " + note));
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("nodes", nodes.size());
        details.put("applied", applied);
        details.put("events", events);
        details.put("notes", notes);
        if ((check.equals(COMMIT) ? applied : events) == 0) {
            String sentence = "the nodes recorded nothing, so there is nothing to check";
            return new Finding(check, new Verdict.Undecided(sentence), details);
        }
        Breaches found = new Breaches(history);
        List<String> open = new ArrayList<>();
        try {
            rules.accept(found);
        } catch (Exhausted e) {
            open.add("not all rules were checked: " + e.why());
        }
        // The first of these rules is part of the bug's id, so their order must not change.
        List<String> broken =
                found.counts().keySet().stream()
                        .sorted(comparing(rule -> !rule.equals(CommitRules.ACKNOWLEDGED)))
                        .toList();
        details.put("rules broken", broken);

        List<Breach> breaches = new ArrayList<>(found.first());
        breaches.sort(
                comparing((Breach breach) -> Severity.of(check, breach.rule()))
                        .thenComparingLong(NodeChecks::recordedNanos));
        // Once the logs differ, most other breaches are consequences.
        if (broken.stream().anyMatch(Divergence.RULES::contains)) {
            firstDivergence.get().ifPresent(breaches::addFirst);
        }
        List<Evidence> evidence =
                breaches.stream().distinct().map(breach -> evidence(check, breach)).toList();
        int lost = found.counts().getOrDefault(CommitRules.ACKNOWLEDGED, 0);
        return Finding.of(
                check,
                lost == 0 ? evidence : addAmountOfLoss(evidence, lost, history),
                open,
                kept,
                compared,
                Rule.of(Rule.Kind.ALGORITHM, broken),
                details);
    }

    private static List<Evidence> addAmountOfLoss(
            List<Evidence> evidence, int lost, History history) {
        long writes =
                IntStream.range(0, history.size())
                        .filter(i -> history.outcome(i) == Outcome.OK && !history.onlyReads(i))
                        .count();
        return Damage.addToFirstOfRule(
                evidence, Map.of(CommitRules.ACKNOWLEDGED, Damage.ofLoss(lost, writes, "write")));
    }

    private static Evidence evidence(String check, Breach breach) {
        String sentence = Titles.of(check, breach.rule()) + ": " + breach.sentence();
        return new Evidence(sentence, breach.operations(), breach.facts()).breaking(breach.rule());
    }

    /// The time of its latest record; breaches without records keep their order.
    private static long recordedNanos(Breach breach) {
        return breach.facts().stream()
                .map(NodeFact::nanos)
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(Long.MIN_VALUE);
    }
}
