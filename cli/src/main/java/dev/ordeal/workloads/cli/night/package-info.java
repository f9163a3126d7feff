/// The command `nightly`: a night carries out a suite of campaigns and remembers the violations of earlier nights.
/// Start reading at [dev.ordeal.workloads.cli.night.NightlyCommand], then [dev.ordeal.workloads.cli.night.NightRun].
@NullMarked
package dev.ordeal.workloads.cli.night;

import org.jspecify.annotations.NullMarked;
