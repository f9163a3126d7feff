/// Pages that are one HTML file and need no network: what the report of a run and the site of all runs have in common. Start reading
/// at [HtmlPage].
@NullMarked
package dev.ordeal.results.page;

import org.jspecify.annotations.NullMarked;
