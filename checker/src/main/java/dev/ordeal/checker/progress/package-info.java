/// The check that a system serves again after its faults have ended.
/// Start reading at [dev.ordeal.checker.progress.Progress].
@NullMarked
package dev.ordeal.checker.progress;

import org.jspecify.annotations.NullMarked;
