package dev.ordeal.results.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.report.RunSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
                                            Map.of("elections", 7L))),
                            List.of(),
                            List.of("elections fell by half"))
                    .write(results);
        }
        assertThat(open(""))
                .contains(">Seed</button>", "<dt>Last day: unfinished</dt>")
                .contains(">300 runs<", "Throughput, ok per second", "<canvas")
                .containsOnlyOnce("<h3>Coverage of each nightly run</h3>")
                .contains(
                        "no new violation, 1 known",
                        "elections fell by half",
                        "<span class=\"badge known\">");
        assertThat(open("#system=etcd&verdict=valid"))
                .containsPattern(">\\d+ of 300 runs<")
                .doesNotContain("<td class=\"\">redis</td>");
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
                        null));
        assertThat(open("")).contains("&lt;img src=x").doesNotContain("<img");
    }
}
