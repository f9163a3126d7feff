package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.results.page.Browser;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.html.ReadsPerNode;
import dev.ordeal.results.report.html.ReportSectionTest;
import dev.ordeal.results.report.words.Descriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens pages in a real browser, if one is installed. There must be no error, every section must be drawn, and unusual values must
/// have no effect.
final class ReportPageIT {
    private static Browser browser = Browser.NONE;

    @TempDir Path folder;

    @BeforeAll
    static void findBrowser() {
        browser = Browser.installed();
    }

    /// The page after its scripts have run, without an error.
    private String open(String html) throws IOException, InterruptedException {
        Browser.Opened opened = openWithErrors(html);
        assertThat(opened.errors()).isEmpty();
        return opened.dom();
    }

    private Browser.Opened openWithErrors(String html) throws IOException, InterruptedException {
        return browser.open(Files.writeString(folder.resolve("page.html"), html), "");
    }

    static String section(String dom, String id) {
        int from = dom.indexOf("<section id=\"" + id + "\"");
        return dom.substring(from, dom.indexOf("</section>", from));
    }

    @Test
    void aViolationIsDrawnWithItsOperationsAndNodes() throws Exception {
        RunDirectory run = SampleRun.write(folder, SampleRun.Shape.small().withStaleReads());
        History history = SampleRun.history(run);
        Judgement judgement = SampleRun.judge(history);
        String dom = open(HtmlReport.of(run.facts(), history, SampleRun.nodes(run), judgement));
        String evidence = section(dom, "evidence");
        Verdict.Violated violated = (Verdict.Violated) judgement.findings().get(1).verdict();
        for (int operation : violated.evidence().getFirst().operations()) {
            assertThat(evidence)
                    .contains(">" + Descriptions.what(history.operation(operation)) + "</text>");
            assertThat(evidence).contains(">process " + history.process(operation) + "</text>");
        }
        assertThat(evidence).contains("What the nodes recorded").contains("faults in force");
        assertThat(section(dom, "timeline"))
                .contains("✕ evidence 1")
                .contains("leader, term 2")
                .contains("<canvas");
        assertThat(section(dom, "timeline")).contains("n1 | n2 n3 n4 n5");
        assertThat(section(dom, "facts")).contains("--seed 42");
        assertThat(section(dom, "timeline")).contains("id=\"show-node\"");
    }

    /// The timeline: the roles of each node, and the faults above them.
    @Test
    void s1_10_everyNodeIsALaneOfItsRolesUnderTheFaults() throws Exception {
        RunDirectory run = SampleRun.write(folder, SampleRun.Shape.small());
        History history = SampleRun.history(run);
        List<NodeStreams> nodes = SampleRun.nodes(run);
        String timeline =
                section(
                        open(HtmlReport.of(run.facts(), history, nodes, SampleRun.judge(history))),
                        "timeline");
        for (NodeStreams node : nodes) {
            assertThat(timeline).contains(">" + node.node() + "</text>");
            for (NodeEvent event : node.events()) {
                if (event instanceof NodeEvent.Role role && role.role().equals("leader")) {
                    assertThat(timeline)
                            .containsPattern(">(leader, )?term " + role.term() + "</text>");
                }
            }
        }
        assertThat(timeline).contains(">kill</text>", ">partition</text>", "not running");
    }

    @Test
    void aSectionOfAnotherJarIsDrawn() throws Exception {
        String section =
                section(open(ReportSectionTest.page(folder, ReadsPerNode.class)), "reads-per-node");
        assertThat(section).containsPattern(">n1</td><td[^>]*>\\d+</td>");
    }

    /// A section with an error in its script.
    public static final class Failing implements ReportSection {
        @Override
        public String name() {
            return "failing";
        }

        @Override
        public String heading() {
            return "Failing";
        }

        @Override
        public boolean overTime() {
            return true;
        }

        @Override
        public Optional<?> data(ReportedRun run) {
            return Optional.of(1);
        }

        @Override
        public String script() {
            return "(body, data) => data.nothing.there";
        }
    }

    @Test
    void aSectionThatFailsSaysSoAndLeavesTheOthersAlone() throws Exception {
        String dom = openWithErrors(ReportSectionTest.page(folder, Failing.class)).dom();
        assertThat(section(dom, "timeline"))
                .contains("This section could not be drawn: ")
                .contains("leader, term 2");
        assertThat(section(dom, "facts")).contains("--seed 42");
    }

    @Test
    void valuesOfTheHistoryRunNothing() throws Exception {
        RunDirectory run =
                SampleRun.write(folder, SampleRun.Shape.small().withStaleReads().withOddValues());
        History history = SampleRun.history(run);
        String dom =
                open(
                        HtmlReport.of(
                                run.facts(),
                                history,
                                SampleRun.nodes(run),
                                SampleRun.judge(history)));
        assertThat(dom).contains("<title>violated: register · Ordeal</title>");
        assertThat(section(dom, "evidence"))
                .contains("&lt;/script&gt;&lt;img src=x")
                .doesNotContain("<img");
    }

    @Test
    void whatIsUndecidedEmptyOrCutShortIsDrawnToo() throws Exception {
        History torn =
                TinyRun.history(
                        folder, TinyRun.HISTORY.substring(0, TinyRun.HISTORY.length() - 30));
        Judgement undecided =
                new Judgement(
                        List.of(
                                new Finding(
                                        "linearizable register",
                                        new Verdict.Undecided("stopped at its bound of 60 s"),
                                        Map.of())));
        assertThat(open(HtmlReport.of(null, torn, List.of(), undecided)))
                .contains("stopped at its bound of 60 s")
                .contains("last line");
        History empty = TinyRun.history(folder, "");
        assertThat(open(HtmlReport.of(null, empty, List.of(), new Judgement(List.of()))))
                .contains("No check was run.");
    }
}
