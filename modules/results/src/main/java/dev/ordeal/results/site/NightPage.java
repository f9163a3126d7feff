package dev.ordeal.results.site;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.NightOutcome;
import dev.ordeal.results.night.Signatures;
import dev.ordeal.results.page.Breadcrumbs;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The page of one night, `nights/NIGHT/index.html`. It links only to records that still exist.
final class NightPage {
    private final Path results;
    private final Night night;
    private final List<Run> runs;
    private final List<ListedSearch> searches;
    private final ShownBugs bugs;

    NightPage(
            Path results,
            Night night,
            List<Run> allRuns,
            List<ListedSearch> allSearches,
            Signatures memory) {
        this.results = results;
        this.night = night;
        runs =
                allRuns.stream()
                        .filter(run ->
                                belongs(
                                        run.name(),
                                        run.summary().startedAt(),
                                        Night.Tested::records))
                        .toList()
                        .reversed();
        searches =
                allSearches.stream()
                        .filter(search ->
                                belongs(
                                        search.head().name(),
                                        search.head().writtenAt(),
                                        Night.Tested::searches))
                        .toList();
        bugs = ShownBugs.of(night, List.of(), memory, allRuns);
    }

    static Path file(Path results, String night) {
        return Night.folder(results, night).resolve("index.html");
    }

    /// Writes the page, and links the pages of its runs and searches back to it.
    ///
    /// @param previous the name of the night before it; empty if there is none, like `next`
    /// @return the files that it links to, in the results directory
    Set<String> write(String name, String previous, String next) throws IOException {
        Set<String> files = linkedFiles();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("night", night);
        data.put("outcome", NightOutcome.of(night));
        data.put("bugs", bugs);
        data.put("runs", runs);
        data.put("searches", searches);
        data.put("files", files);
        data.put("previous", previous);
        data.put("next", next);
        Folders.replaceFile(
                file(results, name),
                HtmlPage.of(
                        resource("night.html"),
                        Map.of(
                                "NAME", HtmlPage.escape(name),
                                "SENTENCE", HtmlPage.escape(night.sentence()),
                                "CRUMBS", Breadcrumbs.INDEX_ONLY.html(),
                                "SITESTYLE", resource("site.css")),
                        StoredJson.JSON.writeValueAsString(data),
                        List.of(
                                resource("listing.js"),
                                resource("bug-cards.js"),
                                resource("night.js"))));
        for (Run run : runs) {
            Breadcrumbs.linkToNight(
                    results.resolve(run.report()),
                    name,
                    campaignOf(run.name(), Night.Tested::records));
        }
        for (ListedSearch search : searches) {
            Path page = results.resolve(search.page());
            // A search may continue over many nights, and links to the last of them.
            String linked = Breadcrumbs.of(page).night();
            if (linked == null || Night.ORDER.compare(linked, name) <= 0) {
                Breadcrumbs.linkToNight(
                        page, name, campaignOf(search.head().name(), Night.Tested::searches));
            }
        }
        return files;
    }

    private Set<String> linkedFiles() {
        Set<String> files = new TreeSet<>();
        runs.forEach(run -> files.add(run.report()));
        searches.forEach(search -> files.addAll(search.files()));
        bugs.listFiles().forEach(files::add);
        files.removeIf(file -> !Files.exists(results.resolve(file)));
        return files;
    }

    /// If no campaign lists what it has tested, the time decides.
    private boolean belongs(String name, String time, Function<Night.Tested, List<String>> listed) {
        boolean listsRecords =
                night.campaigns().stream()
                        .anyMatch(campaign -> !campaign.tested().equals(Night.Tested.UNKNOWN));
        return listsRecords ? campaignOf(name, listed) != null : isDuringNight(time);
    }

    private @Nullable String campaignOf(String name, Function<Night.Tested, List<String>> listed) {
        return night.campaigns().stream()
                .filter(campaign -> listed.apply(campaign.tested()).contains(name))
                .map(Night.Campaign::name)
                .findFirst()
                .orElse(null);
    }

    private boolean isDuringNight(String time) {
        try {
            // A night stores whole seconds.
            OffsetDateTime moment = OffsetDateTime.parse(time).withNano(0);
            return !moment.isBefore(OffsetDateTime.parse(night.startedAt()))
                    && !moment.isAfter(OffsetDateTime.parse(night.endedAt()));
        } catch (DateTimeException unknown) {
            return false;
        }
    }

    private static String resource(String name) {
        return HtmlPage.resource(NightPage.class, name);
    }
}
