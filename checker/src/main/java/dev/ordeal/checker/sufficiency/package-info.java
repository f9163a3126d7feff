/// Decides whether a run has tested enough to be valid, and says what it lacks. The opportunities that it counts are in
/// [dev.ordeal.checker.reach].
/// Start reading at [dev.ordeal.checker.sufficiency.Sufficiency].
@NullMarked
package dev.ordeal.checker.sufficiency;

import org.jspecify.annotations.NullMarked;
