package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage.Fate;
import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Counter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Finds all reads of a growing counter that return less than the increments which were acknowledged before them. These increments
/// have survived if the count then rises by more than later ones explain, and are lost if all final reads are too low.
final class CounterMisses {
    /// The number of later reads in which the count may have caught up. The last read always counts too.
    private static final int NEXT_READS = 20;

    private final History history;
    private final Counter counter;
    private final Survival survival;
    private final Budget budget;
    private final Map<Integer, Long> amounts = new LinkedHashMap<>();
    private final Map<Integer, Long> counts = new LinkedHashMap<>();

    /// The sum of the acknowledged increments, by the rank of their returns.
    private final TreeMap<Integer, Long> acknowledgedSums = new TreeMap<>(Map.of(-1, 0L));

    /// The sum of all increments, by the rank of their calls.
    private final TreeMap<Integer, Long> sentSums = new TreeMap<>(Map.of(-1, 0L));

    /// The sum of the increments whose clients had stopped waiting, by that time.
    private final TreeMap<Long, Long> completedSums = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    private List<Integer> acknowledged = List.of();

    CounterMisses(History history, Counter counter, Survival survival, Budget budget) {
        this.history = history;
        this.counter = counter;
        this.survival = survival;
        this.budget = budget;
    }

    /// Returns the misses among the operations of a key; empty if it does not only grow.
    Optional<KeyMisses> find(List<Integer> operations) {
        for (int i : operations) {
            Call call = Call.of(history, i);
            if (!survival.isRead(i)) {
                amounts.put(i, counter.change(call));
            } else if (history.outcome(i) == Outcome.OK) {
                counter.shownCount(call)
                        .ifPresent(count -> counts.put(i, count - counter.initial()));
            }
        }
        if (amounts.values().stream()
                .anyMatch(amount -> amount <= 0 || amount > Integer.MAX_VALUE)) {
            return Optional.empty();
        }
        addSums();
        List<Integer> reads = List.copyOf(counts.keySet());
        List<Integer> tooHigh =
                reads.stream()
                        .filter(read -> count(read) < 0 || count(read) > sumSent(read))
                        .toList();
        return Optional.of(new KeyMisses(KeyMisses.Unit.INCREMENT, findMisses(reads), tooHigh));
    }

    private void addSums() {
        acknowledged =
                amounts.keySet().stream()
                        .filter(survival::isAcknowledgedChange)
                        .sorted(Comparator.comparingInt(history::returnRank))
                        .toList();
        acknowledged.forEach(i -> append(acknowledgedSums, history.returnRank(i), i));
        amounts.keySet().forEach(i -> append(sentSums, history.invokeRank(i), i));
        amounts.keySet().stream()
                .sorted(Comparator.comparingLong(history::completedNanos))
                .forEach(i -> append(completedSums, history.completedNanos(i), i));
    }

    private <K> void append(NavigableMap<K, Long> sums, K moment, int increment) {
        sums.put(moment, sums.lastEntry().getValue() + amounts.getOrDefault(increment, 0L));
    }

    private long count(int read) {
        return counts.getOrDefault(read, 0L);
    }

    private long sumSent(int read) {
        return sentSums.lowerEntry(history.returnRank(read)).getValue();
    }

    /// How much less a read returned than had been acknowledged.
    private long deficit(int read) {
        budget.step();
        return count(read) < 0
                ? 0
                : acknowledgedSums.lowerEntry(history.invokeRank(read)).getValue() - count(read);
    }

    private List<Miss> findMisses(List<Integer> reads) {
        List<Integer> lastAnswers = survival.findLastAnswers(reads);
        List<Integer> lowAtEnd =
                reads.reversed().stream().takeWhile(read -> deficit(read) > 0).sorted().toList();
        List<Integer> proof =
                lastAnswers.isEmpty()
                                && !lowAtEnd.isEmpty()
                                && survival.areImplicitlyFinal(lowAtEnd)
                        ? List.of(lowAtEnd.getLast())
                        : lastAnswers;
        long lost = proof.stream().mapToLong(this::deficit).min().orElse(0);
        List<Miss> misses = new ArrayList<>();
        if (lost > 0) {
            misses.add(toMiss(Fate.LOST, proof.getLast(), lost));
        }
        for (int place = 0; place < reads.size(); place++) {
            int read = reads.get(place);
            if (deficit(read) <= 0) {
                continue;
            }
            List<Integer> later =
                    new ArrayList<>(
                            reads.subList(
                                    place + 1, Math.min(reads.size(), place + 1 + NEXT_READS)));
            later.add(reads.getLast());
            Miss miss = toMiss(Fate.UNKNOWN, read, deficit(read));
            boolean hasCaughtUp =
                    !lastAnswers.contains(read)
                            && later.stream().anyMatch(next -> catchesUp(read, next));
            if (hasCaughtUp || (lost <= 0 && survival.isCommitted(miss.writes().getFirst()))) {
                misses.add(miss.with(Fate.SURVIVED));
            } else if (deficit(read) > lost) {
                misses.add(miss);
            }
        }
        return misses;
    }

    /// Whether the count rose by more than all increments that were open between two reads.
    private boolean catchesUp(int read, int later) {
        long open =
                sumSent(later) - completedSums.lowerEntry(history.invokedNanos(read)).getValue();
        return history.returnRank(read) < history.invokeRank(later)
                && count(later) <= sumSent(later)
                && count(later) - count(read) > open;
    }

    /// The latest increments stand for the missing ones. They are as few as can add up to the deficit.
    private Miss toMiss(Fate fate, int read, long deficit) {
        budget.steps(acknowledged.size());
        long largest = amounts.values().stream().reduce(1L, Math::max);
        List<Integer> missing =
                acknowledged.reversed().stream()
                        .filter(i -> history.returnRank(i) < history.invokeRank(read))
                        .limit(Math.ceilDiv(deficit, largest))
                        .toList();
        return new Miss(fate, read, missing, List.of());
    }
}
