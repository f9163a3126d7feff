/// The commands that measure which bugs Ordeal finds: bugs and planted-bugs for planted ones, real-bugs for real ones.
@NullMarked
package dev.ordeal.lab.cli.scoreboard;

import org.jspecify.annotations.NullMarked;
