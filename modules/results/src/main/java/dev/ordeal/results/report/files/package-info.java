/// Writes the reports of a run into its directory: JSON, JUnit XML, Markdown and the page.
/// Start reading at [dev.ordeal.results.report.files.Reports].
@NullMarked
package dev.ordeal.results.report.files;

import org.jspecify.annotations.NullMarked;
