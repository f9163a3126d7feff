package dev.ordeal.search.coverage;

import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Counts how many tries have shown each feature, and keeps for the rare ones the plan that shows them earliest.
public final class Corpus {
    private static final int MAX_PLANS = 300;

    /// A feature, and a plan that shows it.
    ///
    /// @param atNanos the time of the load at which the plan shows the feature
    public record Entry(Feature feature, long atNanos, Candidate plan) {}

    /// The number of tries of a search and of those before it, and how many of them have shown each feature.
    public record Counts(int tries, Map<Feature, Integer> features) {}

    private final Map<Feature, Integer> triesByFeature = new LinkedHashMap<>();
    private final Map<Feature, Entry> entries = new HashMap<>();

    /// For each plan, its entries.
    private final List<List<Entry>> plans = new ArrayList<>();

    private int tries;

    /// Counts a try with the features that it has shown.
    public void count(Collection<Feature> shown) {
        tries++;
        shown.forEach(feature -> triesByFeature.merge(feature, 1, Integer::sum));
    }

    /// Whether a known feature is rare, and a plan that shows it at this time would be much cheaper to continue than the kept one.
    public boolean wants(Feature feature, long atNanos) {
        return 2 * countTries(feature) <= tries && isBetter(feature, atNanos);
    }

    private boolean isBetter(Feature feature, long atNanos) {
        Entry kept = entries.get(feature);
        return kept == null || 2 * atNanos < kept.atNanos;
    }

    /// Keeps a plan with those of its entries that no better plan has.
    public void keep(List<Entry> offered) {
        List<Entry> better = new ArrayList<>(offered);
        better.removeIf(entry -> !isBetter(entry.feature, entry.atNanos));
        better.forEach(entry -> entries.put(entry.feature, entry));
        plans.add(better);
        plans.forEach(plan -> plan.removeIf(entry -> !entry.equals(entries.get(entry.feature))));
        plans.removeIf(List::isEmpty);
        if (plans.size() > MAX_PLANS) {
            plans.sort(rarestFirst());
            plans.removeLast().forEach(entry -> entries.remove(entry.feature));
        }
    }

    public boolean hasPlans() {
        return !plans.isEmpty();
    }

    /// Draws so many of the wanted entries, and returns the rarest. Of equally rare ones, it takes the cheapest to reach.
    public Optional<Entry> drawRareEntry(int draws, Predicate<Feature> isWanted, Rng rng) {
        List<Entry> wanted =
                plans.stream()
                        .flatMap(List::stream)
                        .filter(entry -> isWanted.test(entry.feature))
                        .toList();
        return drawFirst(
                wanted,
                draws,
                Comparator.comparingInt((Entry entry) -> countTries(entry.feature))
                        .thenComparingLong(Entry::atNanos),
                rng);
    }

    /// Lists the kinds of event that any try has shown.
    public List<Feature> listEvents() {
        return triesByFeature.keySet().stream()
                .filter(feature -> feature.kind() == Feature.Kind.EVENT)
                .toList();
    }

    /// Draws so many of these features, and returns the one that the fewest tries have shown.
    public Optional<Feature> drawRarest(List<Feature> features, int draws, Rng rng) {
        return drawFirst(features, draws, Comparator.comparingInt(this::countTries), rng);
    }

    private static <T> Optional<T> drawFirst(
            List<T> choices, int draws, Comparator<T> order, Rng rng) {
        return Stream.generate(() -> rng.oneOf(choices))
                .limit(choices.isEmpty() ? 0 : draws)
                .min(order);
    }

    /// The share of all tries that have shown a feature, up to 1.
    public double computeShare(Feature feature) {
        return Math.min(1, (double) countTries(feature) / Math.max(1, tries));
    }

    private int countTries(Feature feature) {
        return triesByFeature.getOrDefault(feature, 0);
    }

    public List<List<Entry>> rarestPlans(int limit) {
        return plans.stream().sorted(rarestFirst()).limit(limit).toList();
    }

    private Comparator<List<Entry>> rarestFirst() {
        return Comparator.comparingInt(plan ->
                plan.stream().map(Entry::feature).mapToInt(this::countTries).min().orElseThrow());
    }

    /// Returns the counts that a later search needs: those of events, and of the features that have a plan.
    public Counts counts() {
        Map<Feature, Integer> needed = new LinkedHashMap<>(triesByFeature);
        needed.keySet()
                .removeIf(feature ->
                        feature.kind() != Feature.Kind.EVENT && !entries.containsKey(feature));
        return new Counts(tries, needed);
    }

    /// Takes over the counts of earlier searches. Each search adds one, so that what the program no longer shows does not stay the rarest.
    public void inherit(Counts earlier) {
        tries += earlier.tries;
        earlier.features.forEach(
                (feature, count) -> triesByFeature.merge(feature, count + 1, Integer::sum));
    }
}
