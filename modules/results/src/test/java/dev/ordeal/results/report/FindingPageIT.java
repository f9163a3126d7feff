package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.requests.DamageTest;
import dev.ordeal.results.site.SearchPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first screen of a finding, in its report and on the page of its search, in a real browser if one is installed.
final class FindingPageIT {
    private static final String EVENT = "</script><img src=x>";

    @TempDir private Path results;

    @Test
    void bothPagesShowTheRowsTheCauseAndTheWindow() throws Exception {
        RunDirectory run = new RunDirectory(Files.createDirectories(results.resolve("runs/r")));
        DamageTest.tested("seats", 0).write(run);
        String row = DamageTest.ROW.replace("concert-1", EVENT);
        TracedRun.ofSeatSoldTwice(EVENT)
                .withRowIn("seats", row)
                .report(run.path(), "seats: the query found 1 row: " + row);
        Path search = results.resolve("searches/s");
        new SearchPage(
                        new SearchPage.Head(
                                "s",
                                "2026-03-01T02:00:00Z",
                                true,
                                "violated",
                                "try 1: " + row,
                                Map.of("violated", 1),
                                null,
                                List.of()),
                        List.of(
                                new SearchPage.Bug(
                                        "0123456789",
                                        "a title",
                                        row,
                                        1,
                                        false,
                                        "runs/r/report.html",
                                        "the terminal",
                                        List.of())),
                        List.of(),
                        SearchPage.Tested.NONE,
                        Stream.of("call SELECT", "call INSERT", "call COMMIT")
                                .map(event -> new SearchPage.Cell("web", event, "overlap", 1, 1))
                                .toList(),
                        List.of(),
                        List.of(5),
                        List.of(),
                        List.of())
                .write(search);

        try (BrowserTab tab = Browser.installed().tab(results.resolve("profile"))) {
            for (int width : List.of(1400, 390)) {
                tab.open(run.report(), width);
                assertThat(tab.texts(".banner .system")).containsExactly("box office");
                assertShowsTheFinding(tab, width);
                assertThat(tab.texts(".requests tr[hidden]")).isNotEmpty();
                tab.click("#requests input");
                assertThat(tab.texts(".requests tr[hidden]")).isEmpty();

                tab.open(SearchPage.file(search), width);
                assertShowsTheFinding(tab, width);
                assertThat(tab.texts("#bugs a[href='../../runs/r/finding.md']")).hasSize(1);
                assertThat(tab.texts("#grid .badge")).containsExactly("✕", "✕ 1", "✕ 1", "✕ 1");
            }
        }
    }

    private static void assertShowsTheFinding(BrowserTab tab, int width) throws Exception {
        assertThat(tab.texts("h1")).containsExactly("seats: the query found 1 row");
        assertThat(tab.texts(".offending :is(th, td)"))
                .containsExactly("event", "seat", EVENT, "3");
        assertThat(tab.texts(".claim code")).containsExactly("buy", "SELECT seats", "INSERT seats");
        assertThat(tab.texts(".requests .label"))
                .containsExactly(
                        "the window opens after this",
                        "held back until here; the window closes with this");
        assertThat(tab.texts(".requests .lane1.marked .response"))
                .containsExactly("⇒ max=2", "⇒ INSERT 1");
        assertThat(tab.texts("img")).isEmpty();
        if (width > 1000) {
            assertThat(
                            tab.evaluate(
                                            "document.querySelector('.lane1.marked').getBoundingClientRect().bottom")
                                    .asInt())
                    .as("the end of the second write")
                    .isLessThan(900);
        }
    }
}
