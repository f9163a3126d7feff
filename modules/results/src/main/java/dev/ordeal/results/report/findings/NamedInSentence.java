package dev.ordeal.results.report.findings;

import static dev.ordeal.checker.linear.Descriptions.operation;
import static dev.ordeal.checker.linear.Descriptions.value;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Mentions;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the operations, nodes and log indexes that the sentence of a piece of evidence names, so that reports can show
/// all of them. The checks list only what their proof needs, and a user's check may word its sentence freely. A wrong
/// match costs no more than a superfluous row.
public record NamedInSentence(History history, Evidence piece) {
    private static final Pattern PROCESS = Pattern.compile("\\bprocess (\\w+)");
    private static final Pattern INDEX = Pattern.compile("\\bindex (\\d{1,18})\\b");
    private static final int MAX_NAMED = 12;

    public SortedSet<Long> indexes() {
        return Stream.concat(
                        groups(INDEX).map(Long::valueOf),
                        piece.nodeFacts().stream().map(NodeFact::index))
                .filter(index -> index > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public boolean hasNode(String node) {
        return Mentions.hasWord(piece.sentence(), node);
    }

    /// Whether it quotes the argument of this operation. A check of a database quotes a row, and does not know who made it.
    public boolean hasArgumentOf(Operation operation) {
        return operation.argument() instanceof String value
                && piece.sentence().contains('"' + value + '"');
    }

    /// The operations of the proof in their order, and then the others that are named.
    public List<Integer> operations() {
        Set<Integer> indexes = new LinkedHashSet<>(piece.operations());
        // A cycle has a step for each of its operations.
        if (!indexes.isEmpty() && piece.steps().isEmpty()) {
            groups(PROCESS).distinct().flatMap(this::missing).forEach(indexes::add);
        }
        return List.copyOf(indexes);
    }

    /// All named operations, and the latest others until there are `count`, in the order of their calls.
    public List<Integer> operations(int count) {
        List<Integer> latestFirst =
                operations().stream().sorted(Comparator.reverseOrder()).toList();
        SortedSet<Integer> chosen =
                latestFirst.stream()
                        .filter(this::isNamed)
                        .limit(MAX_NAMED)
                        .collect(Collectors.toCollection(TreeSet::new));
        for (int index : latestFirst) {
            if (chosen.size() < count) {
                chosen.add(index);
            }
        }
        return List.copyOf(chosen);
    }

    private boolean isNamed(int index) {
        return groups(PROCESS).anyMatch(history.process(index)::equals)
                || Mentions.hasWord(piece.sentence(), "T" + index)
                || (Mentions.hasWord(piece.sentence(), history.node(index))
                        && hasValue(
                                Stream.concat(
                                        Access.reads(history.operation(index)).stream(),
                                        Access.writes(history.operation(index)).stream())));
    }

    /// The named operations of a process that the proof does without, such as an unanswered write whose value was read.
    private Stream<Integer> missing(String process) {
        List<Integer> listed =
                piece.operations().stream()
                        .filter(index -> history.process(index).equals(process))
                        .toList();
        Set<String> descriptions =
                listed.stream()
                        .map(this::description)
                        .collect(Collectors.toCollection(HashSet::new));
        boolean isNamedMoreOften = groups(PROCESS).filter(process::equals).count() > listed.size();
        Set<Integer> keys =
                piece.operations().stream().map(history::keyId).collect(Collectors.toSet());
        int last = Collections.max(piece.operations());
        List<Integer> candidates =
                keys.stream()
                        .flatMapToInt(history::operationsOnKey)
                        .filter(index ->
                                history.process(index).equals(process) && !listed.contains(index))
                        .sorted()
                        .boxed()
                        .sorted(Comparator.comparingInt(index -> Math.abs(index - last)))
                        .toList();
        List<Integer> described =
                candidates.stream()
                        .filter(index ->
                                Mentions.hasWord(piece.sentence(), description(index))
                                        && descriptions.add(description(index)))
                        .toList();
        return described.isEmpty() && isNamedMoreOften
                ? candidates.stream()
                        .filter(index -> hasValue(Access.writes(history.operation(index)).stream()))
                        .limit(1)
                : described.stream();
    }

    private String description(int index) {
        return Printable.line(operation(history, index));
    }

    private boolean hasValue(Stream<Access> accesses) {
        String text = PROCESS.matcher(piece.sentence()).replaceAll("");
        return accesses.anyMatch(
                access -> Mentions.hasWord(text, Printable.line(value(access.value()))));
    }

    private Stream<String> groups(Pattern pattern) {
        return pattern.matcher(piece.sentence()).results().map(match -> match.group(1));
    }
}
