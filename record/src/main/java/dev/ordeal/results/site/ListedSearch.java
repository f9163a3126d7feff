package dev.ordeal.results.site;

import java.util.List;
import java.util.stream.Stream;

/// A search as the index and the page of a night list it.
///
/// @param page its path in the results directory
record ListedSearch(String page, SearchPage.Head head, List<SearchPage.Bug> bugs) {
    /// Its page and the reports of its findings, which may have been deleted.
    List<String> files() {
        return Stream.concat(Stream.of(page), bugs.stream().map(SearchPage.Bug::report))
                .filter(file -> !file.isEmpty())
                .toList();
    }
}
