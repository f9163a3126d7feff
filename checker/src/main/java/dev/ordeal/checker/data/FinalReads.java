package dev.ordeal.checker.data;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.lag.Commits;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The last answer of each node for each key, among the final reads of transactions or banks. Unlike in [FinalAnswers], one
/// operation may read several keys.
final class FinalReads {
    final FinalRounds rounds;

    private final History history;

    /// For each key that was asked for, the last answered read of each reader.
    private final Map<Integer, Map<String, Integer>> answers = new HashMap<>();

    /// For each such key, its last read.
    private final Map<Integer, Integer> lastAttempts = new HashMap<>();

    /// Collects the reads that [are marked][History#isMarkedFinal], or belong to a [round][FinalRounds].
    static FinalReads in(History history, Commits commits) {
        FinalRounds rounds = new FinalRounds(history);
        return new FinalReads(
                history,
                rounds,
                commits,
                i -> history.isMarkedFinal(i) || rounds.beginningOf(i) != null);
    }

    /// Collects the reads that began at this time or later.
    static FinalReads since(long nanos, History history, Commits commits) {
        return new FinalReads(
                history, new FinalRounds(history), commits, i -> history.invokedNanos(i) >= nanos);
    }

    static boolean areMarkedIn(History history) {
        return new FinalRounds(history).exist()
                || IntStream.range(0, history.size()).anyMatch(history::isMarkedFinal);
    }

    private FinalReads(History history, FinalRounds rounds, Commits commits, IntPredicate isFinal) {
        this.history = history;
        this.rounds = rounds;
        IntStream.range(0, history.size())
                .filter(isFinal)
                .forEach(read -> commits.findKeysReadBy(read).forEach(key -> add(read, key)));
    }

    private void add(int read, int key) {
        lastAttempts.put(key, read);
        if (history.outcome(read) == Outcome.OK) {
            answers.computeIfAbsent(key, first -> new LinkedHashMap<>())
                    .put(rounds.reader(read), read);
        }
    }

    boolean wasAsked(int key) {
        return lastAttempts.containsKey(key);
    }

    Collection<Integer> answers(int key) {
        return answers.containsKey(key) ? answers.get(key).values() : List.of();
    }

    /// Whether no later round has asked for the key.
    boolean isInLastRound(int read, int key) {
        return Objects.equals(
                rounds.beginningOf(read), rounds.beginningOf(lastAttempts.getOrDefault(key, read)));
    }
}
