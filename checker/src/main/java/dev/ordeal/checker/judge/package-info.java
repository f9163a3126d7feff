/// What [dev.ordeal.checker.Judge] does around the checks: it finds them by name, reviews their findings in the light of incidents and of
/// a damaged record, and verifies stored findings.
/// Start reading at [dev.ordeal.checker.judge.Checks].
@NullMarked
package dev.ordeal.checker.judge;

import org.jspecify.annotations.NullMarked;
