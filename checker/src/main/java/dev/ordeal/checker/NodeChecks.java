package dev.ordeal.checker;

import static java.util.Comparator.comparing;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.commit.Breaches;
import dev.ordeal.checker.commit.Breaches.Breach;
import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Committed;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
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

    private NodeChecks() {}

    static Finding commit(RunRecord run, Committed log, Budget budget) {
        return nodes(
                COMMIT,
                run,
                found -> CommitRules.check(run.history(), run.nodes(), log, budget, found),
                () -> CommitRules.firstDivergence(run.history(), run.nodes(), log, budget),
                "%s nodes applied the same log, which agrees with the clients' results");
    }

    static Finding election(RunRecord run, Budget budget) {
        return nodes(
                ELECTION,
                run,
                found -> ElectionRules.check(run.nodes(), budget, found),
                Optional::empty,
                "%s nodes had at most one leader in each term, and voted at most once in a term");
    }

    private static Finding nodes(
            String check,
            RunRecord run,
            Consumer<Breaches> rules,
            Supplier<Optional<Breach>> firstDivergence,
            String kept) {
        long applied = 0;
        long events = 0;
        List<String> notes = new ArrayList<>();
        for (NodeStreams node : run.nodes()) {
            applied += node.applied().size();
            events += node.events().size();
            node.notes().forEach(note -> notes.add(node.node() + ": " + note));
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("nodes", run.nodes().size());
        details.put("applied", applied);
        details.put("events", events);
        details.put("notes", notes);
        if ((check.equals(COMMIT) ? applied : events) == 0) {
            String sentence = "the nodes recorded nothing, so there is nothing to check";
            return new Finding(check, new Verdict.Undecided(sentence), details);
        }
        Breaches found = new Breaches(run.history());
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
                kept.formatted(run.nodes().size()),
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
