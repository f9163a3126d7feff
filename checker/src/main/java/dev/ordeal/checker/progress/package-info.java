/// The check that a system serves again after its faults have ended, and that a healthy majority serves while they last.
/// Start reading at [dev.ordeal.checker.progress.Progress].
@NullMarked
package dev.ordeal.checker.progress;

import org.jspecify.annotations.NullMarked;
