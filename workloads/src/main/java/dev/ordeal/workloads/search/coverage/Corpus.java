package dev.ordeal.workloads.search.coverage;

import dev.ordeal.workloads.search.Rng;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The plans that were the first to show something, and how many tries have shown that since. What stays rare is drawn most.
public final class Corpus {
    private static final int MOST_PLANS = 300;

    /// @param atNanos the time of the load at which the plan shows the behaviour
    public record Entry(int number, String behaviour, long atNanos, Candidate plan) {}

    private final Map<Integer, Integer> triesByBehaviour = new HashMap<>();

    /// For each plan, what was new in it.
    private final List<List<Entry>> plans = new ArrayList<>();

    public void count(int behaviour) {
        triesByBehaviour.merge(behaviour, 1, Integer::sum);
    }

    public void keep(List<Entry> news) {
        if (plans.size() == MOST_PLANS) {
            plans.sort(
                    Comparator.comparingInt(
                            entries -> entries.stream().mapToInt(this::tries).min().orElseThrow()));
            plans.removeLast();
        }
        plans.add(news);
    }

    /// The rarest of so many that are drawn.
    public Optional<Entry> rarest(int drawn, Predicate<String> wanted, Rng rng) {
        List<Entry> entries =
                plans.stream()
                        .flatMap(List::stream)
                        .filter(entry -> wanted.test(entry.behaviour))
                        .toList();
        return IntStream.range(0, entries.isEmpty() ? 0 : drawn)
                .mapToObj(round -> rng.oneOf(entries))
                .min(Comparator.comparingInt(this::tries));
    }

    /// A kind of event that no survey had.
    public Optional<String> rareEvent(Predicate<String> wanted, Rng rng) {
        return rarest(
                        3,
                        name ->
                                name.startsWith(Features.EVENT)
                                        && Features.lastEvent(name).filter(wanted).isPresent(),
                        rng)
                .flatMap(entry -> Features.lastEvent(entry.behaviour));
    }

    private int tries(Entry entry) {
        return triesByBehaviour.getOrDefault(entry.number, 0);
    }
}
