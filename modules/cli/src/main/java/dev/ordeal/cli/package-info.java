/// The command line. No other package prints. Start reading at `Main`, which lists the commands.
@NullMarked
package dev.ordeal.cli;

import org.jspecify.annotations.NullMarked;
