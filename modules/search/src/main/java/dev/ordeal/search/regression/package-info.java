/// Findings as regression tests. [dev.ordeal.search.regression.RegressionFile] keeps one in the user's repository, and
/// [dev.ordeal.search.regression.Retest] tells whether its bug is still there.
@NullMarked
package dev.ordeal.search.regression;

import org.jspecify.annotations.NullMarked;
