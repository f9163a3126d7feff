/// The command `nightly`: a night carries out a suite of campaigns and remembers the violations of earlier nights.
/// Start reading at [dev.ordeal.cli.night.NightlyCommand], then [dev.ordeal.cli.night.NightRun].
@NullMarked
package dev.ordeal.cli.night;

import org.jspecify.annotations.NullMarked;
