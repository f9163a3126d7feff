package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.page.Breadcrumbs;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NightPagesTest {
    @TempDir Path results;

    /// Ends a night as earlier releases stored it, and returns its page.
    private Path night(String date) {
        new Night(
                        date,
                        "suite",
                        "",
                        date + "T00:00:00Z",
                        date + "T03:00:00Z",
                        0,
                        "no violation",
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of())
                .write(results);
        new ResultsSite(results).refresh(Set.of());
        return NightPage.file(results, date);
    }

    @Test
    void aPageIsWrittenAgainOnlyIfItsLinksChange() throws IOException {
        RunDirectory run = SampleRuns.write(results, 0);
        Files.writeString(run.report(), "");
        Path first = night("2026-03-01");
        night("2026-03-02");
        String name = run.path().getFileName().toString();
        assertThat(first).content().contains(name, "\"next\":\"2026-03-02\"");

        Files.writeString(first, "untouched");
        night("2026-03-03");
        assertThat(first).hasContent("untouched");

        run.delete();
        night("2026-03-04");
        assertThat(first).content().contains("no violation").doesNotContain(name);
    }

    @Test
    void aReportOfAnEarlierReleaseGetsOneSetOfLinksBack() throws IOException {
        Path report =
                Files.writeString(
                        SampleRuns.write(results, 0).report(),
                        "<p class=\"brand\">Ordeal</p>\nthe rest");
        night("2026-03-01");
        Breadcrumbs.linkToSearch(report, "$1 \"a\"");

        assertThat(report)
                .content()
                .containsOnlyOnce("../../nights/2026-03-01/index.html")
                .contains("../../searches/%241%20%22a%22/index.html")
                .endsWith("</nav>the rest");
    }

    @Test
    void linksToFoldersThatWereDeletedByHandAreRemoved() throws IOException {
        Path report =
                Files.writeString(
                        SampleRuns.write(results, 0).report(), "<p class=\"brand\">Ordeal</p>\n");
        night("2026-03-01");
        Breadcrumbs.linkToSearch(report, "deleted");
        ResultsSite site = new ResultsSite(results);

        String kept = "[page](<../../index.html>)";
        Path summary =
                Files.writeString(
                        results.resolve("nights/2026-03-01/summary.md"),
                        kept + " | [runs/a/report.html](<../../runs/a/report.html>)");

        site.removeDeadLinks();
        assertThat(report).content().contains("nights/2026-03-01").doesNotContain("searches/");
        assertThat(summary).hasContent(kept + " | runs/a/report.html (deleted)");

        Folders.delete(Night.folder(results, "2026-03-01"));
        site.removeDeadLinks();
        assertThat(report).content().contains("All results").doesNotContain("nights/");
    }

    @Test
    void aDamagedNightOrCacheHidesNoOtherNight() throws IOException {
        Files.writeString(night("2026-03-01").resolveSibling("nightly.json"), "{");
        Files.writeString(results.resolve(".night-pages.json"), "{}");

        assertThat(night("2026-03-02")).content().contains("\"previous\":\"\"");
        assertThat(results.resolve("index.html"))
                .content()
                .contains("nightly.json is damaged", "\"night\":\"2026-03-02\"");
    }
}
