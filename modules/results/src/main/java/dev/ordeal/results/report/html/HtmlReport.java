package dev.ordeal.results.report.html;

import static dev.ordeal.results.page.HtmlPage.escape;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.page.Breadcrumbs;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.Guidance;
import dev.ordeal.results.report.ReportSection;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.text.TextReport;
import dev.ordeal.results.report.words.Descriptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The report as one HTML page that needs no network and stays below 5 MB for any length of history.
public final class HtmlReport {
    private HtmlReport() {}

    /// The whole page.
    ///
    /// @param facts null if only a history was judged, and nothing is known about its run
    public static String of(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        return of(new ReportedRun(facts, history, nodes, judgement));
    }

    /// A page that stands alone, without links to other files.
    public static String of(ReportedRun run) {
        return of(run, Guidance.NONE);
    }

    /// The same with the commands and notes of the terminal.
    public static String of(ReportedRun run, Guidance guidance) {
        return page(run, TextReport.of(run), guidance, new Place(null, "", ""));
    }

    /// The page of a history without a run.
    ///
    /// @param source the file or folder from which it was read; null if there is none
    public static String ofHistory(
            @Nullable Path source, History history, Judgement judgement, Guidance guidance) {
        ReportedRun run = new ReportedRun(null, history, List.of(), judgement);
        return page(run, TextReport.of(run), guidance, new Place(source, "", ""));
    }

    /// The page for the directory of the run, with links to the files that are there.
    ///
    /// @param text the [TextReport] of the run
    public static String in(
            RunDirectory directory, ReportedRun run, String text, Guidance guidance) {
        String crumbs =
                directory.results().isPresent() ? Breadcrumbs.of(directory.report()).html() : "";
        return page(run, text, guidance, new Place(null, crumbs, FileLinks.html(run, directory)));
    }

    /// Where a page belongs.
    ///
    /// @param source the file of a history that was checked without a run; null if there is none
    /// @param crumbs the HTML of the links to the pages above it, as `files` is that of the links to its files
    private record Place(@Nullable Path source, String crumbs, String files) {}

    private static String page(ReportedRun run, String text, Guidance guidance, Place place) {
        List<ReportSection> sections = new ArrayList<>();
        Map<String, Object> data = new LinkedHashMap<>();
        for (ReportSection section : ReportSections.all(text)) {
            Optional<?> shown = section.data(run);
            shown.ifPresent(any -> sections.add(section));
            if (shown.isPresent() && data.put(section.name(), shown.get()) != null) {
                throw new IllegalArgumentException(
                        "two sections of the report are named " + section.name());
            }
        }
        Verdict verdict = run.judgement().verdict();
        String source = Objects.toString(place.source, "").replaceFirst("^-$", "standard input");
        String system = run.facts().map(RunFacts::system).orElse(source);
        String name =
                run.data().isApplication() || !source.isEmpty()
                        ? system
                        : run.facts().map(RunFacts::workload).orElse("history");
        String size = Plural.of(run.history().size(), "operation");
        String heading =
                run.facts()
                        .map(facts -> heading(facts, RunLength.describe(run.data(), facts)))
                        .orElse("a history of " + size);
        List<String> scripts =
                Stream.of("operation-store.js", "row-filter.js", "view-address.js", "report.js")
                        .map(HtmlReport::resource)
                        .collect(Collectors.toCollection(ArrayList::new));
        sections.forEach(section -> scripts.add(drawing(section)));
        scripts.add("page.drawSections();");
        Map<String, String> parts =
                new HashMap<>(
                        Map.of(
                                "TITLE", escape(verdict.label() + ": " + name + " · Ordeal"),
                                "HEADING", escape(heading),
                                "STATE", verdict.label(),
                                "SIGN", Findings.sign(verdict),
                                "WORD", verdict.label(),
                                "SYSTEM", escape(system),
                                "SENTENCE", escape(FindingCard.sentence(run)),
                                "TEXT", escape(text),
                                "SECTIONS", elements(sections)));
        PageData.Content content = PageData.of(run, guidance, data);
        parts.putAll(
                Map.of(
                        "CRUMBS",
                        place.crumbs,
                        "FILES",
                        place.files,
                        "REMARKS",
                        BannerRemarks.html(run),
                        "OPERATIONS",
                        content.packed()));
        return HtmlPage.of(resource("report.html"), parts, content.json(), scripts);
    }

    public static String heading(RunFacts facts) {
        return heading(facts, Descriptions.chosen(facts.timeNanos()));
    }

    private static String heading(RunFacts facts, String duration) {
        List<String> kinds = facts.faultKinds().stream().sorted().toList();
        return "%s on %s (%s), %s faults, %s"
                .formatted(
                        facts.workload(),
                        Plural.of(facts.nodes(), "node"),
                        RunFacts.clusterWord(facts.cluster()),
                        kinds.isEmpty() ? "no" : String.join(", ", kinds),
                        duration);
    }

    /// Makes an element for each section. Sections over time are together, with one toolbar.
    private static String elements(List<ReportSection> sections) {
        String panel =
                "<div class=\"panel\" id=\"%s\"><div class=\"head\"><h3>%s</h3></div><div class=\"body\"></div></div>\n";
        String section = "<section id=\"%s\"><h2>%s</h2><div class=\"body\"></div></section>\n";
        StringBuilder panels = new StringBuilder();
        StringBuilder elements = new StringBuilder();
        for (ReportSection each : sections) {
            if (each.overTime() && panels.isEmpty()) {
                elements.append(resource("timeline.html"));
            }
            String form = each.overTime() ? panel : section;
            (each.overTime() ? panels : elements)
                    .append(form.formatted(escape(each.name()), escape(each.heading())));
        }
        return elements.toString().replace("@PANELS@", panels);
    }

    /// Each script has its own element, so that a mistake in one does not affect the others.
    private static String drawing(ReportSection section) {
        String script = section.script().strip();
        if (script.toLowerCase(Locale.ROOT).contains("</script") || script.contains("<!--")) {
            throw new IllegalArgumentException(
                    "the script of the section " + section.name() + " would end its element");
        }
        return "\"use strict\";\npage.section(\"%s\", %s);".formatted(section.name(), script);
    }

    static String resource(String name) {
        return HtmlPage.resource(HtmlReport.class, name);
    }
}
