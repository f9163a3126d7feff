package dev.ordeal.checker;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;

import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.commit.Breaches.Breach;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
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
import java.util.stream.Stream;

/// The checks of the nodes' own records: `commit` and `election`.
final class NodeChecks {
    static final String COMMIT = "commit";
    static final String ELECTION = "election";

    private static final String NO_LINE = "no line in the nodes' logs matched the pattern of ";

    private NodeChecks() {}

    static Finding commit(RunRecord run, Committed log, Budget budget) {
        if (!run.logged().isEmpty()) {
            return loggedCommit(run.history(), run.logged(), budget);
        }
        long lastIndex =
                run.nodes().stream()
                        .flatMap(node -> node.applied().stream())
                        .mapToLong(Applied::index)
                        .max()
                        .orElse(0);
        Compared compared =
                Compared.of(lastIndex, Unit.INDEX)
                        .and(
                                run.nodes().stream()
                                        .filter(node -> !node.applied().isEmpty())
                                        .count(),
                                Unit.NODE);
        return nodes(
                COMMIT,
                run.history(),
                run.nodes(),
                found -> CommitRules.check(run.history(), run.nodes(), log, budget, found),
                () -> CommitRules.firstDivergence(run.history(), run.nodes(), log, budget),
                "%s applied the same log of %s, which agrees with the clients' results"
                        .formatted(compared.words(Unit.NODE), compared.words(Unit.INDEX)),
                compared);
    }

    private static Finding loggedCommit(History history, List<NodeStreams> nodes, Budget budget) {
        if (nodes.stream().allMatch(node -> node.applied().isEmpty())) {
            return Finding.undecided(COMMIT, NO_LINE + "applied");
        }
        Map<Long, Set<String>> nodesByIndex =
                nodes.stream()
                        .flatMap(node -> node.applied().stream())
                        .filter(NodeChecks::hasContent)
                        .collect(
                                groupingBy(
                                        Applied::index,
                                        Collectors.mapping(Applied::node, Collectors.toSet())));
        List<Set<String>> shared =
                nodesByIndex.values().stream().filter(names -> names.size() > 1).toList();
        Set<String> comparedNodes =
                shared.stream().flatMap(Set::stream).collect(Collectors.toSet());
        Compared compared =
                Compared.of(shared.size(), Unit.INDEX).and(comparedNodes.size(), Unit.NODE);
        Committed log = new Committed(history, nodes);
        Finding finding =
                nodes(
                        COMMIT,
                        history,
                        nodes,
                        found -> CommitRules.checkLogged(history, nodes, log, budget, found),
                        () -> CommitRules.firstDivergence(history, nodes, log, budget),
                        "the logs of %s agree on the %s that several of them name"
                                .formatted(compared.words(Unit.NODE), compared.words(Unit.INDEX)),
                        compared);
        if (finding.isNotExercised()) {
            return finding.with(
                    new Verdict.Undecided(
                            "no two nodes logged an entry for the same index, so nothing was compared: let every node log the entries that it applies"));
        }
        // Named services may have other jobs than keeping the log.
        List<String> leftOut =
                nodes.stream()
                        .map(NodeStreams::node)
                        .filter(name -> name.matches("n\\d+") && !comparedNodes.contains(name))
                        .toList();
        return partial(
                finding,
                leftOut,
                "no entry of %s was compared with that of another node: check the pattern of applied");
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

    static Finding election(RunRecord run, Budget budget) {
        boolean isLogged = !run.logged().isEmpty();
        List<NodeStreams> nodes = isLogged ? run.logged() : run.nodes();
        List<String> recording =
                nodes.stream()
                        .filter(node -> !node.events().isEmpty())
                        .map(NodeStreams::node)
                        .toList();
        if (isLogged && recording.isEmpty()) {
            return Finding.undecided(ELECTION, NO_LINE + "leads");
        }
        long terms =
                nodes.stream()
                        .flatMap(node -> node.events().stream())
                        .mapToLong(NodeEvent::currentTerm)
                        .filter(term -> isLogged || term > 0)
                        .distinct()
                        .count();
        Compared compared = Compared.of(terms, Unit.TERM).and(recording.size(), Unit.NODE);
        String kept =
                isLogged
                        ? "the logs of %s name at most one leader for each of %s"
                        : "%s had at most one leader in each of %s, and voted at most once in a term";
        Finding finding =
                nodes(
                        ELECTION,
                        run.history(),
                        nodes,
                        found -> ElectionRules.check(nodes, budget, found),
                        Optional::empty,
                        kept.formatted(compared.words(Unit.NODE), compared.words(Unit.TERM)),
                        compared);
        if (!isLogged || recording.size() > 1) {
            return finding;
        }
        List<String> unlogged =
                run.history()
                        .nemesis(LeaderSeen.class)
                        .map(LeaderSeen::leader)
                        .filter(leader -> leader != null && !recording.contains(leader))
                        .distinct()
                        .toList();
        return partial(
                finding,
                unlogged,
                "the pattern of leads matched the lines of only one node, although the system also named %s as its leader");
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
        return Finding.of(
                check,
                evidence,
                open,
                kept,
                compared,
                Rule.of(Rule.Kind.ALGORITHM, broken),
                details);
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
