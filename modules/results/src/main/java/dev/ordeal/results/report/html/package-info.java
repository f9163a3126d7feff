/// The report as one HTML page. Its sections are drawn by the scripts among the resources of this package.
/// Start reading at [dev.ordeal.results.report.html.HtmlReport].
@NullMarked
package dev.ordeal.results.report.html;

import org.jspecify.annotations.NullMarked;
