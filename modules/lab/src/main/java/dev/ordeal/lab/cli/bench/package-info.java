/// The command `bench`, and the benchmark of the simulation. The module `benchmarks` adds the others.
@NullMarked
package dev.ordeal.lab.cli.bench;

import org.jspecify.annotations.NullMarked;
