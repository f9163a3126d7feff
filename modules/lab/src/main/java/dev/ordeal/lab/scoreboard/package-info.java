/// Measures which planted bugs Ordeal finds, and that it raises no alarm for the correct service. Start reading at
/// [dev.ordeal.lab.scoreboard.Scoreboard].
@NullMarked
package dev.ordeal.lab.scoreboard;

import org.jspecify.annotations.NullMarked;
