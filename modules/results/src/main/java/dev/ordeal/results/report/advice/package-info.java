/// Recognizes common mistakes in the set-up of a test, and says what to change.
/// Start reading at [dev.ordeal.results.report.advice.ClaimAdvice].
@NullMarked
package dev.ordeal.results.report.advice;

import org.jspecify.annotations.NullMarked;
