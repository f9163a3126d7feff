package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.benchmarks.checker.SimulatedRegister;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.page.BrowserTab;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.words.Descriptions;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the page of a long history in a real browser, if one is installed.
final class LongHistoryPageIT {
    private final Browser browser = Browser.installed();

    @TempDir Path folder;

    @Test
    void anOperationThatIsNotDrawnCanBeLookedUp() throws Exception {
        History history = new SimulatedRegister(100_000, 20, 1, 0, 10, false, 1).history();
        Path page =
                Files.writeString(
                        folder.resolve("page.html"),
                        Page.judged(history, "linearizable cas-register").html());
        assertThat(Files.size(page)).isLessThan(5_000_000);
        try (BrowserTab tab = browser.tab(folder.resolve("profile"))) {
            tab.open(URI.create(page.toUri() + "#operation-77777"), 1400);
            tab.await("page.choice.operation && !page.operations.includes(page.choice.operation)");
            assertThat(tab.texts(".trace .row .text"))
                    .contains("#77777 begins: " + Descriptions.what(history.operation(77_777)));

            // The focus must not fall back to the top of the page when its button disappears.
            tab.open(page, 1400);
            tab.click("#found button");
            tab.await("document.activeElement.textContent.startsWith('100,000 operations')");
            tab.click(".trace .more");
            tab.await("document.activeElement.matches('.trace .row:nth-child(301)')");
        }
    }

    @Test
    void aLongHistoryOpensAtItsViolationAndTellsTheStates() throws Exception {
        History history = new SimulatedRegister(50_000, 20, 1, 0, 10, true, 1).history();
        String check = "linearizable cas-register";
        RunRecord run = new RunRecord(history, List.of(), List.of(check), Expectations.none());
        Finding finding = new Judge().check(check, run, Bounds.defaults());
        String html = HtmlReport.of(null, history, List.of(), new Judgement(List.of(finding)));
        Browser.Opened opened =
                browser.open(Files.writeString(folder.resolve("page.html"), html), "");
        assertThat(opened.errors()).isEmpty();
        String dom = opened.dom();
        assertThat(ReportPageIT.section(dom, "evidence"))
                .contains(
                        "class=\"precedence\"><g",
                        "The longest legal order has",
                        "Why nothing can come next");
        Matcher shown =
                Pattern.compile("aria-live=\"polite\">([\\d.]+) ms to ([\\d.]+) ms").matcher(dom);
        assertThat(shown.find()).isTrue();
        double from = Double.parseDouble(shown.group(1));
        double to = Double.parseDouble(shown.group(2));
        int last =
                ((Verdict.Violated) finding.verdict())
                        .evidence().getFirst().operations().stream()
                                .mapToInt(Integer::intValue)
                                .max()
                                .orElseThrow();
        assertThat(history.invokedNanos(last) / 1e6).isBetween(from, to);
        assertThat(to - from).isLessThan(history.endNanos() / 1e6 / 20);
    }
}
