package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.results.night.Listing;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings.Sight;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.summary.StatusCounts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the page of all runs in a real browser, if one is installed.
final class SitePageIT {
    private static Browser browser = Browser.NONE;

    @TempDir Path results;

    @BeforeAll
    static void findBrowser() {
        browser = Browser.installed();
    }

    private String open(String fragment) throws IOException, InterruptedException {
        ResultsSite site = new ResultsSite(results);
        site.refresh(Set.of());
        Browser.Opened opened = browser.open(site.page(), fragment);
        assertThat(opened.errors()).isEmpty();
        return opened.dom();
    }

    @Test
    void theAddressChoosesRuns() throws Exception {
        for (int i = 0; i < 300; i++) {
            SampleRuns.write(results, i);
        }
        for (String date : List.of("2026-03-01", "2026-03-02")) {
            new Night(
                            date,
                            "suite",
                            "a1b2c3",
                            "2026-03-01T01:00:00Z",
                            "2026-03-01T03:00:00Z",
                            0,
                            "no new violation, 1 known",
                            List.of(
                                    new Night.Campaign(
                                            "swarm",
                                            "sim",
                                            10,
                                            9,
                                            1,
                                            0,
                                            0,
                                            1,
                                            1,
                                            Map.of("elections", 7L),
                                            Night.Tested.UNKNOWN)),
                            List.of(),
                            List.of("elections fell by half"),
                            List.of(),
                            List.of())
                    .write(results);
        }
        assertThat(open(""))
                .contains(
                        ">300 runs<",
                        "<h1>no new violation, 1 known</h1>",
                        "<a class=\"known\" href=\"nights/2026-03-01/index.html\"");
        assertThat(open("#system=etcd&verdict=valid"))
                .containsPattern(">\\d+ of 300 runs<")
                .doesNotContain("<td class=\"text\">redis");
    }

    @Test
    void theListOfRunsIsSearchedByWholeWordsAndKeepsItsStateAndTheme() throws Exception {
        for (int i = 0; i < 120; i++) {
            SampleRuns.write(results, i);
        }
        ResultsSite site = new ResultsSite(results);
        List<RunSummary> runs = site.refresh(Set.of()).stream().map(Run::summary).toList();
        RunSummary some = runs.get(114);
        Map<String, Predicate<RunSummary>> queries =
                Map.of(
                        "seed " + some.seed(),
                        run -> run.seed() == some.seed(),
                        "sim",
                        run -> run.cluster().equals("sim"),
                        "undecided",
                        run -> run.verdict().equals("undecided"),
                        "etcd kill",
                        run -> run.system().equals("etcd") && run.faults().contains("kill"));

        try (BrowserTab tab = browser.tab(results.resolve("profile"))) {
            for (Map.Entry<String, Predicate<RunSummary>> query : queries.entrySet()) {
                tab.open(site.page(), 1400);
                tab.click("#by-text");
                tab.type(query.getKey());
                tab.evaluate("document.querySelector('.skip').click()");
                long expected = runs.stream().filter(query.getValue()).count();
                assertThat(expected).as(query.getKey()).isPositive();
                assertThat(tab.texts(".matched")).containsExactly(expected + " of 120 runs");
            }

            tab.click("#filters > button");
            tab.await("document.activeElement.textContent.startsWith('120 runs')");

            tab.open(site.page(), 1400);
            tab.click("#runs .body > button");
            tab.await("document.activeElement.matches('.runs tbody tr:nth-child(26)')");
            tab.click("th:nth-child(2) button");
            tab.click("#theme");
            List<String> rows = tab.texts(".runs tbody tr");
            JsonNode theme = tab.evaluate("document.documentElement.dataset.theme");
            tab.open(URI.create(tab.evaluate("location.href").asText()), 1400);
            assertThat(tab.texts(".runs tbody tr")).hasSize(100).isEqualTo(rows);
            assertThat(tab.evaluate("document.documentElement.dataset.theme")).isEqualTo(theme);
        }
    }

    @Test
    void aSearchHasAPageThatItsNightLinksTo() throws Exception {
        Path search = results.resolve("searches/shop-1");
        Files.createFile(
                Files.createDirectories(results.resolve("runs/r+1")).resolve("report.html"));
        new SearchPage(
                        new SearchPage.Head(
                                "shop-1",
                                "2026-03-01T02:00:00Z",
                                true,
                                "violated",
                                "<img src=x>",
                                Map.of("valid", 67, "violated", 1),
                                "lost-lock",
                                List.of(new NextStep("to resume", "ordeal explore --resume"))),
                        List.of(
                                new SearchPage.Bug(
                                        "0123456789",
                                        "sold twice",
                                        "<img src=x>",
                                        67,
                                        false,
                                        "runs/r+1/report.html",
                                        "",
                                        List.of(
                                                new NextStep(
                                                        "to repeat it",
                                                        "ordeal replay plan.json")))),
                        List.of(),
                        new SearchPage.Tested(
                                68,
                                Map.of("sales", new SearchPage.Count(68, 1)),
                                Map.of("a refund", new SearchPage.Count(0, 0)),
                                Map.of(),
                                new StatusCounts(
                                        Map.of(
                                                "buy",
                                                Map.of(
                                                        HttpOutcomes.Period.WITHOUT_FAULT,
                                                        Map.of("403", 63)))),
                                Map.of("HTTP 403", "63 operations got HTTP 403"),
                                Map.of("disk", "db ended while its disk failed")),
                        List.of(
                                new SearchPage.Cell("api", "call COMMIT", "kill", 3, 0),
                                new SearchPage.Cell("db", "", "power", 0, 0)),
                        List.of("Longest fault: 40 s"),
                        List.of(5, 9),
                        List.of("Races: 1 of 2 done"),
                        List.of(
                                new SearchPage.Experiments(
                                        "Races",
                                        "<img src=x>",
                                        Map.of("passed", 1L),
                                        List.of("<img src=x>"))))
                .write(search);
        new Night(
                        "2026-03-01",
                        "suite",
                        "",
                        "2026-03-01T01:00:00Z",
                        "2026-03-01T03:00:00Z",
                        1,
                        "1 new",
                        List.of(),
                        List.of(
                                new Night.Seen(
                                        "0123456789",
                                        "sold twice",
                                        Night.State.NEW,
                                        1,
                                        Listing.NONE,
                                        "0123456789",
                                        null)),
                        List.of(),
                        List.of(),
                        List.of())
                .write(results);
        ResultsSite site = new ResultsSite(results);
        site.refresh(Set.of());

        try (BrowserTab tab = browser.tab(results.resolve("profile"))) {
            for (int width : List.of(1400, 390)) {
                tab.open(SearchPage.file(search), width);
                assertThat(tab.texts("#bugs a[href='../../runs/r%2B1/report.html']"))
                        .containsExactly("sold twice");
                assertThat(tab.texts("#checks td"))
                        .containsExactly("sales", "68 tries", "1 try", "a refund", "never", "–");
                assertThat(tab.texts(".remarks li"))
                        .singleElement()
                        .asString()
                        .contains("lost-lock");
                assertThat(tab.texts(".next pre"))
                        .containsExactly("ordeal explore --resume", "ordeal replay plan.json");
                assertThat(tab.texts("#excused li"))
                        .containsExactly("db ended while its disk failed");
                assertThat(tab.texts("#statuses td")).containsExactly("buy", "63 × 403");
                assertThat(tab.texts("#statuses .notice"))
                        .singleElement()
                        .asString()
                        .contains("HTTP 403");
                assertThat(tab.texts("#grid td")).startsWith("api", "3", "–", "db", "–", "never");
                assertThat(tab.texts("img")).isEmpty();

                assertThat(tab.texts(".crumbs a"))
                        .containsExactly("All results", "night 2026-03-01");

                tab.open(NightPage.file(results, "2026-03-01"), width);
                assertThat(tab.texts("#records a")).containsExactly("shop-1", "sold twice");
            }
        }
    }

    @Test
    void theFirstScreenOfANightAnswersTheMorningsQuestions() throws Exception {
        String markup = "<img src=x>";
        Night.Details details =
                new Night.Details(
                        markup,
                        null,
                        "k1 lost " + markup,
                        new Night.Period(
                                new Sight("2026-03-02", "bad2"),
                                new Sight("2026-03-01", "good1"),
                                null),
                        "ordeal replay lost.json",
                        null,
                        true,
                        null);
        Night.Tested tested =
                new Night.Tested(
                        List.of("ordeal run register"),
                        0,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new Night.Undecided("no answers for 36 s", "ordeal run --seed 5")),
                        List.of(),
                        Map.of(),
                        List.of());
        new Night(
                        "2026-03-02",
                        markup,
                        "bad2",
                        "2026-03-02T01:00:00Z",
                        "2026-03-02T03:00:00Z",
                        1,
                        "2 new",
                        List.of(
                                new Night.Campaign(
                                        markup,
                                        "run",
                                        3,
                                        1,
                                        1,
                                        1,
                                        0,
                                        9,
                                        9,
                                        Map.of("effective kill", 4L, "counted clock", 0L),
                                        tested)),
                        List.of(
                                new Night.Seen(
                                        "a",
                                        "lost write",
                                        Night.State.NEW,
                                        1,
                                        new Listing("javascript:0", "2026-03-01", true),
                                        "a",
                                        details),
                                new Night.Seen(
                                        "b",
                                        "wrong count",
                                        Night.State.NEW,
                                        1,
                                        Listing.NONE,
                                        "a",
                                        details)),
                        List.of("elections fell by half"),
                        List.of(),
                        List.of())
                .write(results);
        new ResultsSite(results).refresh(Set.of());

        try (BrowserTab tab = browser.tab(results.resolve("profile"))) {
            tab.open(NightPage.file(results, "2026-03-02"), 1400);
            assertThat(tab.texts("h1")).containsExactly("1 new bug, seen since revision bad2");
            assertThat(tab.texts("#new .bug"))
                    .singleElement()
                    .asString()
                    .contains(
                            "revision bad2",
                            "not seen at revision good1",
                            "ordeal replay lost.json",
                            "wrong count");
            assertThat(tab.texts("#undecided").getFirst())
                    .contains(
                            "no answers for 36 s",
                            "ordeal run --seed 5",
                            "these faults never took effect while clients were active: clock",
                            "elections fell by half");
            assertThat(tab.texts("#tested").getFirst()).contains("ordeal run register", "kill");
            assertThat(
                            tab.evaluate(
                                            "document.querySelector('#tested').getBoundingClientRect().bottom")
                                    .asInt())
                    .isLessThan(900);
            assertThat(tab.texts("img, a[href^=javascript]")).isEmpty();
        }
    }

    @Test
    void recordedValuesRunNothing() throws Exception {
        String odd = "</script><img src=x onerror=alert(1)>\"'\u001b[31m";
        SampleRuns.write(
                results,
                1,
                new RunSummary(
                        "2026-03-01T01:00:00Z",
                        odd,
                        "register",
                        odd,
                        3,
                        List.of(odd),
                        1,
                        odd,
                        odd,
                        odd,
                        List.of(odd),
                        List.of(),
                        List.of(),
                        Map.of("incident", odd),
                        null));
        assertThat(open("")).contains("&lt;img src=x").doesNotContain("<img");
    }

    @Test
    void theSearchBoxFindsWhatTheCommandFinds() throws Exception {
        for (int i = 0; i < RunQueryTest.RUNS.size(); i++) {
            SampleRuns.write(results, i, RunQueryTest.RUNS.get(i));
        }
        ResultsSite site = new ResultsSite(results);
        List<Run> runs = site.refresh(Set.of());

        try (BrowserTab tab = browser.tab(results.resolve("profile"))) {
            tab.open(site.page(), 1400);
            for (RunQueryTest.Search search : RunQueryTest.SEARCHES) {
                tab.evaluate(
                        "{ const box = document.getElementById('by-text'); box.value = '%s'; box.dispatchEvent(new Event('input')); }"
                                .formatted(search.query()));
                assertThat(tab.texts(".runs td.time .muted"))
                        .as(search.query())
                        .containsExactlyInAnyOrderElementsOf(
                                runs.stream()
                                        .filter(new RunQuery(search.query())::matches)
                                        .map(run -> "seed " + run.summary().seed())
                                        .toList());
            }

            tab.open(URI.create(site.page().toUri() + "#cluster=docker"), 1400);
            assertThat(tab.texts(".matched")).containsExactly("0 of 3 runs");
            assertThat(tab.texts("#by-cluster option:checked")).containsExactly("docker");
        }
    }
}
