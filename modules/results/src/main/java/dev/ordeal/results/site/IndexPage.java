package dev.ordeal.results.site;

import dev.ordeal.results.night.Bug;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.NightOutcome;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The content of `results/index.html`: the last nights, the open bugs, the searches and the runs.
record IndexPage(Path results) {
    static final int NIGHTS = 30;
    private static final int SEARCHES = 200;

    /// Brings the pages that the index links to up to date, and returns its HTML.
    String refresh(List<Run> runs) throws IOException {
        List<String> notes = new ArrayList<>();
        Signatures memory = memory(notes);
        List<ListedSearch> searches = searches();
        List<String> nights = new NightPages(results).refresh(runs, searches, memory, notes);
        int earlier = Math.max(0, nights.size() - NIGHTS);
        List<Night> latest =
                nights.stream()
                        .skip(earlier)
                        .flatMap(name -> Night.read(results, name).stream())
                        .toList();
        Night last = latest.isEmpty() ? null : latest.getLast();
        List<Bug> others = memory.listBugsExcept(last == null ? List.of() : last.signatures());
        Map<String, String> titles = new TreeMap<>();
        memory.all().forEach(bug -> titles.put(bug.signature().id(), bug.title()));

        Map<String, Object> data = new LinkedHashMap<>();
        data.put("writtenAt", OffsetDateTime.now(ZoneId.systemDefault()).toString());
        data.put("runs", runs);
        data.put("searchedTexts", runs.stream().map(RunQuery::describe).toList());
        data.put("searches", searches);
        data.put("nights", latest);
        data.put("outcomes", latest.stream().map(NightOutcome::of).toList());
        data.put("bugs", ShownBugs.of(last, others, memory, runs));
        data.put("earlierNights", nights.subList(0, earlier).reversed());
        data.put("signatures", memory.all());
        data.put("titles", titles);
        data.put("files", linkedFiles(runs, searches));
        data.put("notes", notes);
        return HtmlPage.of(
                resource("index.html"),
                Map.of("SITESTYLE", resource("site.css")),
                StoredJson.JSON.writeValueAsString(data),
                List.of(
                        resource("listing.js"),
                        resource("bug-cards.js"),
                        resource("run-query.js"),
                        resource("site.js")));
    }

    private Signatures memory(List<String> notes) {
        try {
            return Signatures.read(results);
        } catch (RecordException damaged) {
            notes.add(String.valueOf(damaged.getMessage()));
            return new Signatures("", List.of());
        }
    }

    private Set<String> linkedFiles(List<Run> runs, List<ListedSearch> searches) {
        Set<String> files = new TreeSet<>();
        runs.forEach(run -> files.add(run.report()));
        searches.forEach(search -> files.addAll(search.files()));
        runs.stream()
                .filter(run -> run.summary().verdict().equals("violated"))
                .forEach(run -> files.add(run.report().replace("report.html", "finding.md")));
        files.removeIf(file -> !Files.exists(results.resolve(file)));
        return files;
    }

    /// The latest first.
    private List<ListedSearch> searches() throws IOException {
        Path searches = results.resolve("searches");
        List<Path> directories = Folders.listIfDirectory(searches);
        return directories.stream()
                .map(directory ->
                        Map.entry(directory, SearchPage.file(directory).toFile().lastModified()))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(SEARCHES)
                .flatMap(entry -> listed(entry.getKey()).stream())
                .toList();
    }

    private static Optional<ListedSearch> listed(Path directory) {
        String page = "searches/" + directory.getFileName() + "/index.html";
        return SearchPage.read(directory).map(search -> ListedSearch.of(page, search));
    }

    /// Writes the pages of searches again that link to one of these runs, which were deleted.
    void unlinkFromSearches(Collection<Run> deleted) throws IOException {
        for (ListedSearch search : deleted.isEmpty() ? List.<ListedSearch>of() : searches()) {
            Path page = results.resolve(search.page());
            if (deleted.stream().map(Run::report).anyMatch(search.files()::contains)
                    && Files.exists(page)) {
                Path directory = Objects.requireNonNull(page.getParent());
                FileTime written = Files.getLastModifiedTime(page);
                SearchPage.read(directory).ifPresent(stored -> stored.write(directory));
                Files.setLastModifiedTime(page, written);
            }
        }
    }

    private static String resource(String name) {
        return HtmlPage.resource(IndexPage.class, name);
    }
}
