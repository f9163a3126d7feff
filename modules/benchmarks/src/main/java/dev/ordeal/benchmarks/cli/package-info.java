/// The benchmarks behind `docs/inside/performance.md`.
@NullMarked
package dev.ordeal.benchmarks.cli;

import org.jspecify.annotations.NullMarked;
