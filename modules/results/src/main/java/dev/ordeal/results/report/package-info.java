/// The reports for people and build servers: the verdict as a sentence, its evidence, and the course of the run. They are made from
/// the record alone. Start reading at [Reports][dev.ordeal.results.report.files.Reports]. [Timeline][dev.ordeal.results.report.timeline.Timeline], [NodeTimelines][dev.ordeal.results.report.timeline.NodeTimelines] and [Figures][dev.ordeal.results.report.summary.Figures] read the record; [TextReport][dev.ordeal.results.report.text.TextReport],
/// [JUnitReport][dev.ordeal.results.report.files.JUnitReport] and [HtmlReport][dev.ordeal.results.report.html.HtmlReport] show it. The page consists of the resources `report.html`, `.css` and `.js`, and a
/// [ReportSection] for each of its parts.
@NullMarked
package dev.ordeal.results.report;

import org.jspecify.annotations.NullMarked;
