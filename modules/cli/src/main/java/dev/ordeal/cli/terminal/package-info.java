/// The parts that commands share: options, lists of valid values, tables and progress lines.
@NullMarked
package dev.ordeal.cli.terminal;

import org.jspecify.annotations.NullMarked;
