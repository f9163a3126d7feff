package dev.ordeal.results.report;

import java.util.Optional;

/// A part of the report page: a heading, the data that it shows, and a script that draws them.
///
/// One file, and one line in [ReportSections][dev.ordeal.results.report.html.ReportSections]. Sections of other people's jars are found by their lines in
/// `META-INF/services/dev.ordeal.results.report.ReportSection`, and follow ours.
public interface ReportSection {
    /// The unique id of its element on the page: `reads-per-node`.
    String name();

    /// The heading, as plain text.
    String heading();

    /// Whether it is a chart over the time of the run. Such sections share the time axis and zoom together.
    default boolean overTime() {
        return false;
    }

    /// The data for the script: text, numbers, lists, maps and records, which become JSON. Its size must be bounded even for a long
    /// history. Empty if the run has nothing to show; the page then has no such section.
    Optional<?> data(ReportedRun run);

    /// A JavaScript function that draws the data into the section's element. The default shows a text.
    ///
    /// Its arguments are the element, the data, and the page with the functions that our own sections use: `el(tag, attributes,
    /// …children)`, which never interprets text as markup, `table(caption, heads, rows)`, `pairs(entries)`, `chart(body, title,
    /// lines, scale, format, hint)`, `at(nanos)`, and the run's operations and faults in `run`. The page may not load anything.
    default String script() {
        return "(body, data, page) => body.append(page.el('pre', {}, data))";
    }
}
