package dev.ordeal.checker.data;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.lag.Commits;
import dev.ordeal.checker.lag.FinalRound;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The last answer of each node for each key, among the final reads of transactions or banks. Unlike in [FinalAnswers], one
/// operation may read several keys.
final class FinalReads {
    private final History history;
    private final NavigableSet<Long> rounds;

    /// For each key that was asked for, the last answered read of each reader.
    private final Map<Integer, Map<String, Integer>> answers = new HashMap<>();

    /// For each such key, its last read.
    private final Map<Integer, Integer> lastAttempts = new HashMap<>();

    /// Collects the reads that [are marked][History#isMarkedFinal], or belong to a [round][FinalRound].
    static FinalReads in(History history, Commits commits) {
        NavigableSet<Long> rounds = FinalRound.allIn(history);
        return new FinalReads(
                history,
                commits,
                i -> history.isMarkedFinal(i) || rounds.floor(history.invokedNanos(i)) != null);
    }

    static boolean areMarkedIn(History history) {
        return !FinalRound.allIn(history).isEmpty()
                || IntStream.range(0, history.size()).anyMatch(history::isMarkedFinal);
    }

    FinalReads(History history, Commits commits, IntPredicate isFinal) {
        this.history = history;
        this.rounds = FinalRound.allIn(history);
        IntStream.range(0, history.size())
                .filter(isFinal)
                .forEach(read -> commits.findKeysReadBy(read).forEach(key -> add(read, key)));
    }

    private void add(int read, int key) {
        lastAttempts.put(key, read);
        if (history.outcome(read) == Outcome.OK) {
            answers.computeIfAbsent(key, first -> new LinkedHashMap<>()).put(reader(read), read);
        }
    }

    /// The node that answered, or the process if the history has no nodes.
    String reader(int read) {
        return Objects.requireNonNullElse(history.node(read), "process " + history.process(read));
    }

    boolean wasAsked(int key) {
        return lastAttempts.containsKey(key);
    }

    Collection<Integer> answers(int key) {
        return answers.containsKey(key) ? answers.get(key).values() : List.of();
    }

    boolean hasRounds() {
        return !rounds.isEmpty();
    }

    /// Whether no later round has asked for the key.
    boolean isInLastRound(int read, int key) {
        long lastNanos = history.invokedNanos(lastAttempts.getOrDefault(key, read));
        return Objects.equals(rounds.floor(history.invokedNanos(read)), rounds.floor(lastNanos));
    }

    /// How long after the beginning of the first round a read began.
    long waitedNanos(int read) {
        return history.invokedNanos(read) - rounds.first();
    }
}
