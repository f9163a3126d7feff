/// Chooses the violation that a report leads with, and explains its evidence.
/// Start reading at [dev.ordeal.results.report.findings.ChosenViolation].
@NullMarked
package dev.ordeal.results.report.findings;

import org.jspecify.annotations.NullMarked;
