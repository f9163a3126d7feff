/// What led up to a violation: the tested cause, the observations of the other analyses, and the faults that are worth listing.
/// Start reading at [dev.ordeal.results.report.cause.Cause].
@NullMarked
package dev.ordeal.results.report.cause;

import org.jspecify.annotations.NullMarked;
