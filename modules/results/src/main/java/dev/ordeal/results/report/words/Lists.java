package dev.ordeal.results.report.words;

import java.util.List;

/// Shortens the lists that a report shows.
public final class Lists {
    private Lists() {}

    /// Returns the first `limit` elements, or all if there are fewer.
    public static <T> List<T> first(List<T> elements, int limit) {
        return elements.subList(0, Math.min(elements.size(), limit));
    }
}
