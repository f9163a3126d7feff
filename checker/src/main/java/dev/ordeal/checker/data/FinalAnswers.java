package dev.ordeal.checker.data;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.reach.Refusals;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/// What each node last answered for each key, after the key's last acknowledged change. If the history has [rounds of
/// final reads][FinalRounds], only the last round of each key counts. Keys are given by [History#keyId].
final class FinalAnswers {
    final FinalRounds rounds;

    private final History history;

    /// For each key, the change that was acknowledged last.
    private final Map<Integer, Integer> lastChanges = new LinkedHashMap<>();

    private final Map<Integer, Answers> byKey = new LinkedHashMap<>();

    /// For each round, the last read that each node was sent.
    private final Map<Long, SortedMap<String, Integer>> lastAttempts = new HashMap<>();

    private record Answers(long round, SortedMap<String, Integer> byReader) {}

    FinalAnswers(History history, IntPredicate isAcknowledgedChange) {
        this.history = history;
        this.rounds = new FinalRounds(history);
        for (int i = 0; i < history.size(); i++) {
            if (isAcknowledgedChange.test(i)) {
                lastChanges.merge(
                        history.keyId(i),
                        i,
                        BinaryOperator.maxBy(Comparator.comparingInt(history::returnRank)));
            }
        }
        for (int i = 0; i < history.size(); i++) {
            Long round = rounds.exist() ? rounds.beginningOf(i) : Long.valueOf(0);
            if (round != null && Operation.reads(history.f(i), history.argument(i))) {
                add(i, round);
            }
        }
    }

    private void add(int read, long round) {
        int key = history.keyId(read);
        if (rounds.exist() && history.node(read) != null) {
            lastAttempts
                    .computeIfAbsent(round, first -> new TreeMap<>())
                    .put(rounds.reader(read), read);
        }
        Answers answers = byKey.get(key);
        if (answers == null || answers.round < round) {
            answers = new Answers(round, new TreeMap<>());
            byKey.put(key, answers);
        }
        if (history.outcome(read) == Outcome.OK
                && history.resultId(read) != Values.NONE
                && history.invokeRank(read) > lastChange(key).map(history::returnRank).orElse(-1)) {
            // Without nodes and rounds, an earlier read of another process is not a final one.
            answers.byReader.put(
                    rounds.exist() || history.node(read) != null ? rounds.reader(read) : "", read);
        }
    }

    Set<Integer> changedKeys() {
        return lastChanges.keySet();
    }

    Optional<Integer> lastChange(int key) {
        return Optional.ofNullable(lastChanges.get(key));
    }

    Set<Integer> askedKeys() {
        return byKey.keySet();
    }

    List<Integer> reads(int key) {
        Answers answers = byKey.get(key);
        return answers == null ? List.of() : List.copyOf(answers.byReader.values());
    }

    Set<Integer> allReads() {
        return askedKeys().stream().flatMap(key -> reads(key).stream()).collect(Collectors.toSet());
    }

    boolean differ(int key) {
        return reads(key).stream().map(history::resultId).distinct().count() > 1;
    }

    /// The nodes that neither answered for this key nor refused to.
    Set<String> silentNodes(int key) {
        return nodesWithoutAnswer(key, attempt -> !Refusals.isRefusal(history, attempt));
    }

    Set<String> refusingNodes(int key) {
        return nodesWithoutAnswer(key, attempt -> Refusals.isRefusal(history, attempt));
    }

    /// A round gives up on a node after a few failures, so its last attempt stands for all the keys that it lacks.
    private Set<String> nodesWithoutAnswer(int key, IntPredicate lastAttempt) {
        Set<String> nodes = new TreeSet<>();
        Answers answers = byKey.get(key);
        if (answers != null) {
            lastAttempts
                    .getOrDefault(answers.round, new TreeMap<>())
                    .forEach((node, attempt) -> {
                        if (!answers.byReader.containsKey(node) && lastAttempt.test(attempt)) {
                            nodes.add(node);
                        }
                    });
        }
        return nodes;
    }
}
