package dev.ordeal.search.coverage;

import dev.ordeal.search.Rng;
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

    /// A feature, and the plan that first showed it.
    ///
    /// @param atNanos the time of the load at which the plan shows the feature
    public record Entry(Feature feature, long atNanos, Candidate plan) {}

    private final Map<Feature, Integer> triesByFeature = new HashMap<>();

    /// For each plan, what was new in it.
    private final List<List<Entry>> plans = new ArrayList<>();

    public void count(Feature feature) {
        triesByFeature.merge(feature, 1, Integer::sum);
    }

    public void keep(List<Entry> news) {
        if (plans.size() == MOST_PLANS) {
            plans.sort(rarestFirst());
            plans.removeLast();
        }
        plans.add(news);
    }

    /// The rarest of so many that are drawn.
    public Optional<Entry> rarest(int drawn, Predicate<Feature> wanted, Rng rng) {
        List<Entry> entries =
                plans.stream()
                        .flatMap(List::stream)
                        .filter(entry -> wanted.test(entry.feature))
                        .toList();
        return IntStream.range(0, entries.isEmpty() ? 0 : drawn)
                .mapToObj(round -> rng.oneOf(entries))
                .min(Comparator.comparingInt(this::tries));
    }

    /// A kind of event that no survey had.
    public Optional<String> rareEvent(Predicate<String> wanted, Rng rng) {
        return rarest(
                        3,
                        feature ->
                                feature.kind() == Feature.Kind.EVENT
                                        && wanted.test(feature.subject()),
                        rng)
                .map(entry -> entry.feature.subject());
    }

    public List<List<Entry>> rarestPlans(int limit) {
        return plans.stream().sorted(rarestFirst()).limit(limit).toList();
    }

    private Comparator<List<Entry>> rarestFirst() {
        return Comparator.comparingInt(
                entries -> entries.stream().mapToInt(this::tries).min().orElseThrow());
    }

    /// Takes over the count of an earlier search. Each search adds one, so that what the program no longer shows does not stay the rarest.
    public void inheritCount(Feature feature, int tries) {
        triesByFeature.put(feature, tries + 1);
    }

    public int tries(Entry entry) {
        return triesByFeature.getOrDefault(entry.feature, 0);
    }
}
