package dev.ordeal.results.report.files;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.text.TextReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The judgement as JUnit XML, in the form that Maven's Surefire writes and build servers read: a test case for each check,
/// violated as failure, undecided as error.
public final class JUnitReport {
    private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

    private static final Pattern FORBIDDEN =
            Pattern.compile("[^\\t\\n\\x{20}-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

    private JUnitReport() {}

    /// The whole document.
    ///
    /// @param facts null if only a history was judged
    public static String of(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        return of(new ReportedRun(facts, history, nodes, judgement));
    }

    public static String of(ReportedRun run) {
        return of(run, TextReport.of(run));
    }

    /// @param text the [TextReport] of the run
    static String of(ReportedRun run, String text) {
        String name = run.facts().map(facts -> "ordeal." + facts.workload()).orElse("ordeal");
        String properties = run.facts().map(JUnitReport::listProperties).orElse("");
        String suite = suite(name, properties, run.history(), run.judgement(), text);
        return DECLARATION + suite + "\n";
    }

    /// A judged history as a test suite of its own, for [#suites].
    public static String suite(String name, History history, Judgement judgement) {
        return suite(name, "", history, judgement, TextReport.ofHistory(history, judgement));
    }

    /// The suite in a document of [#of].
    public static String asSuite(Path file) throws IOException {
        return Files.readString(file).replace(DECLARATION, "").strip();
    }

    /// An input that could not be judged, as a test case with an error.
    public static String notJudged(String name, String problem) {
        return suite(name, 0, List.of(new Case("is judged", "error", Printable.line(problem), "")));
    }

    /// A test case that no single history stands behind.
    ///
    /// @param result `failure`, `error` or `skipped`; empty: it passed
    public record Case(String name, String result, String message, String text) {}

    public static String suite(String name, double seconds, List<Case> cases) {
        List<String> elements = cases.stream().map(it -> testcase(name, it, "", "")).toList();
        return suite(name, seconds, cases, String.join("", elements));
    }

    public static String suites(List<String> suites) {
        return DECLARATION + "<testsuites>\n" + String.join("\n", suites) + "\n</testsuites>\n";
    }

    private static String suite(
            String name, String properties, History history, Judgement judgement, String text) {
        List<Case> cases = new ArrayList<>();
        StringBuilder elements = new StringBuilder(wrapProperties(properties, judgement));
        double seconds = 0;
        for (Finding finding : judgement.findings()) {
            Verdict verdict = finding.verdict();
            double took = Math.max(0, Findings.millis(finding)) / 1000;
            String result =
                    switch (verdict) {
                        case Verdict.Valid ignored -> finding.isNotExercised() ? "skipped" : "";
                        case Verdict.Violated ignored -> "failure";
                        case Verdict.Undecided ignored -> "error";
                    };
            String details =
                    verdict instanceof Verdict.Valid ? "" : TextReport.of(finding, history);
            Case one = new Case(finding.check(), result, verdict.sentence(), details);
            String type = finding.isNotExercised() ? "" : attribute("type", verdict.label());
            elements.append(testcase(name, one, attribute("time", seconds(took)), type));
            cases.add(one);
            seconds += took;
        }
        elements.append("\n  <system-out>").append(clean(text)).append("</system-out>");
        return suite(name, seconds, cases, elements.toString());
    }

    private static String suite(String name, double seconds, List<Case> cases, String elements) {
        return "<testsuite"
                + attribute("name", Printable.line(name))
                + attribute("time", seconds(seconds))
                + attribute("tests", Integer.toString(cases.size()))
                + attribute("errors", count(cases, "error"))
                + attribute("skipped", count(cases, "skipped"))
                + attribute("failures", count(cases, "failure"))
                + ">"
                + elements
                + "\n</testsuite>";
    }

    private static String count(List<Case> cases, String result) {
        return Long.toString(cases.stream().filter(it -> it.result().equals(result)).count());
    }

    /// @param time an attribute of the test case; empty if it was not measured
    /// @param type an attribute of its result; empty if it has none
    private static String testcase(String suite, Case one, String time, String type) {
        String attributes =
                attribute("name", one.name()) + attribute("classname", Printable.line(suite));
        String message = attribute("message", one.message()) + type;
        String element =
                "\n    <%1$s%2$s>%3$s</%1$s>\n  "
                        .formatted(one.result(), message, clean(one.text()));
        String result = one.result().isEmpty() ? "" : element;
        return "\n  <testcase" + attributes + time + ">" + result + "</testcase>";
    }

    /// Returns the element with these properties, and one for each bound; empty if there are none.
    private static String wrapProperties(String properties, Judgement judgement) {
        StringBuilder all = new StringBuilder(properties);
        for (Bound bound : judgement.bounds()) {
            all.append(property("ordeal.bound." + bound.kind().id(), bound.sentence()));
        }
        return all.isEmpty() ? "" : "\n  <properties>" + all + "\n  </properties>";
    }

    private static String listProperties(RunFacts facts) {
        return property("ordeal.command", facts.command())
                + property("ordeal.seed", Long.toString(facts.seed()))
                + property("ordeal.cluster", facts.cluster())
                + property("ordeal.startedAt", facts.startedAt());
    }

    private static String property(String name, String value) {
        return "\n    <property" + attribute("name", name) + attribute("value", value) + "/>";
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + clean(value).replace("\"", "&quot;") + "\"";
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }

    /// The text as XML. XML 1.0 cannot contain some characters, even escaped.
    private static String clean(String text) {
        String allowed =
                FORBIDDEN.matcher(Printable.text(Secrets.KNOWN.masked(text))).replaceAll("\uFFFD");
        return allowed.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
