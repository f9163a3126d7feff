/// Reads what nodes print: their assertions, the facts that the patterns of a description extract, and the reasons of their crashes.
///
/// Start reading at [dev.ordeal.nemesis.cluster.logs.FailureReports].
@NullMarked
package dev.ordeal.nemesis.cluster.logs;

import org.jspecify.annotations.NullMarked;
