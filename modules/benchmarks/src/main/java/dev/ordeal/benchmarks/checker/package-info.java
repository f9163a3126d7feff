/// Benchmarks of the judge, with generated histories of any size that are linearizable by construction, or wrong in one place.
/// Start reading at [CheckBench].
@NullMarked
package dev.ordeal.benchmarks.checker;

import org.jspecify.annotations.NullMarked;
