/// The commands that carry out runs: run, sim, replay, shrink.
@NullMarked
package dev.ordeal.cli.run;

import org.jspecify.annotations.NullMarked;
