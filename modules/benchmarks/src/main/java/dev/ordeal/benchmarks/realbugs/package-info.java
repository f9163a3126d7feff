/// Measures which real bugs Ordeal finds in released versions of other systems. Start reading at the list,
/// [dev.ordeal.benchmarks.realbugs.RealBugs].
@NullMarked
package dev.ordeal.benchmarks.realbugs;

import org.jspecify.annotations.NullMarked;
