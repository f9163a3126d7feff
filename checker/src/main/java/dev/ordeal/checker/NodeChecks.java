package dev.ordeal.checker;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.commit.Breaches.Breach;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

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
        return nodes(
                COMMIT,
                run.history(),
                run.nodes(),
                found -> CommitRules.check(run.history(), run.nodes(), log, budget, found),
                () -> CommitRules.firstDivergence(run.history(), run.nodes(), log, budget),
                "%s applied the same log, which agrees with the clients' results");
    }

    private static Finding loggedCommit(History history, List<NodeStreams> nodes, Budget budget) {
        Map<Long, Long> linesByIndex =
                nodes.stream()
                        .flatMap(node -> node.applied().stream())
                        .collect(groupingBy(Applied::index, counting()));
        if (linesByIndex.isEmpty()) {
            return Finding.undecided(COMMIT, NO_LINE + "applied");
        }
        long compared = linesByIndex.values().stream().filter(lines -> lines > 1).count();
        Committed log = new Committed(history, nodes);
        Finding finding =
                nodes(
                        COMMIT,
                        history,
                        nodes,
                        found -> CommitRules.checkLogged(history, nodes, log, budget, found),
                        () -> CommitRules.firstDivergence(history, nodes, log, budget),
                        "the logs of %s agree on each index that they name more than once, "
                                + compared
                                + " in all");
        return compared > 0 || finding.isViolated()
                ? finding
                : Finding.undecided(
                        COMMIT,
                        "no index was logged twice, so nothing was compared: let every node log the entries that it applies");
    }

    static Finding election(RunRecord run, Budget budget) {
        boolean isLogged = !run.logged().isEmpty();
        List<NodeStreams> nodes = isLogged ? run.logged() : run.nodes();
        if (isLogged && nodes.stream().allMatch(node -> node.events().isEmpty())) {
            return Finding.undecided(ELECTION, NO_LINE + "leads");
        }
        return nodes(
                ELECTION,
                run.history(),
                nodes,
                found -> ElectionRules.check(nodes, budget, found),
                Optional::empty,
                isLogged
                        ? "the logs of %s name at most one leader for each term"
                        : "%s had at most one leader in each term, and voted at most once in a term");
    }

    private static Finding nodes(
            String check,
            History history,
            List<NodeStreams> nodes,
            Consumer<Breaches> rules,
            Supplier<Optional<Breach>> firstDivergence,
            String kept) {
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
                kept.formatted(Plural.plain(nodes.size(), "node")),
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
