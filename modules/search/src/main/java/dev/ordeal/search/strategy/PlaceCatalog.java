package dev.ordeal.search.strategy;

import dev.ordeal.search.Rng;
import dev.ordeal.virtual.kernel.places.PlaceName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The places in the programs' code that earlier tries have seen run.
public final class PlaceCatalog {
    /// The package of a function in Go, or its outermost namespace in C++ and Rust.
    private static final Pattern PACKAGE = Pattern.compile("([^(\\[]*/)?[^.:]*(?=[.:])");

    /// The most draws for a place that is not taken yet. In a small program, all places are soon taken.
    private static final int MAX_DRAWS = 3;

    /// Each list has a place as often as its weight says.
    private final List<PlaceName> all = new ArrayList<>();

    private final Map<String, List<PlaceName>> byPackage = new LinkedHashMap<>();

    void add(PlaceName place) {
        List<PlaceName> copies =
                Collections.nCopies(
                        place.isAtSharedData() ? Weights.PLACE_AT_SHARED_DATA : 1, place);
        Matcher name = PACKAGE.matcher(place.function());
        byPackage
                .computeIfAbsent(name.lookingAt() ? name.group() : "", _ -> new ArrayList<>())
                .addAll(copies);
        all.addAll(copies);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /// Returns the sum of the weights of its places.
    int weight() {
        return all.size();
    }

    /// Draws a place, and avoids those that a try has already.
    PlaceName drawOther(Set<PlaceName> taken, Rng rng) {
        PlaceName place = draw(rng);
        for (int draws = 1; draws < MAX_DRAWS && taken.contains(place); draws++) {
            place = draw(rng);
        }
        return place;
    }

    /// Draws a place, and prefers those at shared data. Often a package is drawn first, so that large libraries do not crowd out the small
    /// program that uses them.
    private PlaceName draw(Rng rng) {
        return rng.oneOf(
                rng.percent(Weights.PLACE_BY_PACKAGE_PERCENT)
                        ? rng.oneOf(List.copyOf(byPackage.values()))
                        : all);
    }
}
