package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.NodeFailed;
import dev.ordeal.checker.history.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Checks that no node ended by itself or wrote a failure, such as a panic, to its log. The record says which
/// failures have an [Excuse]. Output that could not be checked makes the finding undecided.
public final class NodeFailures {
    public static final String NAME = "nodes";

    static final String ENDED = "a node ended by itself";
    public static final String REPORTED = "a node reported a failure";

    private static final int MAX_UNCHECKED = 3;
    private static final Pattern NUMBER = Pattern.compile("0x[0-9a-fA-F]+|[0-9]+");

    private NodeFailures() {}

    public static Finding check(History history) {
        List<Evidence> failures = new ArrayList<>();
        Set<String> rules = new LinkedHashSet<>();
        List<String> unchecked = new ArrayList<>();
        int excused = 0;
        for (NodeFailed failed : history.nemesis(NodeFailed.class).toList()) {
            if (failed.isUnchecked()) {
                unchecked.add(Printable.line(failed.sentence()));
                continue;
            }
            if (failed.excuse() != null) {
                excused++;
                continue;
            }
            String rule = ruleOf(failed);
            rules.add(rule);
            String sentence = Invariants.timed(failed.sentence(), failed.timeNanos());
            if (rule.equals(REPORTED) && failed.site() != null) {
                sentence += "; if that line is harmless, pass a part of it to --allow";
            }
            String node = failed.node();
            List<NodeFact> log =
                    failed.log().stream().map(line -> NodeFact.logLine(node, line)).toList();
            String kind = kind(rule, failed.reason());
            failures.add(
                    new Evidence(kind, sentence, List.of(), log, List.of(), List.of())
                            .at(failed.site())
                            .seenAt(failed.timeNanos()));
        }
        String are = excused == 1 ? "is" : "are";
        String others = ", except for %s that %s excused".formatted(excused, are);
        String none = "no node ended by itself or wrote a failure to its log";
        Map<String, Object> figures = Map.of("failures", failures.size(), "excused", excused);
        List<Rule> broken = Rule.of(Rule.Kind.ALGORITHM, rules);
        String valid = none + (excused == 0 ? "" : others) + routineExits(history);
        List<String> open = unchecked.stream().limit(MAX_UNCHECKED).toList();
        return Finding.of(
                NAME,
                failures,
                open,
                valid,
                Compared.of(history.size(), Unit.OPERATION),
                broken,
                figures);
    }

    /// Quotes the failures that were excused: the first of each kind, and the number of the others.
    public static List<String> quoteExcused(History history) {
        Map<String, List<NodeFailed>> byKind = new LinkedHashMap<>();
        for (NodeFailed failed : history.nemesis(NodeFailed.class).toList()) {
            if (failed.excuse() != null) {
                String kind = kind(failed.excuse() + " " + failed.exit(), failed.reason());
                byKind.computeIfAbsent(kind, first -> new ArrayList<>()).add(failed);
            }
        }
        return byKind.values().stream().map(NodeFailures::quoteFirst).toList();
    }

    private static String quoteFirst(List<NodeFailed> alike) {
        NodeFailed first = alike.getFirst();
        return Objects.requireNonNull(first.excuse())
                .quote(
                        Invariants.timed(Printable.line(first.sentence()), first.timeNanos()),
                        alike.size() - 1);
    }

    private static String ruleOf(NodeFailed failed) {
        if (failed.isOfDeployment()) {
            return "a deployment failed";
        }
        return failed.hasEnded() ? ENDED : REPORTED;
    }

    private static String routineExits(History history) {
        Map<String, Integer> restarts = new TreeMap<>();
        Set<String> completed = new TreeSet<>();
        for (NodeFailed failed : history.nemesis(NodeFailed.class).toList()) {
            if (failed.excuse() == Excuse.RESTART_POLICY) {
                restarts.merge(failed.node(), 1, Integer::sum);
            } else if (failed.excuse() == Excuse.ONE_SHOT) {
                completed.add(failed.node());
            }
        }
        StringBuilder text = new StringBuilder();
        restarts.forEach((node, count) ->
                text.append(
                        "; %s was restarted %s by its policy"
                                .formatted(node, count == 1 ? "once" : count + " times")));
        completed.forEach(node -> text.append("; %s completed with exit code 0".formatted(node)));
        return text.toString();
    }

    /// Returns the kind of evidence that a failure would have with another reason.
    public static String withReason(String kind, String reason) {
        return kind(kind.split(": ", 2)[0], reason);
    }

    /// The same for two ends with the same cause, whose messages differ in numbers only.
    private static String kind(String rule, String reason) {
        return reason.isEmpty()
                ? rule
                : rule + ": " + NUMBER.matcher(Printable.line(reason)).replaceAll("N");
    }
}
