package dev.ordeal.results.site;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A search as the index and the page of a night list it.
///
/// @param page its path in the results directory
/// @param faults the kinds that took effect
record ListedSearch(
        String page, SearchPage.Head head, List<SearchPage.Bug> bugs, List<String> faults) {
    static ListedSearch of(String page, SearchPage search) {
        List<String> faults =
                search.tested().struck().values().stream()
                        .flatMap(ofNode -> ofNode.entrySet().stream())
                        .filter(fault -> fault.getValue().tries() > 0)
                        .map(Map.Entry::getKey)
                        .distinct()
                        .sorted()
                        .toList();
        return new ListedSearch(page, search.head(), search.bugs(), faults);
    }

    /// Its page and the reports of its findings, which may have been deleted.
    List<String> files() {
        return Stream.concat(Stream.of(page), bugs.stream().map(SearchPage.Bug::report))
                .filter(file -> !file.isEmpty())
                .toList();
    }
}
