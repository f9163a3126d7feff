/// What is changed in the memory of a program, so that time and randomness reach it only from the simulation. Start at [Preparation].
@NullMarked
package dev.ordeal.virtual.kernel.patch;

import org.jspecify.annotations.NullMarked;
