/// Findings as regression tests. [dev.ordeal.workloads.regression.RegressionFile] keeps one in the user's repository, and
/// [dev.ordeal.workloads.regression.Retest] tells whether its bug is still there.
@NullMarked
package dev.ordeal.workloads.regression;

import org.jspecify.annotations.NullMarked;
