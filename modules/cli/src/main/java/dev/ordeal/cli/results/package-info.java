/// The commands for the runs in a results folder: timing, serve, and results list, publish, compare and prune.
@NullMarked
package dev.ordeal.cli.results;

import org.jspecify.annotations.NullMarked;
